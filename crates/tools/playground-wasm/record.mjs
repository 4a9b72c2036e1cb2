// rebuild の後半。ビルドした WebAssembly をページの読めるスクリプトにし、決まった要求への答えを記録する。
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { TRANSCRIPT, hash, instantiate, line } from "./transcript.mjs";

const SCRIPT = "theme/engine-wasm.js";
const SNAPSHOTS = "crates/tools/playground/tests/snapshots";
/** 課題ごとの、乱数で打つ実行の長さ。 */
const WALKS = [4, 14];
/** 状態がこれより少ない課題では、ヒントも記録する。`cargo test` が毎回探索し直す。 */
const SMALL = 1000;

const [built, check] = process.argv.slice(2);
const wasm = readFileSync(built);

// 圧縮の結果は zopfli のバージョンで変わるので、展開して比べ、同じなら書き直さない。
const packed = existsSync(SCRIPT) && readFileSync(SCRIPT, "utf8").match(/"(.*)"/)?.[1];
const isSame = Boolean(packed) && gunzipSync(Buffer.from(packed, "base64")).equals(wasm);
if (check) {
  if (!isSame)
    console.error(
      `${SCRIPT} が、今のコードからビルドしたものと違う。--check を外して動かし、コミットする。`,
    );
  process.exit(isSame ? 0 : 1);
}

const answer = instantiate(wasm);
const answers = new Map();

function ask(request) {
  if (!answers.has(request)) answers.set(request, answer(request));
  return JSON.parse(answers.get(request));
}

/** 設定と手を、課題の名前で決まる乱数で選ぶ。途中の局面は、最後の図に含まれるので記録しない。 */
function walk(id, length) {
  const pick = (from, seed) =>
    from[parseInt(hash(`${length} ${seed}`).slice(4, 12), 16) % from.length];
  const peek = (address) => {
    const isKept = answers.has(`view ${address}`);
    const view = ask(`view ${address}`);
    if (!isKept) answers.delete(`view ${address}`);
    return view;
  };
  let view = ask(`view ${id}`);
  for (const at of view.settings.keys())
    view = peek(pick(view.settings[at].choices, `${at} ${view.address}`)[1]);
  while (view.played.length < length && view.moves.length)
    view = peek(view.next + pick(view.moves, `${view.address}.`).key);
  return ask(`view ${view.address}`);
}

function record({ id, designs }) {
  const verdicts = designs.map(({ address }) => ask(`judge ${address.split("/")[0]}`));
  const [view] = designs.map(({ address }) => ask(`view ${address}`));
  const [short] = WALKS.map((length) => walk(id, length));
  if (designs.length && verdicts.every(({ states }) => states < SMALL)) {
    for (const address of [view.undo ?? view.address, short.address]) ask(`advise ${address}`);
  }
}

/** `種類__名前.snap` の中身に、名前を足したもの。 */
const pinned = (kind) =>
  readdirSync(SNAPSHOTS)
    .sort()
    .flatMap((file) => {
      const id = file.match(`^${kind}__(.*)\\.snap$`)?.[1];
      return id
        ? { id, ...JSON.parse(readFileSync(`${SNAPSHOTS}/${file}`, "utf8").split("\n---\n")[1]) }
        : [];
    });

const levels = pinned("levels");
levels.forEach(record);

for (const { id, knobs } of pinned("sliders")) {
  const [firsts, seconds] = knobs.map(({ min, start, max }) => [
    min / 1000,
    start / 1000,
    max / 1000,
  ]);
  for (const first of firsts)
    for (const second of [...seconds, -1]) ask(`slide ${id} ${first} ${second}`);
}

const { address } = levels.flatMap(({ designs }) => designs).find(({ par }) => par);
const broken = [
  address.slice(0, -1),
  `${address}.x`,
  address.replace("/", "~<b>=錠/"),
  "<img src=x>",
  "/~=.",
];
for (const request of ["?", ...broken.map((it) => `view ${it}`)]) ask(request);

const gzipped = isSame
  ? Buffer.from(packed, "base64")
  : execFileSync("zopfli", ["--i8", "-c", built]);
const script = `/* crates/tools/playground-wasm/rebuild が作る。WebAssembly を gzip と Base64 にかけたもの。 */
window.engineWasm = "${gzipped.toString("base64")}";
`;
writeFileSync(SCRIPT, script);
writeFileSync(
  TRANSCRIPT,
  [hash(script), ...[...answers].map((entry) => line(...entry)), ""].join("\n"),
);
console.log(
  `${SCRIPT}: ${wasm.length} バイト、圧縮して ${gzipped.length} バイト。${answers.size} 個の答えを記録した。`,
);
