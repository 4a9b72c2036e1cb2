# KEYS[1] はロックのキー、KEYS[2] はトークンのカウンター。
# ARGV[1] は乱数、ARGV[2] は TTL。
ACQUIRE = """
if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then
  return false
end
return redis.call('INCR', KEYS[2])
"""
# 読み書きの前につなぐ。KEYS[1] はデータのハッシュ、ARGV[1] はトークン。
FENCE = """
local newest = tonumber(redis.call('HGET', KEYS[1], 'token') or 0)
if tonumber(ARGV[1]) < newest then return false end
redis.call('HSET', KEYS[1], 'token', ARGV[1])
"""
token = 0

def acquire():
    global owner, token
    value = uuid.uuid4().hex
    issued = client.eval(ACQUIRE, 2, NAME, NAME + ":tokens", value, TTL_MS)
    if issued is None:  # Lua の false は、Python では None になる。
        return False
    owner, token = value, issued
    return {"token": str(token)}

def read():
    script = FENCE + "return redis.call('HGET', KEYS[1], 'value') or 0"
    value = client.eval(script, 1, DATA, token)
    if value is None:  # トークンが古く、拒否された。
        return False
    return {"value": int(value)}

def write(value):
    script = FENCE + "return redis.call('HSET', KEYS[1], 'value', ARGV[2])"
    # HSET は上書きでは 0 を返すので、拒否とは None かどうかで見分ける。
    return client.eval(script, 1, DATA, token, value) is not None
