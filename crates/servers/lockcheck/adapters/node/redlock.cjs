// redlock の acquire、extend、release。
const { default: Redlock, ExecutionError, ResourceLockedError } = require("redlock");
const { NAME, TTL_MS, connectRedis, library, serve } = require("./protocol.cjs");

connectRedis().then((clients) => {
  const redlock = new Redlock(clients, { retryCount: 0 });
  const { driftFactor, retryDelay } = redlock.settings;
  let lock;
  let trouble;

  // 断られたときも、届かなかったときも ExecutionError になる。違いは、error イベントで分かる。
  redlock.on("error", (error) => {
    if (!(error instanceof ResourceLockedError)) trouble = error;
  });
  const attempt = async (operation) => {
    trouble = undefined;
    try {
      await operation();
      return true;
    } catch (error) {
      if (error instanceof ExecutionError && !trouble) return false;
      throw trouble ?? error;
    }
  };

  const extend = async () => {
    lock = await lock.extend(TTL_MS);
  };

  serve(
    {
      acquire: (waitMs) =>
        attempt(async () => {
          lock = await redlock.acquire([NAME], TTL_MS, {
            retryCount: Math.ceil(waitMs / retryDelay),
          });
        }),
      renew: () => lock && attempt(extend),
      release: () => lock && attempt(() => lock.release()),
      check: () => lock?.expiration > Date.now(),
    },
    {
      library: library("redlock"),
      kind: "lease",
      can: ["wait"],
      early_ms: Math.round(driftFactor * TTL_MS) + 2,
    },
  );
});
