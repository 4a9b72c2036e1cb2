/* プレイグラウンドの課題を遊ぶ。ロックの規則はここにない。局面はアドレスがすべてで、図、選べる手、判定は
   Rust(engine.js)に尋ね、ここでは並べるだけである。課題のあるページだけが読む。 */
"use strict";
{
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children.filter(Boolean));
    return element;
  };
  const part = (tag, name, ...children) => make(tag, { className: `level-${name}` }, ...children);
  /* disabled にするとフォーカスが失われるので、押せないことは aria-disabled で示す。 */
  const button = (name, words, act) =>
    make(
      "button",
      {
        type: "button",
        className: `level-${name}`,
        onclick() {
          if (this.ariaDisabled !== "true") act();
        },
      },
      words,
    );

  const PREFIX = "#play=";
  const SHEET = new URL('{{ resource "target/theme/play.css" }}', document.currentScript.src);
  const narrow = matchMedia("(max-width: 40rem)");

  const reveal = (element, block = "nearest") =>
    element.scrollIntoView({ block, behavior: "instant" });

  let sheet;
  const loadSheet = () =>
    (sheet ??= new Promise((onload, reject) => {
      const onerror = () => {
        sheet = undefined;
        reject(new Error("プレイグラウンドを読み込めなかった。接続を確かめて、もう一度試す。"));
      };
      document.head.append(make("link", { rel: "stylesheet", href: SHEET, onload, onerror }));
    }));

  /* ── クリアの記録。別のタブの更新を上書きしないように、課題ごとにキーを分ける ── */

  const MARKS = new Map([
    [null, ["–", "まだ"]],
    ["cleared", ["○", "クリア"]],
    ["par", ["◎", "最短でクリア"]],
  ]);
  /* 保存できなかった記録も、このページの間は見せる。 */
  const unsaved = new Map();
  const recordOf = (id) => {
    try {
      return unsaved.get(id) ?? localStorage.getItem(`level:${id}`);
    } catch {
      return undefined;
    }
  };
  const isCleared = (id) => Boolean(recordOf(id)) && MARKS.has(recordOf(id));
  /* 保存できたかを返す。 */
  const record = (id, mark) => {
    const best = recordOf(id) === "par" ? "par" : mark;
    try {
      localStorage.setItem(`level:${id}`, best);
      unsaved.delete(id);
    } catch {
      unsaved.set(id, best);
    }
    showProgress();
    return !unsaved.has(id);
  };
  const markOf = (id) => {
    const [sign, word] = MARKS.get(recordOf(id)) ?? MARKS.get(null);
    return make(
      "span",
      { className: `level-mark${isCleared(id) ? " cleared" : ""}` },
      make("span", { ariaHidden: "true" }, `${sign} `),
      word,
    );
  };
  function showProgress() {
    for (const old of document.querySelectorAll(".level-mark, .levels-count")) old.remove();
    for (const box of document.querySelectorAll(".level")) {
      if (isCleared(box.dataset.level))
        box.querySelector(".level-head").append(markOf(box.dataset.level));
    }
    for (const list of document.querySelectorAll(".levels")) {
      const rows = [...list.querySelectorAll("li")];
      for (const row of rows) row.append(markOf(row.dataset.level));
      const ids = rows.map(({ dataset }) => dataset.level);
      const trouble =
        ids.some((id) => !MARKS.has(recordOf(id))) &&
        "ブラウザに保存した記録を読めない課題は、「まだ」と表示している。";
      list.prepend(
        make(
          "p",
          { className: "levels-count" },
          `${ids.length} 題のうち ${ids.filter(isCleared).length} 題をクリアした。`,
          trouble,
        ),
      );
    }
  }

  /* ── 図 ── */

  /* 局面を渡すと、図を描き直し、最新の手までスクロールする。レーンの名前は端に残す。 */
  function figure() {
    const element = make("div", {
      className: "level-figure",
      tabIndex: 0,
      role: "group",
      ariaLabel: "ここまでの図",
    });
    const stick = () => {
      const svg = element.firstChild;
      const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
      svg.querySelector(".tl-names").style.translate =
        `${element.scrollLeft / scale}px ${element.scrollTop / scale}px`;
      element.classList.toggle("scrolled", element.scrollLeft + element.scrollTop > 0);
    };
    const toLatest = () => element.scrollTo(element.scrollWidth, element.scrollHeight);
    element.onscroll = stick;
    /* 狭い画面では、下の文が長くなると図の枠が縮む。 */
    new ResizeObserver(toLatest).observe(element);
    const draw = ({ across, down, played }) => {
      /* Rust が描いた SVG である。アドレスの文字列は、ここには入らない。 */
      element.innerHTML = narrow.matches ? down : across;
      const names = element.querySelector(".tl-names");
      const { x, y, width } = names.getBBox();
      const ground = document.createElementNS(names.namespaceURI, "rect");
      const size = narrow.matches
        ? { y, width: "100%", height: 24 }
        : { width: x + width + 6, height: "100%" };
      for (const [name, value] of Object.entries({ class: "tl-aside", ...size }))
        ground.setAttribute(name, value);
      names.prepend(ground);
      element
        .querySelector(`.tl-words > [data-step="${played.length}"]`)
        ?.classList.add("level-now");
      toLatest();
      stick();
    };
    return { element, draw };
  }

  /* ── 選べる手 ── */

  /* `slots` のうち `wanted` に残るものは動かさず、新しいものは空いた場所に入れる。 */
  const refill = (slots, wanted) => {
    const fresh = wanted.filter((verb) => !slots.includes(verb));
    const filled = [
      ...slots.map((verb) => (wanted.includes(verb) ? verb : fresh.shift())),
      ...fresh,
    ];
    return filled.slice(0, filled.findLastIndex(Boolean) + 1);
  };

  /* ワーカーのコード。それぞれが次に実行する行の左に名前を置く。枠に入らなければ、最後に動いたワーカーの行まで送る。 */
  function code() {
    const list = make("ol", { ariaLabel: "ワーカーのコード" });
    const element = make(
      "div",
      { className: "level-code", tabIndex: 0, role: "group", ariaLabel: "ワーカーのいる行" },
      list,
    );
    const cursor = ({ who, is_paused: isPaused }) => {
      const made = make(
        "b",
        { className: `level-cursor${isPaused ? " paused" : ""}` },
        who,
        part("span", "here", isPaused ? " がこの行の前で停止中: " : " が次に実行する行: "),
      );
      made.dataset.who = who;
      return made;
    };
    const row = (text, cursors) => {
      const source = make("code", {}, text.trimStart());
      source.style.setProperty("--depth", text.search(/\S/) / 4);
      return make("li", {}, make("span", {}, ...cursors.map(cursor)), source);
    };
    const draw = ({ listing: { lines, cursors } }) => {
      element.hidden = !lines.length;
      list.style.setProperty("--cursors", cursors.length);
      list.replaceChildren(
        ...lines.map((text, at) =>
          row(
            text,
            cursors.filter(({ line }) => line === at),
          ),
        ),
      );
    };
    const follow = (who) => {
      const cursors = [...list.querySelectorAll(".level-cursor")];
      /* 全員の行が入るなら、全員を見せる。 */
      for (const one of [...cursors, ...cursors.filter(({ dataset }) => dataset.who === who)]) {
        const { offsetTop, offsetHeight } = one.closest("li");
        element.scrollTop = Math.min(
          Math.max(element.scrollTop, offsetTop + offsetHeight + 8 - element.clientHeight),
          offsetTop - 8,
        );
      }
    };
    return { element, draw, follow };
  }

  /* 動くものごとに 1 列のボタン。押したあとも選べる手は、同じ場所に残す。列が画面に入らなければ、先に動くものを選ばせる。 */
  function pad(play) {
    const [picker, columns, details] = ["picker", "columns", "details"].map((name) =>
      make("div", { className: `level-${name}`, role: "group" }),
    );
    picker.ariaLabel = "動かすもの";
    const source = code();
    const element = make(
      "div",
      { className: "level-moves", role: "group", ariaLabel: "選べる手" },
      source.element,
      picker,
      columns,
      details,
    );
    /* 動くものの名前から、その列の動詞の並びを引く。 */
    const slots = new Map();
    let [view, lanes, picked, hinted] = [null, [], null, null];
    /* 最後に押した場所。 */
    let pressed = {};

    const choice = (moves, act, ...words) => {
      const made = button("move", "", act);
      made.append(...words.filter(Boolean));
      made.dataset.keys = moves.map(({ key }) => key).join(" ");
      if (moves.some(({ key }) => key === hinted)) made.ariaCurrent = "step";
      return made;
    };
    const unfold = (moves) => {
      const [{ who, verb }] = moves;
      const back = () => {
        show();
        focus();
      };
      details.ariaLabel = `${who}: ${verb}`;
      details.onkeydown = ({ key }) => {
        if (key === "Escape") back();
      };
      const choices = moves.map((move) => choice([move], () => play(move), move.detail || verb));
      details.replaceChildren(
        make("p", {}, make("b", {}, details.ariaLabel), button("link", "やめる", back)),
        make("div", {}, ...choices),
      );
      [picker.hidden, columns.hidden, details.hidden] = [true, true, false];
      (details.querySelector("[aria-current]") ?? choices[0]).focus();
    };
    const slot = (who, verb, index) => {
      const moves = view.moves.filter((move) => move.who === who && move.verb === verb);
      if (!moves.length) return part("span", "gap");
      const act = () => {
        pressed = { who, index };
        if (moves.length > 1) unfold(moves);
        else play(moves[0]);
      };
      const detail = moves.length > 1 ? `${moves.length} 通りから選ぶ` : moves[0].detail;
      return choice(moves, act, verb, detail && make("small", {}, ` ${detail}`));
    };
    const column = (who) => {
      const buttons = Array.from(slots.get(who), (verb, index) => slot(who, verb, index));
      const condition = view.listing.cursors.find((one) => one.who === who)?.condition;
      const head = part(
        "div",
        "actor",
        part(
          "p",
          "who",
          make("span", { ariaHidden: "true" }, who),
          condition && make("small", {}, condition),
        ),
      );
      const made = make(
        "div",
        { role: "group", ariaLabel: who, className: lanes.includes(who) ? "" : "level-aside" },
        head,
        ...buttons,
      );
      if (!buttons.length)
        made.append(
          part("p", "idle", view.idle.find(({ name }) => name === who)?.value ?? "選べる手はない"),
        );
      return made;
    };
    const tab = (who) => {
      const made = button("tab", who, () => {
        picked = who;
        show();
        picker.querySelector('[aria-pressed="true"]').focus({ preventScroll: true });
      });
      made.classList.toggle("level-idle", !slots.get(who).length);
      return Object.assign(made, { ariaPressed: who === picked });
    };
    function show() {
      const rank = (who) => (lanes.includes(who) ? lanes.indexOf(who) : lanes.length);
      const actors = [...slots.keys()].sort((one, other) => rank(one) - rank(other));
      const isPicking = actors.length > (narrow.matches ? 3 : 6);
      if (!slots.get(picked)?.length) picked = actors.find((who) => slots.get(who).length);
      picker.replaceChildren(...(isPicking ? actors.map(tab) : []));
      columns.replaceChildren(...actors.filter((who) => !isPicking || who === picked).map(column));
      columns.style.setProperty("--columns", isPicking ? 1 : Math.max(actors.length, 3));
      [picker.hidden, columns.hidden, details.hidden] = [!isPicking, false, true];
    }
    /* 押した場所か、その近くの手にフォーカスを置く。 */
    function focus() {
      const own = [...columns.children].find(({ ariaLabel }) => ariaLabel === pressed.who);
      const near = [
        own?.children[pressed.index + 1],
        own?.querySelector("button"),
        columns.querySelector("button"),
      ];
      const found = near.find((one) => one?.matches("button"));
      found?.focus({ preventScroll: true });
      return Boolean(found);
    }
    const update = (next, names) => {
      if (next.restart !== view?.restart || !next.undo) slots.clear();
      [view, lanes, hinted] = [next, names, null];
      const actors = [...view.listing.cursors, ...view.played, ...view.moves].map(({ who }) => who);
      for (const who of [...actors, ...view.idle.map(({ name }) => name)])
        slots.set(who, slots.get(who) ?? []);
      for (const [who, verbs] of slots) {
        slots.set(
          who,
          refill(verbs, [
            ...new Set(view.moves.filter((move) => move.who === who).map(({ verb }) => verb)),
          ]),
        );
      }
      show();
      source.draw(view);
      source.follow(
        view.played.findLast(({ who }) => view.listing.cursors.some((one) => one.who === who))?.who,
      );
    };
    const hint = (key) => {
      [hinted, picked] = [key, view.moves.find((move) => move.key === key)?.who];
      show();
    };
    return { element, update, hint, focus };
  }

  /* ── 設定 ── */

  /* 矢印キーで続けて選べるように、ラジオボタンは作り直さない。 */
  function switches(id, choose) {
    const element = part("div", "settings");
    const group = ({ label, choices }, at) =>
      make(
        "div",
        { role: "radiogroup", ariaLabel: label },
        make("b", { ariaHidden: "true" }, label),
        make(
          "div",
          {},
          ...choices.map(([words], index) =>
            make(
              "label",
              {},
              make("input", {
                type: "radio",
                name: `${id}-${at}`,
                autocomplete: "off",
                onchange: () => choose(at, index),
              }),
              words,
            ),
          ),
        ),
      );
    const update = ({ settings }) => {
      if (!element.firstChild) element.append(...settings.map(group));
      settings.forEach(({ chosen }, at) => {
        element.children[at].querySelectorAll("input")[chosen].checked = true;
      });
    };
    return { element, update };
  }

  /* ── 1 つの課題 ── */

  /* 遊べない読者と紙のための答えを、<noscript> から出す。 */
  const uncover = (box) => {
    const source = box.querySelector("noscript[data-unsearched]");
    if (source) source.outerHTML = source.textContent;
  };

  /* 課題 `box` に開始のボタンを置き、アドレスの局面で始める関数を返す。 */
  function level(box) {
    const { level: id, role, lesson } = box.dataset;
    const status = make("p", { className: "level-status", role: "status" });
    /* 今の局面、その局面で見せたヒントの数、読者に明かした最短の手数。 */
    let [view, hints, par] = [null, 0, null];
    /* 続けて押されたら、最後の局面だけを見せる。 */
    let ticket = 0;

    /* 読者の操作。探索が取り消されたのは次の操作があったからなので、何も言わない。 */
    const trying =
      (act) =>
      async (...given) => {
        status.textContent = "";
        try {
          await act(...given);
        } catch (error) {
          if (error.name !== "AbortError") (view ? note : status).textContent = error.message;
        }
      };
    const answers = new Map();
    const search = (request) => {
      const forget = (error) => {
        answers.delete(request);
        throw error;
      };
      if (!answers.has(request)) answers.set(request, engine.search(request).catch(forget));
      return answers.get(request);
    };
    /* 答えが届くまでに局面が変わっていれば、その答えは捨てる。 */
    const consult = async (verb) => {
      const asked = view;
      const answer = await search(`${verb} ${verb === "judge" ? view.restart : view.address}`);
      if (asked !== view) throw new DOMException("", "AbortError");
      return answer;
    };

    const go = trying((address) => open(address));
    const drawing = figure();
    const moves = pad(trying(({ key }) => open(view.next + key, true)));
    const settings = switches(id, (at, index) => go(view.settings[at].choices[index][1]));
    const [facts, last, note, count] = [
      part("dl", "facts"),
      part("p", "last"),
      part("p", "note"),
      part("span", "count"),
    ];
    const told = make("div", { className: "level-told", ariaLive: "polite" }, last, note);
    const result = make("div", {
      className: "level-result",
      tabIndex: -1,
      role: "group",
      hidden: true,
    });
    const undo = button("undo", "1 手戻す", () => go(view.undo));
    const restart = button("restart", "最初から", () => go(view.restart));
    const help =
      role === "sandbox"
        ? button("hint", "探索させる", trying(explore))
        : button("hint", "ヒント", trying(hint));
    const tools = part("div", "tools", count, undo, restart, help);
    /* 狭い画面では課題の頭が画面の外に出るので、図の上に目標を繰り返す。 */
    const aim =
      role !== "sandbox" &&
      make(
        "p",
        { className: "level-aim", ariaHidden: "true" },
        make("b", {}, "目標 "),
        box.querySelector(".level-goal").textContent,
      );
    const scene = part("div", "scene", aim, drawing.element, facts, told);
    const board = part("div", "board", scene, tools, moves.element, result);
    /* サンドボックスの設定は数が多く、開いたままでは手のボタンを画面の外へ押し出す。 */
    const setup = make("small");
    const fold =
      role === "sandbox" &&
      part(
        "details",
        "fold",
        make("summary", {}, make("b", {}, "設定を変える"), setup),
        settings.element,
      );
    const stage = part(
      "div",
      "stage",
      fold || settings.element,
      role === "defend" && button("attack", "攻撃させる", trying(defend)),
      board,
      part(
        "div",
        "foot",
        role === "attack" && button("claim", "「壊せない」と答える", trying(claim)),
        button("link level-copy", "この局面のリンクをコピー", trying(copy)),
      ),
    );
    const starter = button(
      "start",
      { attack: "挑戦する", defend: "設計を選ぶ", sandbox: "動かす" }[role],
      () => start(id),
    );

    /* 図や文の高さが変わっても、押したボタンを指の下から動かさない。フォーカスのあるものが消えたら、近くへ移す。 */
    const steadily = (change) => {
      const focused = stage.contains(document.activeElement) && document.activeElement;
      const anchor = settings.element.contains(focused || null) ? focused : tools;
      const { top } = anchor.getBoundingClientRect();
      change();
      if (focused) scrollBy({ top: anchor.getBoundingClientRect().top - top, behavior: "instant" });
      if (focused && !focused.checkVisibility()) focus();
    };
    const focus = () => {
      if (!result.hidden || !moves.focus())
        (result.hidden ? undo : result).focus({ preventScroll: true });
    };
    const say = (...words) => steadily(() => note.replaceChildren(...words.filter(Boolean)));
    const showCount = () => {
      count.textContent = `手数 ${view.played.length}${par ? `(最短 ${par})` : ""}`;
    };

    /* `isReplay` は、読者が打ったのではない手順で決着した局面である。 */
    function show(isReplay = false) {
      box.querySelector(".level-bounds").textContent = view.bounds;
      settings.update(view);
      /* 設定が 1 つだけなら、畳んだままでも、選んだものを見せる。 */
      setup.textContent =
        view.settings.length === 1 ? view.settings[0].choices[view.settings[0].chosen][0] : "";
      scene.hidden = false;
      board.classList.toggle("level-replay", isReplay);
      drawing.draw(view);
      facts.replaceChildren(
        ...view.facts.map(({ name, value }) =>
          make("div", {}, make("dt", {}, name), make("dd", {}, value)),
        ),
      );
      const first = [
        "始まる前",
        role === "defend"
          ? "設計を選んで「攻撃させる」を押す。下のボタンで、自分で攻めてもよい。"
          : "下のボタンから、最初の手を選ぶ。",
      ];
      const [heading, words] = view.undo ? [`手 ${view.played.length}`, view.last] : first;
      last.replaceChildren(make("b", {}, `${heading} `), words);
      note.textContent = [view.notice, view.stuck].join("");
      [moves.element.hidden, result.hidden] = [false, true];
      moves.update(
        view,
        [...drawing.element.querySelectorAll(".tl-names text")].map(
          ({ textContent }) => textContent,
        ),
      );
      [undo.ariaDisabled, restart.ariaDisabled, help.ariaDisabled] = [
        !view.undo,
        !view.undo,
        Boolean(view.breach),
      ];
      showCount();
    }

    /* 手のボタンの代わりに、結果を見せる。 */
    function conclude(heading, ...children) {
      const isPlaying = stage.contains(document.activeElement);
      steadily(() => {
        result.ariaLabel = heading;
        result.replaceChildren(part("p", "verdict", heading), ...children.filter(Boolean));
        [moves.element.hidden, result.hidden, note.textContent, restart.ariaDisabled] = [
          true,
          false,
          view.notice ?? "",
          false,
        ];
        /* 1 手も打たずに決着したら、空の図と最初の案内は要らない。 */
        scene.hidden = !view.undo;
      });
      if (!isPlaying) return;
      result.focus({ preventScroll: true });
      /* 全部が画面に入らなければ、あとのものを優先する。 */
      for (const one of [result, scene, result.firstChild]) reveal(one);
    }
    const keep = (mark) => {
      if (!record(id, mark))
        status.textContent =
          "このブラウザには保存できないので、クリアの記録はページを閉じると消える。";
    };
    const onward = () => {
      const next = box.querySelector(".level-next");
      return part(
        "p",
        "onward",
        next && make("a", { href: next.href }, `次へ: ${next.textContent}`),
      );
    };
    const shortest = ({ attack }) => button("link level-par", "最短の手順を見る", () => go(attack));
    const prove = ({ sentence }) => {
      conclude("クリア", make("p", {}, sentence), part("p", "lesson", lesson), onward());
      keep("cleared");
    };

    /* 性質の破れた局面。送られたリンクや答えを開いただけなら、クリアにはしない。 */
    async function breached(isOwn) {
      const harm = part("p", "breach", view.breach.sentence);
      if (role === "sandbox") return conclude("性質が破れた", harm);
      if (role === "defend") {
        const again = button("link", "設計を選び直す", () =>
          settings.element.querySelector(":checked").focus(),
        );
        return conclude("この設計は壊された", harm, part("p", "onward", again));
      }
      const [score, ways] = [make("p", { className: "level-score", role: "status" }), onward()];
      conclude(
        isOwn ? "クリア" : "この手順で壊せる",
        score,
        harm,
        part("p", "lesson", lesson),
        ways,
      );
      if (isOwn) keep("cleared");
      const verdict = await consult("judge");
      const { step } = view.breach;
      ({ par } = verdict);
      score.textContent =
        step === par ? `${step} 手。これより短い手順はない。` : `${step} 手。${verdict.sentence}`;
      if (step > par) ways.prepend(shortest(verdict));
      else if (isOwn) keep("par");
    }

    async function warn() {
      const { dead_end: end } = await consult("advise");
      if (!end || !result.hidden) return;
      say(
        make("span", {}, view.notice, end.sentence),
        button("link level-rewind", "壊せる局面まで戻す", () => go(end.rewind)),
      );
    }

    /* 題と目標は、遊んでいる間、画面の上に残す。その下へスクロールするために、高さを CSS に渡す。 */
    function mount() {
      const brief = part("div", "brief", ...box.querySelectorAll(".level-head, .level-goal"));
      box.prepend(brief);
      starter.replaceWith(stage);
      box.style.setProperty("--brief", `${brief.offsetHeight}px`);
    }

    async function open(address, isOwn = false) {
      const mine = ++ticket;
      const next = await engine.ask(`view ${address}`);
      if (mine !== ticket) return;
      [view, hints, par] = [next, 0, next.restart === view?.restart ? par : null];
      if (!stage.isConnected) mount();
      steadily(() => show(Boolean(view.breach) && !isOwn));
      /* 履歴は増やさない。続けざまに書き換えると拒否するブラウザがあるが、遊ぶのに差し支えはない。 */
      try {
        history.replaceState("placed", "", link());
      } catch {
        /* リンクのコピーは使える。 */
      }
      if (view.breach) trying(breached)(isOwn);
      else if (view.undo && role !== "sandbox") trying(warn)();
    }
    const link = () => `${location.href.split("#")[0]}${PREFIX}${view.address}`;

    const waiting = (verb) => {
      say("調べている。");
      return consult(verb);
    };
    async function hint() {
      const advice = await waiting("advise");
      if (advice.dead_end) return warn();
      hints = Math.min(hints + 1, advice.hints.length);
      say(
        advice.next && make("b", {}, `ヒント ${hints}/${advice.hints.length} `),
        advice.hints[hints - 1],
      );
      if (hints > 1) steadily(() => moves.hint(advice.next));
    }
    async function explore() {
      const {
        attack,
        dead_end: end,
        hints: [words],
      } = await waiting("advise");
      if (end) return warn();
      if (attack) await open(attack);
      else say(words);
    }
    async function claim() {
      const verdict = await waiting("judge");
      if (verdict.holds) return prove(verdict);
      ({ par } = verdict);
      showCount();
      say(
        make("span", {}, par && make("b", {}, "壊す手順がある。"), verdict.sentence),
        par && shortest(verdict),
      );
      reveal(note);
    }
    async function defend() {
      const verdict = await waiting("judge");
      if (verdict.attack) return open(verdict.attack);
      if (verdict.holds) prove(verdict);
      else say(verdict.sentence);
    }
    async function copy() {
      try {
        await navigator.clipboard.writeText(link());
        status.textContent = "リンクをコピーした。";
      } catch {
        status.textContent = `コピーできなかった。次のリンクを選択してコピーする。${link()}`;
      }
    }

    async function start(address) {
      status.textContent = "読み込んでいる。";
      try {
        await Promise.all([loadSheet(), engine.ask(`view ${id}`)]);
        /* アドレスの局面を開けなくても、初期状態は見せる。 */
        const trouble = await open(address).catch(async ({ message }) => {
          await open(id);
          return message;
        });
        status.textContent = "";
        if (trouble) say(trouble);
      } catch ({ message }) {
        status.textContent = message;
        box.classList.add("level-failed");
        uncover(box);
        return reveal(box);
      }
      box.classList.remove("level-failed");
      /* 目標から見せる。手のボタンが画面に入らなければ、そちらを優先する。 */
      reveal(box, "start");
      const chosen = !view.undo && !fold && settings.element.querySelector(":checked");
      if (chosen) return chosen.focus({ preventScroll: true });
      if (board.getBoundingClientRect().bottom > innerHeight) {
        if (narrow.matches) reveal(fold || board, "start");
        else reveal(board);
      }
      focus();
    }

    narrow.addEventListener("change", () => {
      if (!view) return;
      drawing.draw(view);
      moves.hint(null);
    });
    box.querySelector(".level-bounds").after(starter, status);
    return start;
  }

  /* ── ページ ── */

  const starts = new Map(
    [...document.querySelectorAll(".level")].map((box) => [box.dataset.level, level(box)]),
  );

  const lost = make(
    "p",
    { className: "level-lost", role: "alert", tabIndex: -1 },
    "このアドレスの課題は、今の本にはない。次の一覧から選び直す。",
  );
  function follow() {
    lost.remove();
    if (!location.hash.startsWith(PREFIX)) return;
    let address = location.hash.slice(PREFIX.length);
    try {
      address = decodeURIComponent(address);
    } catch {
      /* 途中で切れたアドレスも、読めるところまで開く。 */
    }
    const [id] = address.split(/[~/]/);
    const row = [...document.querySelectorAll(".levels li")].find(
      ({ dataset }) => dataset.level === id,
    );
    const list = document.querySelector(".levels");
    if (starts.has(id)) starts.get(id)(address);
    /* ほかのページの課題。どのページにあるかは、一覧が知っている。 */
    else if (row || !list)
      location.replace(
        `${row?.querySelector("a").href.split("#")[0] ?? "playground.html"}${location.hash}`,
      );
    else {
      list.before(lost);
      lost.focus();
    }
  }

  showProgress();
  follow();
  addEventListener("popstate", follow);
  addEventListener("storage", showProgress);
  addEventListener("pageshow", showProgress);
  addEventListener("beforeprint", () => document.querySelectorAll(".level").forEach(uncover));
}
