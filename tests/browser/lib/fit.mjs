// 図と表が、置かれた幅に収まっているか。

/** 読める、いちばん小さい字。画面の px。 */
export const SMALLEST = 10.5;

/** ページの中で動かす。畳んだものも開き、横に送らないと読めない図と表と、`smallest` px より小さい字を挙げる。 */
export const measure = ({ smallest }) => {
  for (const fold of document.querySelectorAll("main details:has(figure, table)")) fold.open = true;
  const shown = (element) => element.checkVisibility() && element.getClientRects().length > 0;
  const name = (element) =>
    element.closest("figure")?.id || element.textContent.trim().slice(0, 20);
  const scroller = (element) => {
    for (let box = element.parentElement; box && box.id !== "content"; box = box.parentElement) {
      if (/auto|scroll|hidden/.test(getComputedStyle(box).overflowX)) return box;
    }
    return document.documentElement;
  };
  const outside = (inner, outer) => inner.left < outer.left - 1 || inner.right > outer.right + 1;
  const found = [];
  for (const whole of document.querySelectorAll("main :is(table, figure svg)")) {
    if (!shown(whole)) continue;
    const box = scroller(whole);
    if (box.scrollWidth > box.clientWidth + 1)
      found.push(`${name(whole)}: 横に送らないと見えない(${box.scrollWidth} > ${box.clientWidth})`);
    const rect = whole.getBoundingClientRect();
    const window = { left: 0, right: document.documentElement.clientWidth };
    if (outside(rect, window)) found.push(`${name(whole)}: 窓から出る`);
    for (const part of whole.querySelectorAll("th, td, text, path")) {
      // 積んだ表の見出しの行は、読み上げのためにだけ残してある。
      const head = part.closest("thead");
      if (!shown(part) || (head && getComputedStyle(head).clipPath !== "none")) continue;
      if (outside(part.getBoundingClientRect(), rect))
        found.push(`${name(whole)}: 「${part.textContent.trim()}」が切れる`);
    }
    const scale = rect.width / (whole.viewBox?.baseVal.width ?? rect.width);
    for (const text of whole.querySelectorAll("text, tspan")) {
      const size = parseFloat(getComputedStyle(text).fontSize) * scale;
      if (size < smallest - 0.01)
        found.push(`${name(whole)}: 「${text.textContent}」の字が ${size.toFixed(1)} px`);
    }
  }
  return found;
};
