owner = b""

def acquire():
    global owner
    value = uuid.uuid4().hex.encode()
    if not client.set(NAME, value, nx=True, px=TTL_MS):
        return False
    owner = value
    return True

def renew():
    return client.get(NAME) == owner and client.pexpire(NAME, TTL_MS)

def release():
    return client.get(NAME) == owner and client.delete(NAME)
