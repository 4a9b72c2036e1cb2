// redis-semaphore の Mutex。
const { NAME, TTL_MS, connectRedis, library, lost, serve } = require("./protocol.cjs");
const { Mutex } = require("redis-semaphore");

connectRedis().then(([client]) => {
  // 待つ長さは、Mutex を作るときにしか決められない。同じ Mutex を使い続けるために、AbortSignal で区切る。
  // AbortSignal を受け取らない 5.7.0 より前の版は、引数 nowait をつけて、待たせずに使う。
  const waits = process.argv[2] !== "nowait";
  const mutex = new Mutex(client, NAME, {
    lockTimeout: TTL_MS,
    onLockLost: lost,
    acquireTimeout: waits ? Infinity : 10,
  });
  serve(
    {
      async acquire(waitMs, cancelled) {
        const timeout = AbortSignal.timeout(waitMs);
        try {
          return await mutex.tryAcquire(AbortSignal.any([timeout, cancelled]));
        } catch (error) {
          if (error === timeout.reason) return false;
          throw error;
        }
      },
      // release は、サーバーで消せたかどうかを返さない。
      async release() {
        const held = mutex.isAcquired;
        await mutex.release();
        return held;
      },
      check: () => mutex.isAcquired,
    },
    {
      library: library("redis-semaphore"),
      kind: "auto",
      can: waits ? ["lost", "wait", "cancel"] : ["lost"],
    },
  );
});
