// 概念図。座標を人が決めるので、文字の大きさ、はみ出し、重なり、コントラストを、
// 描かれたとおりに測る。
import {
  all,
  contrast,
  inspectEach,
  lettersOf,
  meets,
  overlaps,
  rectOf,
  sticksOut,
} from "./dom.mjs";

/** 文字の大きさの範囲。上限は本文の文字で、単位は px。 */
const SMALLEST = 12;
const LARGEST = 17;
/** WCAG 2.2 の AA。 */
const LEAST_CONTRAST = 4.5;
/** 線の太さと角の丸みの及ぶ、図形の縁からの距離。単位は px。 */
const EDGE = 4;

/** `box` が、`frame` の上下左右のどこかから、半画素より多く出ているか。 */
const isCut = (box, frame) =>
  sticksOut(box, frame) || box.top < frame.top - 0.5 || box.bottom > frame.bottom + 0.5;

/** 矩形の中の、すべての画素の中心。初めは `colour` で塗る。 */
function* pixelsOf({ left, right, top, bottom }, colour) {
  for (let x = left + 0.5; x < right; x += 1) {
    for (let y = top + 0.5; y < bottom; y += 1) yield { x, y, colour, isCovered: false };
  }
}

/** 四方に `by` px だけ広げた矩形。負なら縮める。 */
const grow = ({ left, right, top, bottom }, by) => ({
  left: left - by,
  right: right + by,
  top: top - by,
  bottom: bottom + by,
});
const contains = (box, { x, y }) => box.left < x && x < box.right && box.top < y && y < box.bottom;

/**
 * `pixels` に `shape` を塗る。`isAboveText` なら、塗った画素の文字は隠れる。
 * ブラウザに 1 画素ずつ尋ねるのは遅いので、縁から遠い画素は尋ねずに決める。
 */
function paint(pixels, shape, isAboveText) {
  const { fill, stroke } = getComputedStyle(shape);
  const toShape = shape.getScreenCTM().inverse();
  const outer = grow(rectOf(shape), EDGE);
  const inner = grow(rectOf(shape), -EDGE);
  const isRectangle = shape.matches("rect");
  for (const pixel of pixels.filter((pixel) => contains(outer, pixel))) {
    // 長方形の縁から遠い内側は、必ず塗りの中にあり、線の上にはない。
    const isDeep = isRectangle && contains(inner, pixel);
    const point = isDeep ? null : DOMPoint.fromPoint(pixel).matrixTransform(toShape);
    if (fill !== "none" && (isDeep || shape.isPointInFill(point))) {
      pixel.colour = fill;
      pixel.isCovered = isAboveText;
    }
    // 線は、文字の下に描かれていても、文字を横切る。
    if (stroke !== "none" && !isDeep && shape.isPointInStroke(point)) pixel.isCovered = true;
  }
}

/** 文字の下に見えている色と、文字を横切るか隠す図形があるか。図形は、描かれる順に塗り重ねる。 */
function lookBehind(box, shapes) {
  const pixels = [...pixelsOf(box, getComputedStyle(document.body).backgroundColor)];
  for (const shape of shapes.filter((shape) => meets(rectOf(shape), grow(box, EDGE)))) {
    // SVG は、文書の中で後ろにあるものを上に描く。
    const position = box.text.compareDocumentPosition(shape);
    const isAboveText = Boolean(position & Node.DOCUMENT_POSITION_FOLLOWING);
    paint(pixels, shape, isAboveText);
  }
  return {
    colours: new Set(pixels.map(({ colour }) => colour)),
    isCovered: pixels.some(({ isCovered }) => isCovered),
  };
}

/** 強制カラーでは、文字は読者の選んだ 2 色のどちらかでなければならない。 */
function ignoresForcedColours(fill) {
  const { color, backgroundColor } = getComputedStyle(document.body);
  // 色の書き方が違っても、同じ色ならコントラスト比は 1 になる。
  const isChosen = [color, backgroundColor].some((chosen) => contrast(chosen, fill) === 1);
  return matchMedia("(forced-colors: active)").matches && !isChosen;
}

/** 1 つの概念図の誤り。図形を調べてから、文字を 1 つずつ調べる。 */
function* inspectDiagram(svg) {
  const frame = rectOf(svg);
  const shapes = all("*", svg).filter((part) => part instanceof SVGGeometryElement);
  for (const shape of shapes) {
    if (isCut(rectOf(shape), frame)) yield `${shape.outerHTML} が切れる`;
  }

  const boxes = all("text", svg).map(lettersOf);
  yield* overlaps(boxes);
  for (const box of boxes) {
    const name = `「${box.text.textContent}」`;
    const { fill } = getComputedStyle(box.text);
    const { colours, isCovered } = lookBehind(box, shapes);
    // 0.01 は、拡大率を掛けたときの誤差の分である。
    if (box.size < SMALLEST - 0.01 || box.size > LARGEST) yield `${name}の文字が ${box.size} px`;
    if (isCut(box, frame)) yield `${name}が切れる`;
    if (isCovered) yield `${name}に図形が重なる`;
    if ([...colours].some((colour) => contrast(colour, fill) < LEAST_CONTRAST)) {
      yield `${name}のコントラストが足りない`;
    }
    if (ignoresForcedColours(fill)) yield `${name}が、読者の選んだ色でない`;
  }
}

export default () => inspectEach("main svg.dg", inspectDiagram);
