// proper-lockfile の lock。引数は、package.json での名前である。
const { NAME, TTL_MS, library, lost, serve } = require("./protocol.cjs");
const lockfile = require(process.argv[2]);

const RETRY_MS = 100;
// これより短い stale は、ライブラリが切り上げる。
const stale = Math.max(TTL_MS, 2000);
const name = library(process.argv[2]);
// 4.1 からは、最初の取得が、時刻の精度を調べるために mtime を 1 秒ほど先まで進める。
const lateMs = name >= "proper-lockfile 4.1" ? 1005 : 0;
let release;

const refused = (error) => {
  if (error.code === "ELOCKED" || error.code === "ERELEASED") return false;
  throw error;
};

serve(
  {
    acquire(waitMs) {
      const retries = { retries: Math.ceil(waitMs / RETRY_MS), minTimeout: RETRY_MS, factor: 1 };
      return lockfile
        .lock(`${process.env.LOCK_DIR}/${NAME}`, { stale, retries, realpath: false, onCompromised: lost })
        .then((granted) => (release = granted), refused);
    },
    release: () => release?.().then(() => true, refused),
  },
  { library: name, kind: "auto", can: ["wait", "lost"], ttl_ms: stale, late_ms: lateMs },
);
