def release():
    return client.get(NAME) == owner.encode() and client.delete(NAME)
