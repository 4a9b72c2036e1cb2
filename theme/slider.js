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

  /** つまみの今の値を、読み上げと、つまみの直前にある値の欄に書く。 */
  function showValues() {
    for (const input of inputs) {
      input.ariaValueText = input.value + input.dataset.unit;
      input.previousElementSibling.textContent = input.ariaValueText;
    }
  }

  /** Rust の答え `slide` で、図、結末、補足、図を言葉で読む欄を差し替える。 */
  function showSlide(slide) {
    figure.querySelector(".sheet").innerHTML = slide.svg;
    outcome.className = `outcome ${slide.class}`;
    say(outcome, slide.outcome);
    note.classList.remove("sl-failed");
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
    note.classList.add("sl-failed");
    say(note, error.message);
  }

  /** つまみの今の値で、図を描き直す。 */
  async function update() {
    latestTurn += 1;
    const turn = latestTurn;
    const values = inputs.map((input) => input.value);
    showValues();

    const request = `slide ${figure.dataset.slider} ${values.join(" ")}`;
    // 古い要求は成功でも失敗でも捨てるので、失敗もいったん値として受け取る。
    const answer = await window.engine.ask(request).catch((error) => error);
    if (turn !== latestTurn) return;
    if (answer instanceof Error) {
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
