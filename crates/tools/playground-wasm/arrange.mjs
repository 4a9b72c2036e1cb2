// rebuild の途中で、WebAssembly の関数を書き換える。
// どちらの処理も、関数の名前が残っているファイルを受け取る。
//
//   node arrange.mjs snip ファイル     パニックの文を作る関数を、すぐにトラップする関数にする
//   node arrange.mjs rank ファイル     似た関数が隣り合う順の番号を、関数の名前にする
import { readFileSync, writeFileSync } from "node:fs";

/** WebAssembly のバイナリ形式の、ヘッダーのバイト数と、セクションの番号。 */
const HEADER_SIZE = 8;
const CUSTOM_SECTION = 0;
const CODE_SECTION = 10;
/** name セクションの中の、関数の名前を収めたサブセクションの番号。 */
const FUNCTION_NAMES = 1;

/**
 * 戻らない関数の、マングルした名前。
 * ページにはパニックの文を出す先がなく、どのみちトラップで終わる。
 */
const PANIC_PATHS = [
  "4core9panicking",
  "4core6option13\\w+_failed",
  "4core6result13unwrap_failed",
  "4core5slice5index16slice_index_fail",
  "4core3str16slice_error_fail",
  "5alloc5alloc18handle_alloc_error",
  "5alloc7raw_vec12handle_error",
  "5alloc7raw_vec17capacity_overflow",
];
/** Rust の v0 形式の名前に当てる。`_R` は接頭辞、`I` はジェネリック、`Nv` は関数を表す。 */
const PANICS = new RegExp(`^_RI?Nv\\w*?_(${PANIC_PATHS.join("|")})`);
/** ローカル変数なし、`unreachable`、`end`。 */
const TRAP = Buffer.from([0x00, 0x00, 0x0b]);

/** 似ているかを比べる断片のバイト数。 */
const FRAGMENT_SIZE = 6;
/** これより多くの関数にある断片は、どこに置いても近くにあるので数えない。 */
const COMMON = 40;
/** 直前の何バイトと比べるか。 */
const WINDOW = 12_000;
/** 断片の数に足す値。小さな関数は、偶然の一致でも割合が高くなるので、これで割り引く。 */
const SMOOTHING = 20;

/** LEB128。下の桁から 7 ビットずつ書き、続きがあれば最上位のビットを立てる。 */
function leb(number) {
  if (number < 128) return Buffer.from([number]);
  return Buffer.from([128 + (number % 128), ...leb(number >>> 7)]);
}
/** バイト数を前につけたバイト列。 */
const sized = (bytes) => Buffer.concat([leb(bytes.length), bytes]);
/** 個数を前につけた並び。 */
const vector = (items) => Buffer.concat([leb(items.length), ...items]);

/** バイト列を、前から順に読む。 */
class Reader {
  constructor(bytes) {
    this.rest = bytes;
  }

  /** `length` バイトを読む。 */
  take(length) {
    const taken = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return taken;
  }

  /** LEB128 の数を読む。 */
  number() {
    const [byte] = this.take(1);
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  /** バイト数を前につけたバイト列を読む。 */
  sized() {
    return this.take(this.number());
  }

  /** 個数を前につけた並びを読む。項目は、`readItem` が 1 つずつ読む。 */
  vector(readItem) {
    return Array.from({ length: this.number() }, readItem);
  }

  /** 残りのすべてを、セクションの並びとして読む。サブセクションも同じ形である。 */
  sections() {
    const sections = [];
    while (this.rest.length > 0) {
      const id = this.number();
      const bytes = this.sized();
      sections.push({ id, bytes });
    }
    return sections;
  }
}

/** 関数の本体に現れる断片。Set で比べられるように、数にする。 */
function fragmentsOf(body) {
  const fragments = new Set();
  for (let start = 0; start + FRAGMENT_SIZE <= body.length; start += 1) {
    fragments.add(body.readUIntLE(start, FRAGMENT_SIZE));
  }
  return fragments;
}

/** 断片から、それを持つ関数と、そのうち窓の中にあるものの数を引く表。 */
function indexFragments(funcs) {
  const usage = new Map();
  for (const func of funcs) {
    for (const fragment of func.fragments) {
      if (!usage.has(fragment)) usage.set(fragment, { owners: [], inWindow: 0 });
      usage.get(fragment).owners.push(func);
    }
  }
  return usage;
}

/** 直前に置いた関数の窓。関数の点(`score`)を、窓と共有する断片の珍しさの和に保つ。 */
class SlidingWindow {
  /** 窓の中の関数。古い順。 */
  funcs = [];
  /** 窓の中の関数の、バイト数の合計。 */
  size = 0;

  constructor(allFuncs) {
    this.usage = indexFragments(allFuncs);
  }

  /** `func` を窓に入れ、あふれた関数を古い順に出す。`func` 自身は、窓より大きくても残す。 */
  push(func) {
    this.funcs.push(func);
    this.account(func, 1);
    while (this.size > WINDOW && this.funcs.length > 1) {
      const oldest = this.funcs.shift();
      this.account(oldest, -1);
    }
  }

  /** `func` が窓に入った(`sign` が 1)か、出た(-1)ことを、窓の大きさと点に反映する。 */
  account(func, sign) {
    this.size += sign * func.size;
    for (const fragment of func.fragments) {
      const used = this.usage.get(fragment);
      const wasAbsent = used.inWindow === 0;
      used.inWindow += sign;

      // 点が変わるのは、断片が窓に現れたときと、窓から消えたときだけである。
      const hasChanged = wasAbsent || used.inWindow === 0;
      if (!hasChanged || used.owners.length > COMMON) continue;
      // 持つ関数の少ない断片ほど、重く数える。
      for (const owner of used.owners) owner.score += sign / used.owners.length;
    }
  }
}

/** 関数が窓に似ている度合い。断片 1 つあたりの点である。 */
const likeness = (func) => func.score / (func.fragments.size + SMOOTHING);

/**
 * 関数の番号を、置く順に返す。gzip は近くの繰り返ししか縮められない。
 * そこで、直前に置いた関数(窓)と珍しい断片を多く共有する関数を、次に置く。
 */
function order(bodies) {
  const unplaced = bodies.map((body, index) => ({
    index,
    size: body.length,
    fragments: fragmentsOf(body),
    score: 0,
  }));
  const recent = new SlidingWindow(unplaced);

  const placed = [];
  while (unplaced.length > 0) {
    const next = unplaced.reduce((best, func) => (likeness(func) > likeness(best) ? func : best));
    unplaced.splice(unplaced.indexOf(next), 1);
    placed.push(next.index);
    recent.push(next);
  }
  return placed;
}

/** name セクションから、関数の番号と名前の対応を読む。 */
function readNames(bytes) {
  const section = new Reader(bytes);
  // 先頭は、セクション自身の名前である。
  section.sized();
  const subsection = section.sections().find(({ id }) => id === FUNCTION_NAMES);
  const names = new Reader(subsection.bytes);
  // 項目は、番号、名前の順に並んでいる。
  return new Map(names.vector(() => [names.number(), String(names.sized())]));
}

/** 関数の名前 `names` だけを持つ、name セクション。 */
function writeNames(names) {
  const entries = names.map((name, index) => Buffer.concat([leb(index), sized(Buffer.from(name))]));
  return Buffer.concat([sized(Buffer.from("name")), leb(FUNCTION_NAMES), sized(vector(entries))]);
}

// ファイルをセクションに分け、関数の本体を取り出す。
const [task, file] = process.argv.slice(2);
const wasm = new Reader(readFileSync(file));
const header = wasm.take(HEADER_SIZE);
const sections = wasm.sections();
const codeSection = sections.find(({ id }) => id === CODE_SECTION);
// カスタムセクションは、先頭に書かれた名前で見分ける。
const nameSection = sections.find(
  ({ id, bytes }) => id === CUSTOM_SECTION && String(new Reader(bytes).sized()) === "name",
);
// 何もインポートしないので、関数の番号は、本体の並びの番号と同じである。
const code = new Reader(codeSection.bytes);
const bodies = code.vector(() => code.sized());

// snip はコードのセクションを、rank は name セクションを差し替える。
if (task === "snip") {
  const names = readNames(nameSection.bytes);
  const snipped = bodies.map((body, index) => (PANICS.test(names.get(index)) ? TRAP : body));
  codeSection.bytes = vector(snipped.map(sized));
} else if (task === "rank") {
  const placed = order(bodies);
  // wasm-opt が名前の順に並べ替えるので、桁をそろえる。
  const ranks = bodies.map((_, index) => String(placed.indexOf(index)).padStart(6, "0"));
  nameSection.bytes = writeNames(ranks.map((rank) => `f${rank}`));
} else {
  throw new Error(`${task} という処理はない`);
}

// ほかのセクションは変えずに、同じファイルに書き戻す。
const encoded = sections.flatMap(({ id, bytes }) => [leb(id), sized(bytes)]);
writeFileSync(file, Buffer.concat([header, ...encoded]));
