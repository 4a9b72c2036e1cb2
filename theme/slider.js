/* つまみで動かす図。値をプレイグラウンド(engine.js)に渡し、返ってきた図と文に差し替える。 */
"use strict";
for (const figure of document.querySelectorAll("figure[data-slider]")) {
  const inputs = [...figure.querySelectorAll("input")];
  const [sheet, outcome, note, words] = [".sheet", ".outcome", ".sl-note", "details ul"].map(
    (part) => figure.querySelector(part),
  );
  const values = () => inputs.map(({ value }) => value);
  /* 今の図を作った値。 */
  let drawn = inputs.map(({ defaultValue }) => defaultValue);
  let latest = 0;

  /* 同じ文を書き直すと、もう一度読み上げられる。 */
  const say = (element, text) => {
    if (element.textContent !== text) element.textContent = text;
  };

  const label = () =>
    inputs.forEach((input) => {
      input.previousElementSibling.textContent = input.ariaValueText =
        input.value + input.dataset.unit;
    });

  function show(slide) {
    sheet.innerHTML = slide.svg;
    outcome.className = `outcome ${slide.class}`;
    say(outcome, slide.outcome);
    say(note, slide.note);
    words.replaceChildren(
      ...slide.words.map((textContent) =>
        Object.assign(document.createElement("li"), { textContent }),
      ),
    );
  }

  /* 図と値が食い違ったままにならないように、つまみを戻す。 */
  function fail(sentence) {
    inputs.forEach((input, at) => {
      input.value = drawn[at];
    });
    label();
    say(note, sentence);
  }

  async function update() {
    const [turn, asked] = [++latest, values()];
    label();
    const slide = await window.engine
      .ask(`slide ${figure.dataset.slider} ${asked.join(" ")}`)
      .catch((error) => error);
    if (turn !== latest) return;
    note.classList.toggle("sl-failed", slide instanceof Error);
    if (slide instanceof Error) return fail(slide.message);
    drawn = asked;
    show(slide);
  }

  /* 動かし始める前に読み込みが進むように、触れたときにも尋ねる。 */
  for (const type of ["focus", "pointerdown", "input"])
    inputs.forEach((input) => input.addEventListener(type, update));
  /* このスクリプトが届く前に、もう触れていることがある。 */
  if (
    inputs.some((input) => input === document.activeElement || input.value !== input.defaultValue)
  )
    update();
}
