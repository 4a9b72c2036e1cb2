// ビルドした HTML から、見出しごとの文を取り出す。
// 検索の答え合わせに使うので、索引を作るコードとは別の方法で書く。
import { all } from "./dom.mjs";

/** 検索の対象にしない要素。 */
const SKIPPED = "svg, script, style, template, button, [hidden], [data-unsearched]";
/** 文を区切らない要素。 */
const INLINE =
  "a, abbr, b, code, dfn, em, i, input, kbd, label, q, " +
  "small, span, strong, sub, sup, time, var, wbr";
const CJK = String.raw`[\p{scx=Han}\p{scx=Hira}\p{scx=Kana}]`;
const SPACE_BESIDE_CJK = new RegExp(`(?<=${CJK}) | (?=${CJK})`, "gu");

/** 字の幅をそろえ、和字の隣の空白を除く。 */
const squeeze = (text) =>
  text
    .normalize("NFKC")
    .replace(/[ \t]+/g, " ")
    .replace(SPACE_BESIDE_CJK, "");

/** `node` の文を、`sections` の最後の節に足す。見出しなら、新しい節を始める。 */
function collect(node, sections) {
  const section = sections.at(-1);
  if (node instanceof Text) {
    // 原稿の改行は、コードの中でだけ行を区切る。
    section.body += node.parentElement.closest("pre") ? node.data : node.data.replaceAll("\n", " ");
    return;
  }
  if (!(node instanceof Element)) return;
  if (node.matches("h1, h2, h3, h4, h5, h6")) {
    sections.push({ id: node.id, heading: node.textContent, body: "", defined: [] });
    return;
  }
  if (node.matches("dfn")) section.defined.push(node.textContent);
  // 言葉は、ブロックの境をまたいでは当たらない。
  const border = node.matches(INLINE) ? "" : "\n";
  section.body += border;
  for (const child of node.childNodes) collect(child, sections);
  // 子の中に見出しがあれば、最後の節はもう `section` ではない。
  sections.at(-1).body += border;
}

/** 用語集の 1 行。列は、用語、英語、説明の順である。 */
function readTerm(row) {
  // 組版は、数と助数詞の間の空白を、改行されない空白に替える。
  const [term, english, text] = Array.from(row.cells, (cell) =>
    cell.textContent.trim().replaceAll("\u00a0", " "),
  );
  // id は、行そのものか、行の中の要素についている。
  return { id: row.id || row.querySelector("[id]").id, term, english, text };
}

/** ページ `path` の本文。検索の対象にしない要素は、除いてある。 */
async function fetchMain(path) {
  const response = await fetch(path);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const main = page.querySelector("main");
  for (const skipped of all(SKIPPED, main)) skipped.remove();
  return main;
}

/** ページ `path` の本文 `main` を、見出しごとの節に分ける。 */
function sectionsOf(main, path) {
  // 最初の見出しより前の文は、見出しのない節に入れる。
  const sections = [{ id: "", heading: "", body: "", defined: [] }];
  collect(main, sections);
  return sections.map((section) => ({
    ...section,
    path,
    heading: squeeze(section.heading),
    body: squeeze(section.body),
  }));
}

/** `paths` のページのすべての節と、用語集のすべての行を返す。 */
export default async function readBook(paths) {
  const book = { sections: [], terms: [] };
  for (const path of paths) {
    const main = await fetchMain(path);
    book.sections.push(...sectionsOf(main, path));
    if (path === "glossary.html") book.terms = all("tbody tr", main).map(readTerm);
  }
  return book;
}
