// 検査そのもののテスト。指摘すべきものを指摘し、指示やタグに乱されないこと。

import assert from "node:assert/strict";
import { test } from "node:test";

import { lint, load } from "./lint.mjs";

const checks = await load();
const found = async (text, file = "book/lease.md") =>
  (await lint(checks, [[file, text]])).map(({ line, rule }) => `${line} ${rule}`);

test("使わない言葉は、段落でも、リンクでも、表でも見つかる", async () => {
  const text = "1 行目である。\n\nこの[オーナー](a.md)が書く。\n\n| 意味 |\n|---|\n| リソースである |\n";
  assert.deepEqual(await found(text), ["3 prh", "7 prh"]);
});

test("図のキャプションも、タグの中の文も検査する", async () => {
  assert.deepEqual(await found("{{#timeline lease::crash シナリオである。}}\n"), ["1 prh"]);
  assert.deepEqual(await found("{{#drawing explore::states シナリオである。}}\n"), ["1 prh"]);
  assert.deepEqual(await found('<p class="takeaway">貸出である。</p>\n'), ["1 prh"]);
});

test("予想の囲みの中の文も検査する", async () => {
  const text = "```predict\n問い: 次はどれか。\n選択: 租借\nもし: crash 5 持ち主 = オーナー\n説明: シナリオのとおりである。\n```\n";
  assert.deepEqual(await found(text), ["3 prh", "5 prh"]);
  assert.deepEqual(await found(`<!-- 例外 prh: 使わない言葉を問う -->\n${text}`), []);
});

test("和語への言い換えを見つけ、ほかの言葉の一部は見逃す", async () => {
  const wrong = {
    客: ["客が待つ。", "2 人の客である。", "同じ客を数える。"],
    錠: ["自分の錠を書く。", "錠は空いている。"],
    試験: ["試験が落ちる。"],
    網: ["網で遅れる。", "書き込みが網の途中にある。"],
    まとめ役: ["まとめ役が替わる。"],
    主: ["主が落ちる。", "届く前に主が落ちる。", "主と写しを分ける。"],
    写し: ["写しが届く。", "書き込みの写しを数える。"],
    糸: ["1 本の糸で調べる。"],
    係: ["掃除係が消す。", "比べる係を置く。"],
    便り: ["便りが途絶える。"],
  };
  for (const [word, texts] of Object.entries(wrong)) {
    for (const text of texts) assert.deepEqual([...new Set(await found(`${text}\n`))], ["1 prh"], `${word}: ${text}`);
  }
  const right = [
    "顧客の注文を、観客席から来客が見る。",
    "扉を施錠する。",
    "機械語の命令を1 つずつ動かす。",
    "試験的に動かす。",
    "順序を網羅する。通信網が切れる。",
    "持ち主が落ちる。主な違いを述べる。手の主が答える。",
    "答えの写しを直す。",
    "糸口をつかむ。",
    "関係がある。係り受けを調べ、係数を掛ける。",
    "順序に頼りすぎない。",
  ];
  for (const text of right) assert.deepEqual(await found(`${text}\n`), [], text);
});

test("やめた言葉と表記を見つける", async () => {
  const wrong = `
    台は値を比べる。 落ちた台を除く。 各台に送る。 読んだ版を比べる。 版が進む。 取得を頼む。 頼みが届く。
    延長を頼んだ。 返事を待つ。 書き込みを送り直す。 書き込みは断られる。 資源が断った。 複製が遅れる。
    仕事を始める。 次の枠を待つ。 筋書きを演じる。 舞台に載せる。 期間は 10 刻みである。 約束を破る。
    古い札で消す。 目録を読む。 時間切れになる。 サーバーが固まる。 待つ者が並ぶ。 ほかの者が取る。
    道具を使う。 文書を読む。 本を組み直す。 問題を写す。 ノードは三つある。 二人が書く。 五台に送る。
    三十秒待つ。 五分待つ。 三度試す。 二か所にある。 一九七九年に出た。 ブラウザーで開く。
    ディレクトリーを作る。 書きかたを示す。 図の見かたを示す。 比べる所がない。`;
  for (const text of wrong.match(/\S[^。]*。/gu)) assert.deepEqual(await found(`${text}\n`), ["1 prh"], text);
});

test("やめた言葉と同じ字でも、ふつうの使い方は通る", async () => {
  const right = `
    2 台のうち 1 台が落ちる。 {{=a 1 数}} 台に送る。 \`n\` 台に送る。 何台でも、台数は土台を変えない。
    第 2 版を出版する。 日本語版と Rust 版がある。 出荷の依頼を信頼する。 時計に頼る。 運頼みになる。
    判断を誤る。 誇張したと断る。 ログを複製する。 仕事で使う。 枠線と枠組みを描く。
    点線の枠で囲む。 演習で演算する。 1 秒刻みで小刻みに進む。 改札を通る。 設計が固まる。
    読者と管理者のうち、前者である。 手順を文書化する。 クレートを組み合わせる。 様子を描写する。
    もう一度、二重取得を一通り見る。 二度と起きない。 十分に長い。 数十秒から数百ミリ秒になる。
    100 万回のうち 3 つである。 一時的に一致する。 唯一行える。 二分探索で一番近いものを探す。
    書き方は、しかたがない。 短いかたまりにする。 場所は 2 か所ある。 キーの所在を調べる。`;
  for (const text of right.match(/\S[^。]*。/gu)) assert.deepEqual(await found(`${text}\n`), [], text);
});

test("やめた言葉は、文字列、コメント、概念図、SQL の中でも見つかる", async () => {
  const code = 'let a = "返事なし"; \n// 台を数える\nlet b = format!("{n} 台");\n';
  assert.deepEqual(await found(code, "crates/chapters/lease/src/lib.rs"), ["1 prh", "2 prh"]);
  assert.deepEqual(await found("<svg>\n<text>古い版</text>\n", "book/diagrams/lease/a.svg"), ["2 prh"]);
  assert.deepEqual(await found("SELECT 1; -- 二つ\n", "crates/chapters/lease/src/a.sql"), ["1 prh"]);
});

test("演習の問題の説明も検査する", async () => {
  const text = "//! 演習: 境目を決める\n//!\n//! オーナーが書く。\n\nfn answer() {} // リソース\n";
  assert.deepEqual(await found(text, "crates/exercises/lease/expiry/starter.rs"), ["3 prh", "5 prh"]);
});

test("文書コメントは文として、ほかのコメントと文字列は用語だけを検査する", async () => {
  const text = [
    "//! オーナーが書く。",
    "",
    "/// これは箱です。",
    "/// [`Lock`] と `renew` は、リソースではない。",
    "///",
    "/// ```",
    "/// let owner = 1; // これは箱です",
    "/// ```",
    "struct Held {",
    "    /// 期限。この時刻には失効している",
    "    expiry: Time, // これは箱です",
    "    // 例外 prh: 使わない言葉を、わざと書く",
    "    /// オーナー",
    "    holder: Client,",
    "}",
    'const TOLD: &str = "シナリオを renew した";',
  ];
  const file = "crates/chapters/lease/src/lib.rs";
  assert.deepEqual(await found(text.join("\n"), file), ["1 prh", "3 no-mix-dearu-desumasu", "4 prh", "16 prh"]);
});

test("つなげて検査しても、指摘はそれぞれのファイルの行を指す", async () => {
  const texts = [
    ["crates/chapters/lease/src/lib.rs", "//! オーナー\n\nstruct Held;"],
    ["crates/chapters/lease/tests/snapshots/a.snap", "貸出\n"],
    ["crates/chapters/lease/src/stories.rs", "//! 筋書き。\n\n/// これは箱です。\nfn story() {}\n"],
  ];
  const all = await lint(checks, texts);
  const told = all.map(({ file, line, rule }) => `${file.split("/").pop()} ${line} ${rule}`);
  assert.deepEqual(told, ["lib.rs 1 prh", "a.snap 1 prh", "stories.rs 3 no-mix-dearu-desumasu"]);
});

test("記録した出力とテストのコードは、用語だけを検査する", async () => {
  assert.deepEqual(await found("/// これは箱です。貸出\n", "crates/chapters/lease/tests/rules.rs"), ["1 prh"]);
  assert.deepEqual(await found("---\n---\nこれは箱です\n| A | 貸出 |\n", "crates/chapters/lease/tests/snapshots/a.snap"), ["4 prh"]);
});

test("です・ます、長い文、飾りの言い回しを見つける", async () => {
  assert.deepEqual(await found("これは本です。\n"), ["1 no-mix-dearu-desumasu"]);
  const ofLength = (length) => found(`${"あ".repeat(length - 4)}である。\n`);
  assert.ok(!(await ofLength(100)).includes("1 sentence-length"));
  assert.ok((await ofLength(101)).includes("1 sentence-length"));
  assert.deepEqual(await found("重要なのは順序である。\n"), ["1 prh"]);
});

test("算用数字、記号、仕事で使う表記は通る", async () => {
  const right = [
    "3 つのノードのうち 2 つで、期限切れのリクエストをリトライする。",
    "A も B も、同時に取りに行く。",
    "ライブラリの書き方は、ブラウザのメモリとディレクトリで変わるのだ。",
    "| 方式 | 結果 |\n|---|---|\n| リース | ✓ 安全 |\n| ロックなし | ✗ 更新の消失 |\n| 待機 | △ 遅い |",
  ];
  for (const text of right) assert.deepEqual(await found(`${text}\n`), [], text);
});

test("別の呼び名は、括弧の中で添えるときだけよい", async () => {
  assert.deepEqual(await found("持ち主(holder、保持者ともいう)が資源(リソース)に書く。\n"), []);
  assert.deepEqual(await found("持ち主(holder)がリソースに書く。\n"), ["1 prh"]);
});

test("指示とタグは、文を乱さない", async () => {
  const text =
    "時刻 {{=crash 2 時刻}} に<dfn>失効</dfn>した。{{#ref lease::crash}}を見る。\n\n1. {{=crash 1 文}}\n\n{{#command cargo test -p lease}}\n\n{{#exercise lease/expiry}}\n\n<summary>答えを見る</summary>\n";
  assert.deepEqual(await found(text), []);
});

test("英語の言葉は、添えるときと、用語集で引くときだけよい", async () => {
  assert.deepEqual(await found("延長(renew)という。`renew` を呼ぶ。\n"), []);
  assert.deepEqual(await found("クライアントが renew を送る。\n"), ["1 prh"]);
  assert.deepEqual(await found("| 延長 | renew |\n|---|---|\n| 延長 | renew |\n", "book/glossary.md"), []);
});

test("例外は、理由があり、要るときだけ働く", async () => {
  const doubtful = "A は落ちたのかもしれない。\n";
  assert.deepEqual(await found(doubtful), ["1 ja-no-weak-phrase"]);
  assert.deepEqual(await found(`<!-- 例外 ja-no-weak-phrase: 分からないことを述べる -->\n${doubtful}`), []);
  assert.deepEqual(await found(`<!-- 例外 ja-no-weak-phrase -->\n${doubtful}`), [
    "1 ja-no-weak-phrase",
    "2 ja-no-weak-phrase",
  ]);
  assert.deepEqual(await found("<!-- 例外 prh: 要らない -->\nこれでよい。\n"), ["1 prh"]);
  assert.deepEqual(await found("```html\n<!-- 例外 prh: 見本 -->\n```\n"), []);
});
