def acquire():
    global owner
    value = uuid.uuid4().hex
    if not client.setnx(NAME, value):
        return False
    client.pexpire(NAME, TTL_MS)
    owner = value
    return True
