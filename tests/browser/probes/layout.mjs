// 今の画面の幅での、ページの組み方。
// 横にスクロールせずに読め、文字は小さすぎず、語は途中で折れない。
import findChartProblems from "./charts.mjs";
import {
  all,
  fontSizeOf,
  inspectEach,
  pageFrame,
  rangeOf,
  rectOf,
  scrollsSideways,
  sticksOut,
  textNodesOf,
  visible,
} from "./dom.mjs";
import findTimelineProblems from "./timelines.mjs";

/** 画面で読める、いちばん小さい字。単位は px。 */
const SMALLEST = 10.5;
/** 幅の丸めで生じるので、見逃すはみ出し。単位は px。 */
const SLACK = 1;

const FIGURES = "main :is(table, figure svg)";

const isPrinting = () => matchMedia("print").matches;
const overflows = (box) => box.scrollWidth > box.clientWidth + SLACK;

/** `element` をスクロールさせる、いちばん近い祖先。本文の中になければ、ページ全体である。 */
function scrollerOf(element) {
  for (let box = element.parentElement; box.id !== "content"; box = box.parentElement) {
    if (/auto|scroll|hidden/.test(getComputedStyle(box).overflowX)) return box;
  }
  return document.documentElement;
}

/** 図か表の全体が画面に収まり、中身が端で切れないこと。 */
function* inspectFit(figure) {
  const frame = rectOf(figure);
  if (overflows(scrollerOf(figure))) yield "横にスクロールしないと見えない";
  if (sticksOut(frame, pageFrame(), SLACK)) yield "画面から出る";

  // 縦に積んだ表の見出しの行は、読み上げのためにだけ残してある。
  const head = figure.querySelector("thead");
  const hiddenHead = head && getComputedStyle(head).clipPath !== "none" ? head : null;
  for (const part of visible("th, td, text, path", figure)) {
    // 隠した SVG のグループの中身は、checkVisibility では分からない。
    if (hiddenHead?.contains(part) || part.getClientRects().length === 0) continue;
    if (sticksOut(rectOf(part), frame, SLACK)) yield `「${part.textContent}」が切れる`;
  }
}

/** 図の文字が、画面で読める大きさであること。 */
function* findSmallText(figure) {
  for (const text of all("text, tspan", figure)) {
    // 0.01 は、拡大率を掛けたときの誤差の分である。
    if (fontSizeOf(text) < SMALLEST - 0.01) yield `「${text.textContent}」の字が小さい`;
  }
}

const segmenter = new Intl.Segmenter("ja", { granularity: "word" });

/** 途中で折れてはいけない語。表では英数字と片仮名の語だけで、見出しではすべての語である。 */
function unbreakableWords(text, isHeading) {
  const matches = text.matchAll(/[A-Za-z0-9]+|[ァ-ヴー]{2,}/g);
  // Intl.Segmenter の返す形にそろえる。
  const words = Array.from(matches, (match) => ({ segment: match[0], index: match.index }));
  if (!isHeading) return words;
  return [...words, ...[...segmenter.segment(text)].filter(({ isWordLike }) => isWordLike)];
}

/** 表か見出し `box` の中の、2 行にまたがる語。 */
function* findBrokenWords(box) {
  for (const node of textNodesOf(box)) {
    if (!node.parentElement.checkVisibility()) continue;
    for (const { segment, index } of unbreakableWords(node.data, !box.matches("table"))) {
      // 語の矩形は、行ごとに分かれる。幅のあるものの下端が 2 通り以上あれば、折れている。
      const pieces = [...rangeOf(node, index, segment.length).getClientRects()].filter(
        ({ width }) => width > 0,
      );
      const lines = new Set(pieces.map(({ bottom }) => Math.round(bottom)));
      if (lines.size > 1) yield `「${segment}」が途中で折れる`;
    }
  }
}

/** 折り返すコードが、横にはみ出さないこと。 */
function* inspectCode(pre) {
  if (overflows(pre)) yield "コードが枠からはみ出す";
}

/** 紙では、表は組み替えず、2 通りに描いた絵は 1 つだけを見せる。 */
function* inspectPrinted(block) {
  if (block.matches(".drawing")) {
    if (visible("svg", block).length !== 1) yield "絵が 1 つでない";
    return;
  }
  const isTable = all("table, tr, th, td", block).every((part) =>
    getComputedStyle(part).display.startsWith("table"),
  );
  if (!isTable || visible(".head", block).length > 0) yield "表の形でない";
}

/** ページの誤りの一覧。畳んだものは、開いたままになる。 */
export default function findLayoutProblems() {
  // 畳んだものも調べる。name の同じ details は、同時には開けない。
  for (const fold of all("main details:has(figure, table, .wraps)")) {
    fold.removeAttribute("name");
    fold.open = true;
  }

  // 画面でも紙でも、横にはみ出してはならない。ほかの検査は、どちらか一方だけで行う。
  const problems = inspectEach(FIGURES, inspectFit);
  if (scrollsSideways(document.documentElement)) problems.push("ページが横にスクロールする");
  if (isPrinting()) {
    return [...problems, ...inspectEach("main .table-wrapper, figure.drawing", inspectPrinted)];
  }
  return [
    ...problems,
    ...inspectEach(FIGURES, findSmallText),
    ...inspectEach("main :is(table, h1, h2, h3)", findBrokenWords),
    ...inspectEach("main .wraps", inspectCode),
    ...findTimelineProblems(),
    ...findChartProblems(),
  ];
}
