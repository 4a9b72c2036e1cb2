def acquire():
    return client.set(NAME, "locked", nx=True, px=TTL_MS)
