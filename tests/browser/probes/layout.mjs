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

const isPrinting = () => matchMedia("print").matches;

/** `element` をスクロールさせる、いちばん近い祖先。 */
function scrollerOf(element) {
  for (let box = element.parentElement; box.id !== "content"; box = box.parentElement) {
    if (/auto|scroll|hidden/.test(getComputedStyle(box).overflowX)) return box;
  }
  return document.documentElement;
}

function* inspectFigure(figure) {
  const scroller = scrollerOf(figure);
  const frame = rectOf(figure);
  if (scroller.scrollWidth > scroller.clientWidth + 1) yield "横にスクロールしないと見えない";
  if (sticksOut(frame, pageFrame(), 1)) yield "画面から出る";

  // 縦に積んだ表の見出しの行は、読み上げのためにだけ残してある。
  const head = figure.querySelector("thead");
  const hiddenHead = head && getComputedStyle(head).clipPath !== "none" ? head : null;
  for (const part of visible("th, td, text, path", figure)) {
    // 隠した SVG のグループの中身は、checkVisibility では分からない。
    if (hiddenHead?.contains(part) || part.getClientRects().length === 0) continue;
    if (sticksOut(rectOf(part), frame, 1)) yield `「${part.textContent}」が切れる`;
  }

  if (isPrinting()) return;
  for (const text of all("text, tspan", figure)) {
    if (fontSizeOf(text) < SMALLEST - 0.01) yield `「${text.textContent}」の字が小さい`;
  }
}

const segmenter = new Intl.Segmenter("ja", { granularity: "word" });

/** 途中で折れてはいけない語。表では英数字と片仮名の語だけで、見出しではすべての語である。 */
function unbreakableWords(text, isHeading) {
  const matches = text.matchAll(/[A-Za-z0-9]+|[ァ-ヴー]{2,}/g);
  const words = Array.from(matches, (match) => ({ segment: match[0], index: match.index }));
  if (!isHeading) return words;
  return [...words, ...[...segmenter.segment(text)].filter(({ isWordLike }) => isWordLike)];
}

function* findBrokenWords(box) {
  for (const node of textNodesOf(box)) {
    if (!node.parentElement.checkVisibility()) continue;
    for (const { segment, index } of unbreakableWords(node.data, !box.matches("table"))) {
      const pieces = [...rangeOf(node, index, segment.length).getClientRects()].filter(
        ({ width }) => width > 0,
      );
      const lines = new Set(pieces.map(({ bottom }) => Math.round(bottom)));
      if (lines.size > 1) yield `「${segment}」が途中で折れる`;
    }
  }
}

function* inspectCode(pre) {
  if (pre.scrollWidth > pre.clientWidth + 1) yield "コードが枠からはみ出す";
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

export default function findLayoutProblems() {
  // 畳んだものも調べる。name の同じ details は、同時には開けない。
  for (const fold of all("main details:has(figure, table, .wraps)")) {
    fold.removeAttribute("name");
    fold.open = true;
  }
  const problems = inspectEach("main :is(table, figure svg)", inspectFigure);
  if (scrollsSideways(document.documentElement)) problems.push("ページが横にスクロールする");
  if (isPrinting()) {
    return [...problems, ...inspectEach("main .table-wrapper, figure.drawing", inspectPrinted)];
  }
  return [
    ...problems,
    ...inspectEach("main :is(table, h1, h2, h3)", findBrokenWords),
    ...inspectEach("main .wraps", inspectCode),
    ...findTimelineProblems(),
    ...findChartProblems(),
  ];
}
