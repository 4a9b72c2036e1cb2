-- ロックの取得、延長、解放。verb は ACQUIRE、RENEW、RELEASE のどれかである。
local lock, counter = KEYS[1], KEYS[2]
local ttl, verb, name, token = ARGV[1], ARGV[2], ARGV[3], ARGV[4]
local lease = redis.call('GET', lock) -- '持ち主 トークン'。失効していれば false

if verb == 'ACQUIRE' then
  if lease then
    return 'BUSY ' .. lease .. ' ' .. redis.call('PTTL', lock)
  end
  redis.call('INCR', counter)
  token = redis.call('GET', counter) -- Lua の数は浮動小数点数なので、文字列で読む
elseif lease ~= name .. ' ' .. token then
  return 'REFUSED'
elseif verb == 'RELEASE' then
  redis.call('DEL', lock)
  return 'OK'
end
-- ここに来るのは、空いていた ACQUIRE と、持ち主の RENEW である。
redis.call('SET', lock, name .. ' ' .. token, 'PX', ttl)
return 'GRANTED ' .. token .. ' ' .. ttl
