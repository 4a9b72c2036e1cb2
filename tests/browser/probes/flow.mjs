// 文字が、読む順に並び、枠に収まっていること。組み方はブラウザごとに違うので、engines.mjs が 3 つで調べる。
import { rangeOf, rectOf, scrollsSideways, sticksOut, textNodesOf } from "./dom.mjs";

/** 字形や丸めで生じるので、見逃すはみ出し。単位は px。 */
const SLACK = 2;
/** 子を列に分けて置いていても、中の文字をひと続きに読む要素。 */
const PASSAGE = "a, p, h1, h2, h3, h4, figcaption, summary, label, button, text";

const middleOf = ({ top, bottom }) => (top + bottom) / 2;
const isInline = (element) => /^(inline|contents)$/.test(getComputedStyle(element).display);

/** `element` と、その祖先。内側から並ぶ。 */
const lineageOf = (element) => (element ? [element, ...lineageOf(element.parentElement)] : []);

/** `element` の文字を行に組む、いちばん内側の要素。 */
const blockOf = (element) => lineageOf(element).find((it) => !isInline(it));

/** 読み上げのためにだけ残した文字は、切り抜いて隠してある。 */
function isSeen({ data, parentElement }) {
  if (!data.trim() || !parentElement.checkVisibility({ visibilityProperty: true })) return false;
  if (parentElement.matches("details:not([open])")) return false;
  return lineageOf(parentElement).every((it) => getComputedStyle(it).clipPath === "none");
}

/** テキストノード `node` の、行ごとの矩形。行末の空白は枠の外へ垂れてよいので、除く。 */
function piecesOf(node) {
  const ranges = Array.from(node.data.matchAll(/\S+/g), (match) =>
    rangeOf(node, match.index, match[0].length),
  );
  return ranges.flatMap((range) => [...range.getClientRects()]).filter(({ width }) => width > 0);
}

/** `next` が、`previous` より上の行か、同じ行の左にあるか。 */
function goesBack(previous, next) {
  if (next.bottom < middleOf(previous)) return true;
  return next.top < middleOf(previous) && next.right <= previous.left;
}

/** `block` の文字が、はみ出してよいか。スクロールできる枠と、終わりを「…」で省く枠がそうである。 */
function mayOverflow(block) {
  const { overflow, textOverflow } = getComputedStyle(block);
  return /auto|scroll/.test(overflow) || textOverflow === "ellipsis";
}

/** `element` の文字を囲む要素。位置を指定して置いたものは、`passage` の外にあってよい。 */
function containersOf(element, passage) {
  const svg = element.closest("svg");
  if (svg) return [svg];
  const block = blockOf(element);
  return getComputedStyle(block).position === "absolute" ? [block] : [block, blockOf(passage)];
}

/** 矩形は行の高さより高いことがあるので、上下は文字の中心で見る。 */
function spills(piece, frame) {
  const middle = middleOf(piece);
  return sticksOut(piece, frame, SLACK) || middle < frame.top || middle > frame.bottom;
}

/** 目次と上の帯を含めた、ページの誤りの一覧。 */
export default function findFlowProblems() {
  const problems = new Set();
  /** ひと続きの文字ごとの、最後に見た矩形。 */
  const latest = new Map();
  for (const node of textNodesOf(document.body).filter(isSeen)) {
    const passage = node.parentElement.closest(PASSAGE) ?? blockOf(node.parentElement);
    const name = `「${passage.textContent.trim().slice(0, 30)}」`;
    const containers = containersOf(node.parentElement, passage);
    const frames = containers.some(mayOverflow) ? [] : containers.map(rectOf);
    for (const piece of piecesOf(node)) {
      const previous = latest.get(passage);
      if (previous && goesBack(previous, piece)) problems.add(`${name}が、読む順に並んでいない`);
      if (frames.some((frame) => spills(piece, frame))) problems.add(`${name}が、枠からはみ出す`);
      latest.set(passage, piece);
    }
  }
  if (scrollsSideways(document.documentElement)) problems.add("ページが横にスクロールする");
  return [...problems];
}
