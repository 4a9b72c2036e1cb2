// redis-semaphore の Mutex。引数は、package.json での名前である。
const { NAME, TTL_MS, connectRedis, library, lost, serve } = require("./protocol.cjs");
const { Mutex } = require(process.argv[2]);

// 待つ長さは、Mutex を作るときにしか決められない。同じ Mutex を使い続けるために、AbortSignal で区切る。
// AbortSignal を受け取らない古いバージョンでは、待たない。
const abortable = Mutex.prototype.tryAcquire.length > 0;
const waiting = abortable ? { acquireTimeout: Infinity } : { acquireAttemptsLimit: 1 };

connectRedis().then(([client]) => {
  const mutex = new Mutex(client, NAME, { lockTimeout: TTL_MS, onLockLost: lost, ...waiting });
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
    { library: library(process.argv[2]), kind: "auto", can: abortable ? ["lost", "wait", "cancel"] : ["lost"] },
  );
});
