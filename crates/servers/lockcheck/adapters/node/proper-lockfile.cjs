// proper-lockfile の lock。
const { NAME, TTL_MS, library, lost, serve } = require("./protocol.cjs");
const lockfile = require("proper-lockfile");

const RETRY_MS = 100;
// これより短い stale は、ライブラリが切り上げる。
const stale = Math.max(TTL_MS, 2000);
let release;

const refused = (error) => {
  if (error.code === "ELOCKED" || error.code === "ERELEASED") return false;
  throw error;
};

serve(
  {
    async acquire(waitMs) {
      const retries = { retries: Math.ceil(waitMs / RETRY_MS), minTimeout: RETRY_MS, factor: 1 };
      const options = { stale, retries, realpath: false, onCompromised: lost };
      const granted = await lockfile
        .lock(`${process.env.LOCK_DIR}/${NAME}`, options)
        .catch(refused);
      if (granted) release = granted;
      return granted;
    },
    release: () => release?.().then(() => true, refused),
  },
  // 最初の取得は、時刻の精度を調べるために mtime を 1 秒ほど先まで進める。
  {
    library: library("proper-lockfile"),
    kind: "auto",
    can: ["wait", "lost"],
    ttl_ms: stale,
    late_ms: 1005,
  },
);
