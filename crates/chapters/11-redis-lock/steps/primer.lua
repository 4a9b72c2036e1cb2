local value = redis.call('GET', KEYS[1]) -- ないキーは、nil でなく false
if not value then return 'NONE' end -- 偽になるのは、false と nil だけ
if value ~= ARGV[1] then return 'OTHER' end -- ~= は「等しくない」。ARGV は数字も文字列
local left = redis.call('PTTL', KEYS[1]) -- 失効までのミリ秒
return value .. ' ' .. left -- .. は、文字列や数をつなぐ
