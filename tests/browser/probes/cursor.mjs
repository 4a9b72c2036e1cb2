// デモのカーソル。横の図では今の手の印の上に、縦の図では今の手と次の手の間にあり、
// まだ起きていない手だけが薄い。
import { all, rectOf, visible } from "./dom.mjs";

/** 離れているとみなす距離。単位は px。 */
const GAP = 5;

const stepOf = (part) => Number(part.closest("[data-step]").dataset.step);

function* inspectStep(svg, step) {
  const isAcross = svg.matches(".tl-across");
  const positionOf = (element) => {
    const { x, y, width, height } = rectOf(element);
    return isAcross ? x + width / 2 : y + height / 2;
  };
  const cursor = positionOf(svg.querySelector(".pl-line"));
  const isPlaced = (mark) => {
    const ahead = positionOf(mark) - cursor;
    if (stepOf(mark) > step) return ahead > GAP;
    if (stepOf(mark) === step && isAcross) return Math.abs(ahead) < 1;
    return ahead < -GAP;
  };

  const marks = all("[data-step] .tl-act", svg);
  if (marks.length === 0) yield "手の印がない";
  if (!marks.every(isPlaced)) yield `手 ${step}: カーソルの位置が違う`;
  const isLater = (part) => stepOf(part) > step;
  const isDimmedRightly = (part) => part.matches(".pl-later") === isLater(part);
  if (!all("[data-step]", svg).every(isDimmedRightly)) yield `手 ${step}: 薄くする手が違う`;
}

export default function findCursorProblems(selector) {
  const demo = document.querySelector(selector);
  const slider = demo.querySelector('[type="range"]');
  const [svg] = visible("svg.tl", demo);
  const problems = [];
  for (let step = 0; step <= Number(slider.max); step += 1) {
    slider.value = step;
    slider.dispatchEvent(new Event("input"));
    // 動きを減らす設定では、カーソルはすぐに着くので、待たずに測れる。
    problems.push(...inspectStep(svg, step));
  }
  return problems;
}
