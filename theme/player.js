/* 図を 1 手ずつ見せる。ロックの規則はここにない。見せる値と文は、ビルドのときに Rust で実行した筋書き
   から埋め込まれたもので、ここでは data-slot の名前でコピーするだけである。 */
"use strict";
{
  /* 印刷用のページには本のすべての図がある。id を作らないので、図が増えても重ならない。 */
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };

  /* 再生で 1 手を見せておく時間。手の説明を読める長さにする。単位はミリ秒。 */
  const BEAT = 1800;

  /* 1 つの図の、横の形か縦の形。ビルドのときに付けた番号だけを見て、座標は読まない。まだ起きていない手の組を
     薄くし、カーソルを、手ごとに決められたところへ動かす。 */
  const form = (svg) => {
    const stops = svg.dataset.stops.split(" ").map(Number);
    const parts = [...svg.querySelectorAll("[data-step]")];
    const isCropped = svg.matches(".demo .tl-down");
    const box = svg.closest(".tl-forms");
    const names = svg.querySelector(".tl-names");
    if (isCropped)
      names.insertAdjacentHTML("afterbegin", '<rect class="tl-aside" width="100%" height="24"/>');
    return (step) => {
      svg.classList.toggle("pl-on", step !== null);
      if (step === null) return;
      svg.classList.toggle("pl-end", step === stops.length - 1);
      svg.style.setProperty("--at", `${stops[step]}px`);
      for (const part of parts) {
        const at = Number(part.dataset.step);
        part.classList.toggle("pl-later", at > step);
        part.classList.toggle("pl-now", at === step && step > 0);
      }
      /* 狭い画面のデモでは、縦の図は今の手のまわりだけになる。列の名前は上に残す。 */
      if (isCropped && svg.checkVisibility()) {
        const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
        box.scrollTop = stops[step] * scale - box.clientHeight + 2;
        names.style.transform = `translateY(${box.scrollTop / scale}px)`;
      }
    };
  };

  /* 動かせる図。id で引く。 */
  const players = new Map();

  /* 表紙の図は、画面に入ったら一度だけ再生する。読者が触るまでは、手の説明を読み上げに割り込ませない。 */
  const playOnce = (figure, play) => {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    const [told, threshold] = [figure.querySelector(".pl-told"), 0.5];
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.at(-1).intersectionRatio < threshold) return;
        observer.disconnect();
        told.ariaLive = "off";
        play();
      },
      { threshold },
    );
    observer.observe(figure);
    for (const type of ["focusin", "click"]) {
      figure.addEventListener(type, () => {
        observer.disconnect();
        told.ariaLive = "polite";
      });
    }
  };

  const player = (script) => {
    const figure = script.closest("figure");
    const [live, tools] = [".pl", ".tl-tools"].map((part) => figure.querySelector(part));
    const sides = JSON.parse(script.textContent);
    const cursors = [...figure.querySelectorAll("svg.tl")].map(form);
    const owned = [...live.querySelectorAll("[data-side]")];
    const slots = [...live.querySelectorAll("[data-slot], [data-fact]")];
    const radios = [...live.querySelectorAll('[type="radio"]')];
    const last = sides[0].frames.length - 1;
    const parts = Number(figure.dataset.parts);
    const clamp = (to) => Math.min(Math.max(to, 0), last);
    /* 2 つの筋書きのあとの番号は、両方を並べることを表す。 */
    let [step, side, isOpen, timer] = [0, 0, false, null];
    /* ふつうの図の時刻と文は、「図を言葉で読む」にある。 */
    tools?.querySelectorAll("li").forEach(({ firstChild, lastChild }, index) => {
      Object.assign(sides[0].frames[index + 1], {
        time: firstChild.textContent,
        words: lastChild.textContent.trim(),
      });
    });
    for (const { frames, lesson } of sides) Object.assign(frames[last], { lesson });
    figure
      .querySelectorAll(`svg [data-step="${parts}"]`)
      .forEach((part) => part.classList.add("pl-split"));

    const isOnCover = figure.matches(".at-cover figure");

    /* 再生は、最後の手か、ほかの操作で止まる。 */
    const pause = () => {
      clearTimeout(timer);
      [timer, toggle.textContent] = [null, "再生"];
    };
    const play = (from) => {
      go(from);
      if (step < last)
        [timer, toggle.textContent] = [setTimeout(() => play(step + 1), BEAT), "止める"];
    };
    const go = (to, on = side) => {
      pause();
      [step, side] = [clamp(to), on];
      show();
      const key = radios[side] ? `:${radios[side].value}` : "";
      if (!isOnCover) place(`${figure.id}:${step}${key}`);
    };
    /* 履歴は増やさない。続けざまに書き換えると拒否するブラウザがあるが、見るのに差し支えはない。 */
    const place = (fragment) => {
      const url = `${location.href.split("#")[0]}#${fragment}`;
      try {
        history.replaceState("placed", "", url);
      } catch {
        return;
      }
    };
    const button = (textContent, to) => {
      const element = make("button", { type: "button", textContent });
      /* disabled にすると焦点が失われ、キーボードで続けられない。 */
      const isEnd = () => clamp(to()) === step;
      element.addEventListener("click", () => {
        if (!isEnd()) go(to());
      });
      return { element, update: () => element.setAttribute("aria-disabled", isEnd()) };
    };
    const buttons = [
      button("最初へ", () => 0),
      button("◀\uFE0E", () => step - 1),
      button("1手すすめる", () => step + 1),
      button("最後へ", () => last),
    ];
    const [, back, next] = buttons.map(({ element }) => element);
    back.setAttribute("aria-label", "1手もどす");
    next.className = "pl-next";
    const toggle = make("button", { type: "button", className: "pl-play", textContent: "再生" });
    toggle.addEventListener("click", () => (timer ? pause() : play(step < last ? step + 1 : 0)));
    const slider = make("input", {
      type: "range",
      min: 0,
      max: last,
      step: 1,
      autocomplete: "off",
    });
    slider.addEventListener("input", () => go(Number(slider.value)));
    const count = make("span", { className: "pl-count" });
    const close = make("button", {
      type: "button",
      className: "pl-close",
      textContent: "全体を見る",
    });
    const open = make("button", {
      type: "button",
      className: "pl-open",
      textContent: "1 手ずつ見る",
    });
    const start = make("button", {
      type: "button",
      className: "pl-start",
      textContent: "再生する",
    });
    const row = make(
      "div",
      { className: "pl-row" },
      make("div", { className: "pl-buttons" }, ...buttons.map(({ element }) => element), toggle),
      make(
        "label",
        { className: "pl-slider" },
        make("span", { className: "visually-hidden", textContent: "手" }),
        slider,
      ),
      count,
      ...(tools ? [close] : []),
    );
    live.querySelector(".pl-told").before(row);

    /* 手 `at` で slot に見せる言葉。並べた 2 つで違えば、どちらのものかを添える。 */
    const read = ({ dataset: { slot, fact, empty = "" } }, from, at) => {
      const texts = from.map(({ frames }) =>
        String((fact ? frames[at].facts[fact] : frames[at][slot]) ?? ""),
      );
      if (texts.every((text) => text === texts[0])) return texts[0] || empty;
      return texts.map((text, index) => `${from[index].name} ${text}`).join("、");
    };
    const show = () => {
      const both = side === sides.length;
      for (const part of owned) part.hidden = !both && Number(part.dataset.side) !== side;
      for (const slot of slots) {
        const own = sides[slot.closest("[data-side]")?.dataset.side ?? side];
        const from = own ? [own] : sides;
        const text = read(slot, from, step);
        slot.textContent = text;
        slot.classList.toggle("pl-changed", step > 0 && text !== read(slot, from, step - 1));
        if (slot.dataset.slot === "effect") slot.dataset.impact = own.frames[step].impact ?? "";
      }
      /* 同じことは、一度だけ言う。 */
      const apart = sides.some(({ frames }) => frames[step].words !== sides[0].frames[step].words);
      figure.classList.toggle("pl-midway", step < last);
      figure.classList.toggle("pl-both", both);
      figure.classList.toggle("pl-apart", both && apart);
      figure.classList.toggle("pl-parting", both && step === parts);
      buttons.forEach(({ update }) => update());
      slider.value = step;
      count.textContent = `手 ${step} / ${last}`;
      slider.setAttribute(
        "aria-valuetext",
        `${count.textContent}、${live.querySelector(".t").textContent}`,
      );
      radios.forEach((radio, index) => {
        radio.checked = index === side;
      });
      cursors.forEach((cursor) => cursor(step));
    };
    const enter = () => {
      [isOpen, live.hidden, open.hidden, start.hidden] = [true, false, true, true];
      figure.classList.add("pl-live");
      /* 図の地をクリックした焦点が本文に移ると、←/→ でページがめくられてしまう。 */
      figure.tabIndex = -1;
      show();
    };
    radios.forEach((radio, index) =>
      radio.addEventListener("change", () => {
        /* 表紙には 1 手ずつ進めるボタンがないので、切り替えても再生を続ける。 */
        const goesOn = isOnCover && timer;
        go(step, index);
        if (goesOn) play(step);
      }),
    );
    open.addEventListener("click", () => {
      enter();
      go(0);
      next.focus();
    });
    start.addEventListener("click", () => {
      enter();
      play(1);
      toggle.focus();
    });
    close.addEventListener("click", () => {
      pause();
      [isOpen, live.hidden, open.hidden, start.hidden] = [false, true, false, false];
      figure.classList.remove("pl-midway");
      figure.removeAttribute("tabindex");
      cursors.forEach((cursor) => cursor(null));
      place(figure.id);
      open.focus();
    });

    /* 切り替えの上では、矢印は切り替えを選ぶ。 */
    figure.addEventListener("keydown", (event) => {
      if (!isOpen || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
      if (event.key === " " && [figure, slider].includes(event.target)) {
        event.preventDefault();
        toggle.click();
      }
      const to = { ArrowLeft: step - 1, ArrowRight: step + 1, Home: 0, End: last }[event.key];
      if (to === undefined || radios.includes(event.target)) return;
      event.stopPropagation();
      if (event.target === slider) return;
      event.preventDefault();
      if (clamp(to) !== step) go(to);
    });

    players.set(figure.id, (to, key) => {
      if (!isOpen) enter();
      go(
        to,
        Math.max(
          radios.findIndex((radio) => radio.value === key),
          0,
        ),
      );
      return figure;
    });
    if (tools) tools.prepend(start, open);
    else enter();

    if (!isOnCover) return;
    go(last);
    const isAddressed = location.hash.startsWith(`#${figure.id}:`);
    if (!isAddressed) playOnce(figure, () => play(1));
  };
  document.querySelectorAll("script.frames").forEach(player);

  /* `#図の id:手:切り替え` の指す図を、その手へ動かす。 */
  const move = (fragment) => {
    const [id, to, key] = fragment.slice(1).split(/:|%3A/i);
    /* 折り畳みの中にある図は、畳まれたままでは測れないので、先に開く。 */
    document
      .getElementById(id)
      ?.closest("details:has(> figure.timeline)")
      ?.setAttribute("open", "");
    return /^\d+$/.test(to) && players.get(id)?.(Number(to), key);
  };
  const arrive = (figure) => {
    figure.focus({ preventScroll: true });
    figure.scrollIntoView({ behavior: "instant" });
  };
  /* 戻ったときと読み直したときは、読んでいたところをブラウザが覚えている。 */
  const follow = (state) => {
    const figure = move(location.hash);
    if (figure && !state) arrive(figure);
  };
  follow(history.state);
  addEventListener("popstate", ({ state }) => follow(state));

  /* 図の、手 `step` のところが見えているか。縦の図は長いので、その手の行だけを見る。 */
  const isSeen = (figure, step) => {
    const svg = [...figure.querySelectorAll("svg.tl")].find((one) => one.checkVisibility());
    const row = svg.matches(".tl-down") && svg.querySelector(`.tl-words > [data-step="${step}"]`);
    const { top, bottom } = (row || svg).getBoundingClientRect();
    return top >= document.querySelector(".bar").offsetHeight && bottom <= innerHeight;
  };
  /* 文の中の値は、図をその手へ動かす。図が見えていれば、読んでいる行は動かさない。見えていなければ図へ移り、「戻る」で
     読んでいた行へ帰れる。 */
  for (const link of document.querySelectorAll("a[data-at]")) {
    const [figure, step] = [document.querySelector(link.hash), parseInt(link.dataset.at)];
    link.hash += `:${link.dataset.at}`;
    link.title = `${figure.getAttribute("aria-label")} の手 ${step}`;
    link.addEventListener("click", (event) => {
      if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      const { top } = link.getBoundingClientRect();
      if (!isSeen(figure, step)) history.pushState("placed", "", link.hash);
      move(link.hash);
      scrollBy({ top: link.getBoundingClientRect().top - top, behavior: "instant" });
      if (!isSeen(figure, step)) arrive(figure);
    });
  }
}
