// つまみで動かす図。つまみの両端と中ほどのどの組でも、言葉は切れず、重ならず、小さすぎない。
import { all, lettersOf, overlaps, rectOf, sticksOut } from "./dom.mjs";

/** 文字の大きさの下限。単位は px。 */
const SMALLEST = 12;

/** つまみの、試す値。 */
function stopsOf(input) {
  const [min, max, step] = [input.min, input.max, input.step].map(Number);
  const middle = min + Math.round((max - min) / step / 2) * step;
  return [min, min + step, middle, max];
}

function* inspectPicture(svg) {
  const boxes = all("text", svg).map(lettersOf);
  yield* overlaps(boxes);
  for (const box of boxes) {
    if (box.size < SMALLEST - 0.01) yield `「${box.text.textContent}」の字が小さい`;
    if (sticksOut(box, rectOf(svg), 0)) yield `「${box.text.textContent}」が切れる`;
  }
}

export default async function findSliderProblems() {
  const figure = document.querySelector("figure.slider");
  const sheet = figure.querySelector(".sheet");
  const [firsts, seconds] = all("input", figure).map(stopsOf);
  const problems = [];
  for (const values of firsts.flatMap((first) => seconds.map((second) => `${first} ${second}`))) {
    const { svg } = await window.engine.ask(`slide ${figure.dataset.slider} ${values}`);
    sheet.innerHTML = svg;
    for (const problem of inspectPicture(sheet.firstChild)) problems.push(`${values}: ${problem}`);
  }
  return problems;
}
