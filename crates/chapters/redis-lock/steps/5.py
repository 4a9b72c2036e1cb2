DATA = NAME + ":data"

def read():
    return {"value": int(client.hget(DATA, "value") or 0)}

def write(value):
    client.hset(DATA, "value", value)
    return True
