// 最後の行に、1 字か 2 字だけが残った段落。
import { inspectEach, rangeOf, rectOf, textNodesOf } from "./dom.mjs";

/** 終わりの 3 字が、同じ行にあるかを見る。 */
function* inspectParagraph(paragraph) {
  const letters = textNodesOf(paragraph).flatMap((node) =>
    Array.from(node.data.matchAll(/\S/g), ({ index }) => ({ node, index })),
  );
  if (letters.length <= 3) return;
  const [first, , last] = letters
    .slice(-3)
    .map(({ node, index }) => rectOf(rangeOf(node, index, 1)));
  // 行の矩形は少し重なることがあるので、2 px の余裕をみる。
  if (last.top > first.bottom - 2) yield "最後の行が短すぎる";
}

export default () => inspectEach("main :is(p, li):not(.pl *, :has(p, ul, ol))", inspectParagraph);
