// 共通の測り方。このディレクトリのモジュールはページの中で動き、多くは、
// 見つけた誤りを文の一覧で返す。

export const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];
export const visible = (selector, parent) =>
  all(selector, parent).filter((element) => element.checkVisibility());
export const rectOf = (element) => element.getBoundingClientRect();

/** 誤りの文で `element` を指す名前。 */
export const nameOf = (element) =>
  element.closest("figure")?.id || element.textContent.trim().slice(0, 20);

/** スクロールバーを除いた、画面の左右の端。 */
export const pageFrame = () => ({ left: 0, right: document.documentElement.clientWidth });
export const scrollsSideways = (element) => element.scrollWidth > element.clientWidth;
/** 2 つの矩形が重なるか。辺が接するだけなら、重ならない。 */
export const meets = (a, b) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** `inner` が、`outer` の左右どちらかから `slack` px より多く出ているか。 */
export const sticksOut = (inner, outer, slack = 0.5) =>
  inner.left < outer.left - slack || inner.right > outer.right + slack;

/** SVG の文字の、画面での大きさ。単位は px。変換行列の `a` は、横の拡大率である。 */
export const fontSizeOf = (text) =>
  parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;

/** SVG の文字の矩形。ブラウザの返す矩形は行の高さを含むので、字の高さまで詰める。 */
export function lettersOf(text) {
  const size = fontSizeOf(text);
  const { left, right, top, bottom } = rectOf(text);
  const middle = (top + bottom) / 2;
  return { text, size, left, right, top: middle - size / 2, bottom: middle + size / 2 };
}

/** 文字の矩形 `boxes` のうち、重なる組。 */
export function* overlaps(boxes) {
  for (const [index, box] of boxes.entries()) {
    for (const other of boxes.slice(index + 1)) {
      if (meets(box, other)) {
        yield `「${box.text.textContent}」と「${other.text.textContent}」が重なる`;
      }
    }
  }
}

/** `selector` に合う見えている要素のそれぞれを `inspect` で調べ、誤りに要素の名前を添える。 */
export function inspectEach(selector, inspect) {
  return visible(selector).flatMap((element) =>
    Array.from(inspect(element), (problem) => `${nameOf(element)}: ${problem}`),
  );
}

/** `element` の中のすべてのテキストノード。文書の順に並ぶ。 */
export function textNodesOf(element) {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const nodes = [];
  while (walker.nextNode()) nodes.push(walker.currentNode);
  return nodes;
}

/** テキストノード `node` の、`start` から `length` 字の範囲。 */
export function rangeOf(node, start, length) {
  const range = new Range();
  range.setStart(node, start);
  range.setEnd(node, start + length);
  return range;
}

// color-mix() などの色も、一度塗って読み返せば RGB になる。
const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });

/**
 * WCAG 2.2 の相対輝度。式と係数は、規格のとおりである。
 * 前の色の上に塗るので、`colour` は不透明でなければならない。
 */
function luminance(colour) {
  canvas.fillStyle = colour;
  canvas.fillRect(0, 0, 1, 1);
  const [red, green, blue] = Array.from(canvas.getImageData(0, 0, 1, 1).data, (byte) => {
    const level = byte / 255;
    return level <= 0.04045 ? level / 12.92 : ((level + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** WCAG 2.2 のコントラスト比。 */
export function contrast(one, other) {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  // 明るい色を分子にした比を返す。
  return Math.max(ratio, 1 / ratio);
}
