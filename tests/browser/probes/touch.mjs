// 指で押すものの高さ。
import { inspectEach, rectOf } from "./dom.mjs";

/** Apple の指針と、WCAG 2.2 の AAA が求める大きさ。単位は px。 */
const SMALLEST = 44;
const TARGETS = `button, select, summary, .bar .print, #toc a, .turn a, .fig-no,
  .pl [type="range"], .pl-switch label, .predict label`;

function* inspectTarget(target) {
  const height = Math.round(rectOf(target).height);
  if (height < SMALLEST) yield `「${target.textContent}」が ${height} px`;
}

export default () => inspectEach(TARGETS, inspectTarget);
