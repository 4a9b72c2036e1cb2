-- Redis で動かすロックサーバー。ステップ 10 で直す。ARGV の値は、どれも文字列である。
-- ANCHOR: script
local lock, counter = KEYS[1], KEYS[2]
local ttl, verb, name, token = ARGV[1], ARGV[2], ARGV[3], ARGV[4]

if verb == 'ACQUIRE' then
  local is_set = redis.call('SET', lock, name, 'NX', 'PX', ttl)
  return is_set and 'GRANTED 0 ' .. ttl or 'REFUSED'
end
if verb == 'RENEW' then
  local is_renewed = redis.call('PEXPIRE', lock, ttl) == 1
  return is_renewed and 'GRANTED 0 ' .. ttl or 'REFUSED'
end
redis.call('DEL', lock)
return 'OK'
-- ANCHOR_END: script
