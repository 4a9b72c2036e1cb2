// つまみで動かす図。値をプレイグラウンド(engine.js)に渡し、返ってきた図と文に差し替える。
"use strict";
for (const figure of document.querySelectorAll("figure[data-slider]")) {
  const inputs = [...figure.querySelectorAll("input")];
  const outcome = figure.querySelector(".outcome");
  const note = figure.querySelector(".sl-note");
  /** 今の図を作った値。 */
  let drawnValues = inputs.map((input) => input.defaultValue);
  /** 最後に出した要求の番号。続けて動かされたら、最後の答えだけを見せる。 */
  let latestTurn = 0;

  /** 同じ文を書き直すと、もう一度読み上げられるので、違うときだけ書く。 */
  function say(element, text) {
    if (element.textContent !== text) element.textContent = text;
  }

  function showValues() {
    for (const input of inputs) {
      input.ariaValueText = input.value + input.dataset.unit;
      input.previousElementSibling.textContent = input.ariaValueText;
    }
  }

  function showSlide(slide) {
    figure.querySelector(".sheet").innerHTML = slide.svg;
    outcome.className = `outcome ${slide.class}`;
    say(outcome, slide.outcome);
    say(note, slide.note);
    const items = slide.words.map((textContent) =>
      Object.assign(document.createElement("li"), { textContent }),
    );
    figure.querySelector("details ul").replaceChildren(...items);
  }

  /** 図と値が食い違ったままにならないように、つまみを戻す。 */
  function showFailure(error) {
    for (const [index, input] of inputs.entries()) input.value = drawnValues[index];
    showValues();
    say(note, error.message);
  }

  async function update() {
    latestTurn += 1;
    const turn = latestTurn;
    const values = inputs.map((input) => input.value);
    showValues();

    const request = `slide ${figure.dataset.slider} ${values.join(" ")}`;
    const answer = await window.engine.ask(request).catch((error) => error);
    if (turn !== latestTurn) return;
    const hasFailed = answer instanceof Error;
    note.classList.toggle("sl-failed", hasFailed);
    if (hasFailed) {
      showFailure(answer);
      return;
    }
    drawnValues = values;
    showSlide(answer);
  }

  for (const input of inputs) {
    // 動かし始める前に読み込みが進むように、触れたときにも尋ねる。
    for (const type of ["focus", "pointerdown", "input"]) input.addEventListener(type, update);
  }
  // このスクリプトが届く前に、もう触れていることがある。
  const isTouched = (input) =>
    input === document.activeElement || input.value !== input.defaultValue;
  if (inputs.some(isTouched)) update();
}
