// 折れ線のグラフ。どの線にも名前があり、見るべき点を示し、ラベルは何とも重ならない。
import { all, inspectEach, meets, sticksOut } from "./dom.mjs";

/** 線をたどる間隔。単位は、グラフの座標である。 */
const STRIDE = 3;

/** グラフの座標での、文字の矩形。行の高さを含むので、上下を削る。 */
function boxOf(text) {
  const { x, y, width, height } = text.getBBox();
  return new DOMRect(x, y + 2, width, height - 4);
}

/** 線の上に並べた、大きさのない矩形。 */
function dotsOf(line) {
  return Array.from({ length: line.getTotalLength() / STRIDE }, (_, index) =>
    DOMRect.fromRect(line.getPointAtLength(index * STRIDE)),
  );
}

function* inspectChart(svg) {
  const count = (selector) => all(selector, svg).length;
  // .gr-0 は害の起きた点の × で、.gr-note は点の説明である。線とその名前には数えない。
  if (count(".gr-line:not(.gr-0)") !== count(".gr-label:not(.gr-note)")) yield "名前のない線がある";
  if (count(".gr-note") === 0) yield "示す点がない";

  const frame = { left: 0, right: svg.viewBox.baseVal.width };
  const dots = all(".gr-line, .gr-leader", svg).flatMap(dotsOf);
  const texts = all("text", svg);
  for (const label of texts.filter((text) => text.closest(".gr-label"))) {
    const box = boxOf(label);
    const others = texts.filter((text) => text !== label).map(boxOf);
    if (sticksOut(box, frame, 0)) yield `「${label.textContent}」が切れる`;
    if ([...dots, ...others].some((other) => meets(box, other))) {
      yield `「${label.textContent}」が、線か文字に重なる`;
    }
  }
}

export default () => inspectEach("svg.gr:has(.gr-line)", inspectChart);
