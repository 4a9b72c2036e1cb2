client = redis.Redis(HOST, int(PORT))
client.ping()

def acquire():
    if not client.setnx(NAME, "locked"):
        return False
    client.pexpire(NAME, TTL_MS)
    return True

def renew():
    return client.pexpire(NAME, TTL_MS)

def release():
    return client.delete(NAME)
