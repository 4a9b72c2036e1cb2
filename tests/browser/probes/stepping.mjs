// ページのすべての図を 1 手ずつ進め、今の手か操作の欄が画面から外れる図を挙げる。
const rectOf = (element) => element.getBoundingClientRect();
const isShown = (element) => rectOf(element).height > 0;

/** `element` が、上の帯と画面の下端の間にあり、図の枠にも切られていないか。 */
function isSeen(element) {
  const { top, bottom } = rectOf(element);
  const frame = rectOf(element.closest(".tl-forms") ?? element);
  const ceiling = Math.max(frame.top, rectOf(document.querySelector(".bar")).bottom);
  return top >= ceiling - 2 && bottom <= Math.min(frame.bottom, innerHeight) + 2;
}

/** 図 `figure` の、操作の欄と一緒には見えない手。 */
function hiddenSteps(figure) {
  const panel = figure.querySelector(".pl");
  const next = figure.querySelector(".pl-next");
  const hidden = [];
  figure.querySelector(".pl-open").click();
  panel.scrollIntoView({ block: "nearest", behavior: "instant" });
  for (let step = 1; next.ariaDisabled !== "true"; step += 1) {
    next.click();
    // 消された値を指す矢印は前の手まで伸びるので、文字だけを見る。
    const parts = [panel, ...figure.querySelectorAll(".tl-words > .pl-now text")];
    if (!parts.filter(isShown).every(isSeen)) hidden.push(step);
  }
  return hidden;
}

export default function stepping() {
  for (const fold of document.querySelectorAll("details:has(figure)")) fold.open = true;
  const faults = [];
  for (const figure of [...document.querySelectorAll("figure:has(.pl-open)")].filter(isShown)) {
    const sides = figure.matches(".demo") ? figure.querySelectorAll('[type="radio"]') : [null];
    for (const side of sides) {
      side?.click();
      const steps = hiddenSteps(figure);
      if (steps.length > 0) faults.push(`${figure.id} ${side?.value ?? ""}: ${steps}`);
    }
  }
  return faults;
}
