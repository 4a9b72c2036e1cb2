// 図を 1 手ずつ進めても、紙面は上下に動かず、カーソルは図の枠の中に見えている。
import { all, inspectEach, rectOf, sticksOut, visible } from "./dom.mjs";

function* playThrough(figure) {
  const slider = figure.querySelector('[type="range"]');
  const layout = () => `高さ ${rectOf(figure).height}、位置 ${scrollY}`;
  const before = layout();
  for (let step = 0; step <= Number(slider.max); step += 1) {
    slider.value = step;
    slider.dispatchEvent(new Event("input"));
    if (layout() !== before) yield `手 ${step} で、${before} から ${layout()} に動いた`;

    const [svg] = visible("svg.tl", figure);
    const frame = rectOf(svg.closest(".tl-scroll") ?? svg);
    const cursor = rectOf(svg.querySelector(".pl-line"));
    if (sticksOut(cursor, frame, 1) || cursor.bottom > frame.bottom + 1) {
      yield `手 ${step} のカーソルが見えない`;
    }
  }
}

function* inspectPlayer(figure) {
  figure.querySelector(".pl-open")?.click();
  figure.scrollIntoView();
  yield* playThrough(figure);
  for (const side of all('[type="radio"]:not(:checked)', figure)) {
    side.click();
    yield* playThrough(figure);
  }
  if (document.documentElement.scrollWidth > innerWidth) yield "ページが横にはみ出す";
}

export default () => inspectEach("figure:has(> .frames)", inspectPlayer);
