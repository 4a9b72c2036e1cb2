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
/**
 * 画面の幅から、図に使える幅を引く表。1280 px からは、本文の左右の余白も使う。
 * どちらの幅でも、目次は左に出ている。目次との重なりと図の向きは、この 2 つの幅でだけ調べる。
 */
const ROOM_BY_SCREEN = { 1024: 680, 1280: 976 };

/** 文字の矩形は行の高さを含むので、上の 20% と下の 15% を削って字面に近づける。 */
function inkOf(text) {
  const { left, right, top, height } = rectOf(text);
  return { text, left, right, top: top + height * 0.2, bottom: top + height * 0.85 };
}

/** 色や線の形だけに頼らないように、拒否、届かないもの、帯には、記号か言葉を添える。 */
function* findUnlabelled(svg) {
  const count = (selector) => all(selector, svg).length;
  // 拒否の線(.tl-barrier)には、1 本ごとに ⊘ か、数で始まるわけがつく。
  for (const step of all("[data-step]:has(> .tl-barrier)", svg)) {
    const signs = all("text.tl-ng", step).filter((text) => /^[⊘\d]/.test(text.textContent));
    if (signs.length < all(".tl-barrier", step).length) yield "拒否の記号が足りない";
  }
  if (count("text.tl-lost") !== count(".tl-arrow.tl-lost")) yield "届かないものの言葉が足りない";
  // 折った名前の 2 行目は、数えない。
  const names = count(".tl-band-name:not(.tl-down .tl-band-name + *)");
  if (names !== count(".tl-ground .tl-band")) yield "帯の名前が足りない";
}

/** 1 つの図の誤り。`forms` は、横の形と縦の形を包む要素である。 */
function* inspectTimeline(forms) {
  const [svg, ...others] = visible("svg.tl", forms);
  if (others.length > 0) yield "2 つの形が見える";
  // スクロールする欄に入っているのは、横の形だけである。
  const scroller = svg.closest(".tl-scroll");
  if (scroller && scrollsSideways(scroller)) yield "横にスクロールする";
  if (innerWidth in ROOM_BY_SCREEN && rectOf(svg).left < CONTENTS_WIDTH) yield "目次に重なる";

  const texts = all("text", svg);
  for (const text of texts) {
    if (sticksOut(rectOf(text), pageFrame())) yield `「${text.textContent}」が画面から出る`;
    // 0.01 は、拡大率を掛けたときの誤差の分である。
    if (fontSizeOf(text) < SMALLEST - 0.01) yield `「${text.textContent}」の字が小さい`;
  }
  yield* overlaps(texts.map(inkOf));
  yield* findUnlabelled(svg);
}

/** 向きはページの中でそろえる。いちばん広い図が縮めても収まらないときだけ、縦にする。 */
function* inspectDirection() {
  const isDown = visible(".tl-forms .tl-down").length > 0;
  if (isDown && visible(".tl-forms .tl-across").length > 0) yield "図の向きがそろっていない";
  if (!(innerWidth in ROOM_BY_SCREEN)) return;

  // --w は、横の形の幅である。
  const widths = visible(".tl-forms").map((forms) =>
    parseFloat(forms.style.getPropertyValue("--w")),
  );
  // いちばん広い図を、文字が下限の大きさになるまで縮めた幅。図がなければ 0 である。
  const needed = (Math.max(0, ...widths) * SMALLEST) / DRAWN_SIZE;
  // 第 I 部の向きは部の全体で決まるので、figures.test.mjs が調べる。
  if (document.querySelector('[data-part="第 I 部"]')) return;
  const isTooWide = needed > ROOM_BY_SCREEN[innerWidth];
  if (isDown !== isTooWide) yield `幅 ${needed} px の図に合わない向きである`;
}

export default () => [...inspectEach(".tl-forms", inspectTimeline), ...inspectDirection()];
