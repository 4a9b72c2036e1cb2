// rebuild の途中で、WebAssembly の関数を書き換える。どちらの処理も、関数の名前が残っているファイルを受け取る。
//
//   node arrange.mjs snip ファイル     パニックの文を作る関数を、すぐにトラップする関数にする
//   node arrange.mjs rank ファイル     似た関数が隣り合う順の番号を、関数の名前にする
import { readFileSync, writeFileSync } from "node:fs";

const [CUSTOM, CODE, FUNCTION_NAMES] = [0, 10, 1];
/** 戻らない関数。ページにはパニックの文を出す先がなく、どのみちトラップで終わる。 */
const PANICS =
  /^_RI?Nv\w*?_(4core(9panicking|6option13\w+_failed|6result13unwrap_failed|5slice5index16slice_index_fail|3str16slice_error_fail)|5alloc(5alloc18handle_alloc_error|7raw_vec(12handle_error|17capacity_overflow)))/;
/** ローカル変数なし、`unreachable`、`end`。 */
const TRAP = Buffer.from([0x00, 0x00, 0x0b]);
/** 似ているかを比べる断片のバイト数。 */
const GRAM = 6;
/** これより多くの関数にある断片は、どこに置いても近くにあるので数えない。 */
const COMMON = 40;
/** 直前の何バイトと比べるか。 */
const WINDOW = 12_000;

const leb = (n) => Buffer.from(n < 128 ? [n] : [(n & 127) | 128, ...leb(n >>> 7)]);
const sized = (bytes) => Buffer.concat([leb(bytes.length), bytes]);
const vector = (items) => Buffer.concat([leb(items.length), ...items]);

function reader(bytes) {
  let at = 0;
  const number = () => (bytes[at++] < 128 ? bytes[at - 1] : bytes[at - 1] - 128 + 128 * number());
  const chunk = (length = number()) => bytes.subarray(at, (at += length));
  const vector = (item) => Array.from({ length: number() }, item);
  const sections = () =>
    at < bytes.length ? [{ id: number(), bytes: chunk() }, ...sections()] : [];
  return { number, chunk, vector, sections };
}

function fragments(body) {
  const starts = Array.from({ length: Math.max(body.length - GRAM + 1, 0) }, (_, at) => at);
  return new Set(starts.map((at) => body.readUIntLE(at, GRAM)));
}

/** gzip は近くの繰り返ししか縮められない。直前に置いた関数と珍しい断片を多く共有する関数を、次に置く。 */
function order(bodies) {
  const owners = new Map();
  const all = bodies.map((body, index) => ({
    index,
    size: body.length,
    fragments: fragments(body),
    score: 0,
  }));
  for (const it of all) {
    for (const fragment of it.fragments) {
      if (!owners.has(fragment)) owners.set(fragment, { near: 0, functions: [] });
      owners.get(fragment).functions.push(it);
    }
  }
  let nearBytes = 0;
  const count = ({ size, fragments }, sign) => {
    nearBytes += sign * size;
    for (const fragment of fragments) {
      const entry = owners.get(fragment);
      const changed = !entry.near !== !(entry.near += sign);
      if (changed && entry.functions.length <= COMMON)
        for (const it of entry.functions) it.score += sign / entry.functions.length;
    }
  };
  // 小さな関数は、偶然の一致でも割合が高くなるので、割り引く。
  const likeness = (it) => it.score / (it.fragments.size + 20);
  const [placed, near] = [[], []];
  while (all.length) {
    const best = all.reduce((best, it) => (likeness(it) > likeness(best) ? it : best));
    all.splice(all.indexOf(best), 1);
    placed.push(best.index);
    near.push(best);
    count(best, 1);
    while (nearBytes > WINDOW && near.length > 1) count(near.shift(), -1);
  }
  return placed;
}

const [task, file] = process.argv.slice(2);
const wasm = readFileSync(file);
const sections = reader(wasm.subarray(8)).sections();
const code = sections.find(({ id }) => id === CODE);
const custom = sections.find(
  ({ id, bytes }) => id === CUSTOM && `${reader(bytes).chunk()}` === "name",
);
const inCode = reader(code.bytes);
// 何もインポートしないので、関数の番号は、本体の並びの番号と同じである。
const bodies = inCode.vector(() => inCode.chunk());

if (task === "snip") {
  const inCustom = reader(custom.bytes);
  inCustom.chunk();
  const inNames = reader(inCustom.sections().find(({ id }) => id === FUNCTION_NAMES).bytes);
  const names = new Map(inNames.vector(() => [inNames.number(), `${inNames.chunk()}`]));
  code.bytes = vector(
    bodies.map((body, index) => sized(PANICS.test(names.get(index)) ? TRAP : body)),
  );
} else {
  const ranks = new Map(
    order(bodies).map((index, rank) => [index, `f${`${rank}`.padStart(6, "0")}`]),
  );
  const names = bodies.map((_, index) =>
    Buffer.concat([leb(index), sized(Buffer.from(ranks.get(index)))]),
  );
  custom.bytes = Buffer.concat([
    sized(Buffer.from("name")),
    leb(FUNCTION_NAMES),
    sized(vector(names)),
  ]);
}
writeFileSync(
  file,
  Buffer.concat([
    wasm.subarray(0, 8),
    ...sections.flatMap(({ id, bytes }) => [leb(id), sized(bytes)]),
  ]),
);
