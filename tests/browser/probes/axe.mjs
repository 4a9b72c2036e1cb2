// axe の見つける、アクセシビリティの誤り。
import "./axe.min.js";
import { visible } from "./dom.mjs";

/** 文字の見え方を決めるもの。自分の色と大きさと、祖先の背景色と不透明度である。 */
function lookOf(element) {
  const { color, fontSize, fontWeight } = getComputedStyle(element);
  const look = [color, fontSize, fontWeight];
  for (let box = element; box; box = box.parentElement) {
    const { backgroundColor, opacity } = getComputedStyle(box);
    look.push(backgroundColor, opacity);
  }
  return look.join();
}

/** axe は、記号だけの文字や 1 字だけの文字では、コントラストの合否を決めない。 */
const hasWords = (element) =>
  [...element.childNodes].some(
    (node) => node instanceof Text && /[\p{L}\p{N}]{2}/u.test(node.data),
  );

/**
 * axe の時間の半分は、コントラストの検査である。
 * 見え方の同じ文字は結果も同じなので、2 つ目からは飛ばす。
 */
function markRepeatedLooks(within) {
  const seen = new Set();
  for (const element of visible(`:is(${within}) *`).filter(hasWords)) {
    const look = lookOf(element);
    element.toggleAttribute("data-repeated-look", seen.has(look));
    seen.add(look);
  }
}

export default async function findViolations({ within, everyText }) {
  if (!everyText) markRepeatedLooks(within);
  window.axe.configure({
    rules: [
      { id: "color-contrast", selector: ":not([data-repeated-look])" },
      // WCAG 2.2 の、押せる要素の大きさ。指定しないと検査されない。
      { id: "target-size", enabled: true },
    ],
  });
  const { violations } = await window.axe.run(within, { resultTypes: ["violations"] });
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 200)} ${failureSummary}`),
  );
}
