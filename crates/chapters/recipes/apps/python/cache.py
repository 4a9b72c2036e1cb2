import time


def cached(redis, key, compute):
    for _ in range(100):
        if redis.set(f"{key}:lock", 1, nx=True, px=30_000):
            redis.set(key, compute(), ex=3600)
        if (value := redis.get(key)) is not None:
            return value
        time.sleep(0.1)  # 古い値もないときだけ待つ
    raise TimeoutError(key)
