IF_MINE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "

def renew():
    script = IF_MINE + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
    return client.eval(script, 1, NAME, owner, TTL_MS)

def release():
    script = IF_MINE + "return redis.call('DEL', KEYS[1])"
    return client.eval(script, 1, NAME, owner)
