/* 予想。1 つを選び、答えを決めると、当たりと、すべての選択の理由が開く。決めた答えは、このマシンにだけ覚える。
   スクリプトがなければ、選択は開けば答えの見える details のままである。 */
"use strict";
{
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };

  /* 問いの名前から、決めた選択の言葉へ。ページの名前からは、そのページの問いの数へ。
     覚えられないブラウザでも、このページの間は働く。 */
  const KEY = "predictions";
  let said = {};
  try {
    said = JSON.parse(localStorage.getItem(KEY)) ?? {};
  } catch {
    /* 初めから始める。 */
  }
  const keep = (name, words) => {
    said[name] = words;
    try {
      localStorage.setItem(KEY, JSON.stringify(said));
    } catch {
      /* このページの間だけ覚える。 */
    }
    mark();
  };

  /* 目次の章の横に、決めた答えの数を添える。 */
  const chapters = [...document.querySelectorAll("#toc li > a")].filter((link) => !link.hash);
  const marks = chapters.map((link) => {
    const page = `predict-${decodeURI(link.pathname).split("/").pop().replace(".html", "")}`;
    const count = make("span", { className: "toc-predicted", hidden: true });
    link.after(count);
    return [page, count];
  });
  const mark = () => {
    for (const [page, count] of marks) {
      const decided = Object.keys(said).filter(
        (name) => name !== page && name.replace(/-\d+$/, "") === page && said[name],
      );
      count.hidden = !decided.length;
      count.textContent = decided.length ? `予想 ${decided.length}/${said[page]}` : "";
    }
  };

  const ask = (box) => {
    const choices = [...box.querySelectorAll("details")].map((details) => {
      const [summary, ...why] = details.children;
      const radio = make("input", { type: "radio", name: box.id, autocomplete: "off" });
      const words = make("span", {}, ...summary.childNodes);
      const note = make("b", { className: "predict-note" });
      const reason = make("div", { className: "predict-why" }, ...why);
      const row = make(
        "div",
        { className: "predict-choice" },
        make("label", {}, radio, words, note),
        reason,
      );
      details.replaceWith(row);
      return {
        row,
        radio,
        words: words.textContent,
        note,
        reason,
        isRight: "right" in details.dataset,
      };
    });
    const told = make("span", { role: "status" });
    const button = make("button", { type: "button" });
    box.append(make("p", { className: "predict-decide" }, button, told));
    box.role = "group";
    box.setAttribute("aria-label", box.querySelector("p").textContent);

    const decided = () => choices.find(({ words }) => words === said[box.id]);
    const show = () => {
      const chosen = decided();
      for (const choice of choices) {
        const notes = [choice.isRight && "当たり", choice === chosen && "あなたの答え"];
        choice.note.textContent = chosen ? notes.filter(Boolean).join("、") : "";
        choice.row.dataset.result = !chosen
          ? ""
          : choice.isRight
            ? "right"
            : choice === chosen
              ? "wrong"
              : "other";
        choice.reason.hidden = !chosen;
        choice.radio.disabled = Boolean(chosen) && choice !== chosen;
        choice.radio.checked = choice === chosen;
      }
      box.classList.toggle("predict-decided", Boolean(chosen));
      button.textContent = chosen ? "もう一度考える" : "答えを決める";
      told.dataset.result = chosen?.row.dataset.result ?? "";
      told.textContent = !chosen
        ? ""
        : chosen.isRight
          ? "予想のとおりだった。"
          : "予想とは違った。";
    };
    button.addEventListener("click", () => {
      const chosen = choices.find(({ radio }) => radio.checked);
      if (!chosen) {
        told.textContent = "1 つ選んでから決める。";
        return;
      }
      keep(box.id, decided() ? undefined : chosen.words);
      show();
    });
    show();
  };

  const boxes = [...document.querySelectorAll(".predict")];
  boxes.forEach(ask);
  const count = boxes.reduce((count, { id }) => {
    const page = id.replace(/-\d+$/, "");
    return { ...count, [page]: (count[page] ?? 0) + 1 };
  }, {});
  Object.assign(said, count);
  mark();
}
