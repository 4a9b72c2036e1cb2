-- ステップ 10 のひな型に、トークンだけを足したもの。
local lock, counter = KEYS[1], KEYS[2]
local ttl, verb, name, token = ARGV[1], ARGV[2], ARGV[3], ARGV[4]

-- ANCHOR: acquire
if verb == 'ACQUIRE' then
  if not redis.call('SET', lock, name, 'NX', 'PX', ttl) then
    return 'REFUSED'
  end
  return 'GRANTED ' .. redis.call('INCR', counter) .. ' ' .. ttl
end
-- ANCHOR_END: acquire
-- 延長と解放は、ひな型のままである。持ち主を確かめない誤りを、わざと残してある。
if verb == 'RENEW' then
  local is_renewed = redis.call('PEXPIRE', lock, ttl) == 1
  return is_renewed and 'GRANTED 0 ' .. ttl or 'REFUSED'
end
-- 残りは RELEASE である。
redis.call('DEL', lock)
return 'OK'
