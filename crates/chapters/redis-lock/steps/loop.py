OPS = {op.__name__: op for op in [acquire, renew, release, read, write]}
CAN = ["renew", "read", "write"]
print(json.dumps({"ev": "ready", "v": 1, "kind": "lease", "can": CAN}), flush=True)
for request in map(json.loads, sys.stdin):
    try:
        op = OPS[request["op"]]
        done = op(request["value"]) if op is write else op()
        answer = {"r": "yes" if done else "no"}
        if isinstance(done, dict):  # 読んだ値やトークンを添える。
            answer.update(done)
    except Exception as error:
        answer = {"r": "unknown", "msg": repr(error)}
    print(json.dumps({"id": request["id"], **answer}), flush=True)
