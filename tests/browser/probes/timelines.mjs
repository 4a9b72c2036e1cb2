// 時系列の図。横と縦の 2 つの形のうち 1 つだけが見え、横にスクロールしなくても、帯も判定も読める。
import {
  all,
  fontSizeOf,
  inspectEach,
  overlaps,
  pageFrame,
  rectOf,
  scrollsSideways,
  sticksOut,
  visible,
} from "./dom.mjs";

/** 図の文字は 12 px で描き、11 px までは縮めてよい。 */
const DRAWN_SIZE = 12;
const SMALLEST = 11;
/** 広い画面で、目次の占める幅。単位は px。 */
const CONTENTS_WIDTH = 256;
/** 画面の幅から、図に使える幅を引く表。1280 px からは、本文の左右の余白も使う。 */
const ROOM = { 1024: 680, 1280: 976 };

/** 文字の矩形は行の高さを含むので、上下を削って字面に近づける。 */
function inkOf(text) {
  const { left, right, top, height } = rectOf(text);
  return { text, left, right, top: top + height * 0.2, bottom: top + height * 0.85 };
}

/** 色や線の形だけに頼らないように、拒否、届かないもの、帯には、記号か言葉を添える。 */
function* findUnlabelled(svg) {
  const count = (selector) => all(selector, svg).length;
  const signs = all("text", svg).filter((text) => text.textContent.startsWith("⊘"));
  if (signs.length !== count(".tl-barrier")) yield "拒否の記号が足りない";
  if (count("text.tl-lost") !== count(".tl-arrow.tl-lost")) yield "届かないものの言葉が足りない";
  // 折った名前の 2 行目は、数えない。
  const names = count(".tl-band-name:not(.tl-down .tl-band-name + *)");
  if (names !== count(".tl-ground .tl-band")) yield "帯の名前が足りない";
}

function* inspectTimeline(forms) {
  const [svg, ...others] = visible("svg.tl", forms);
  if (others.length > 0) yield "2 つの形が見える";
  const scroller = svg.closest(".tl-scroll");
  if (scroller && scrollsSideways(scroller)) yield "横にスクロールする";
  if (innerWidth in ROOM && rectOf(svg).left < CONTENTS_WIDTH) yield "目次に重なる";

  // 表紙のデモは、図をスクロールしてレーンの名前をその上にかぶせる。名前を元の位置に戻して測る。
  svg.querySelector(".tl-names").style.transform = "";
  const texts = all("text", svg);
  for (const text of texts) {
    if (sticksOut(rectOf(text), pageFrame())) yield `「${text.textContent}」が画面から出る`;
    if (fontSizeOf(text) < SMALLEST - 0.01) yield `「${text.textContent}」の字が小さい`;
  }
  yield* overlaps(texts.map(inkOf));
  yield* findUnlabelled(svg);
}

/** 向きはページの中でそろえる。いちばん広い図が縮めても収まらないときだけ、縦にする。 */
function* inspectDirection() {
  const isDown = visible(".tl-forms .tl-down").length > 0;
  if (isDown && visible(".tl-forms .tl-across").length > 0) yield "図の向きがそろっていない";
  // --w は、横の形の幅である。
  const widths = visible(".tl-forms").map((forms) =>
    parseFloat(forms.style.getPropertyValue("--w")),
  );
  const needed = (Math.max(0, ...widths) * SMALLEST) / DRAWN_SIZE;
  if (!(innerWidth in ROOM)) return;
  const isTooWide = needed > ROOM[innerWidth];
  if (isDown !== isTooWide) yield `幅 ${needed} px の図に合わない向きである`;
}

export default () => [...inspectEach(".tl-forms", inspectTimeline), ...inspectDirection()];
