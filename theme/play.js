// プレイグラウンドの課題を遊ぶ。課題のあるページだけが読む。ロックの規則はここにない。局面はアドレスがすべてで、
// 図、選べる手、判定は Rust(engine.js)に尋ね、ここでは並べるだけである。`view` は、Rust の答えた 1 つの局面である。
"use strict";
{
  const HASH_PREFIX = "#play=";
  const STYLESHEET = new URL('{{ resource "target/theme/play.css" }}', document.currentScript.src);
  const narrowScreen = matchMedia("(max-width: 40rem)");

  /** 要素を作る。偽の子は除くので、条件つきの子を `条件 && 子` と書ける。 */
  function make(tag, properties = {}, ...children) {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children.filter(Boolean));
    return element;
  }

  /** クラスが level-`name` の要素。 */
  const part = (tag, name, ...children) => make(tag, { className: `level-${name}` }, ...children);
  const group = (name, properties, ...children) =>
    make("div", { className: `level-${name}`, role: "group", ...properties }, ...children);

  /** disabled にするとフォーカスが失われるので、押せないことは aria-disabled で示す。 */
  function button(name, words, action) {
    const element = make("button", { type: "button", className: `level-${name}` }, words);
    element.addEventListener("click", () => {
      if (element.ariaDisabled !== "true") action();
    });
    return element;
  }

  const reveal = (element, block = "nearest") =>
    element.scrollIntoView({ block, behavior: "instant" });
  const focusInPlace = (element) => element.focus({ preventScroll: true });

  let stylesheetLoading;

  /** 一度だけ読み込む。失敗したら、次に呼ばれたときに読み直す。 */
  function loadStylesheet() {
    stylesheetLoading ??= new Promise((resolve, reject) => {
      const onerror = () => {
        stylesheetLoading = undefined;
        reject(new Error("プレイグラウンドを読み込めなかった。接続を確かめて、もう一度試す。"));
      };
      document.head.append(
        make("link", { rel: "stylesheet", href: STYLESHEET, onload: resolve, onerror }),
      );
    });
    return stylesheetLoading;
  }

  // ── クリアの記録 ──

  /** 記録から、記号と言葉を引く。 */
  const MARKS = new Map([
    [null, ["–", "まだ"]],
    ["cleared", ["○", "クリア"]],
    ["par", ["◎", "最短でクリア"]],
  ]);
  /** 保存できなかった記録も、このページを開いている間は見せる。 */
  const unsaved = new Map();

  /** 課題の記録。まだなければ null を、読めなければ undefined を返す。 */
  function recordOf(id) {
    try {
      // 別のタブの更新を上書きしないように、課題ごとにキーを分ける。
      return unsaved.get(id) ?? localStorage.getItem(`level:${id}`);
    } catch {
      return undefined;
    }
  }

  const isCleared = (id) => ["cleared", "par"].includes(recordOf(id));

  /** 記録をつけ、保存できたかを返す。最短でクリアした記録は、下げない。 */
  function saveRecord(id, mark) {
    const best = recordOf(id) === "par" ? "par" : mark;
    try {
      localStorage.setItem(`level:${id}`, best);
      unsaved.delete(id);
    } catch {
      unsaved.set(id, best);
    }
    showProgress();
    return !unsaved.has(id);
  }

  function markOf(id) {
    const [sign, word] = MARKS.get(recordOf(id)) ?? MARKS.get(null);
    const mark = part("span", "mark", make("span", { ariaHidden: "true" }, `${sign} `), word);
    mark.classList.toggle("cleared", isCleared(id));
    return mark;
  }

  function showProgress() {
    for (const old of document.querySelectorAll(".level-mark, .levels-count")) old.remove();
    for (const box of document.querySelectorAll(".level")) {
      const id = box.dataset.level;
      if (isCleared(id)) box.querySelector(".level-head").append(markOf(id));
    }
    for (const list of document.querySelectorAll(".levels")) {
      const rows = [...list.querySelectorAll("li")];
      for (const row of rows) row.append(markOf(row.dataset.level));
      const ids = rows.map((row) => row.dataset.level);
      let words = `${ids.length} 題のうち ${ids.filter(isCleared).length} 題をクリアした。`;
      if (ids.some((id) => !MARKS.has(recordOf(id)))) {
        words += "ブラウザに保存した記録を読めない課題は、「まだ」と表示している。";
      }
      list.prepend(make("p", { className: "levels-count" }, words));
    }
  }

  // ── 図 ──

  /** ここまでの手の図。いつも最新の手までスクロールし、レーンの名前は端に残す。 */
  function makeDrawing() {
    const element = group("figure", { tabIndex: 0, ariaLabel: "ここまでの図" });
    const scrollToLatest = () => element.scrollTo(element.scrollWidth, element.scrollHeight);

    function pinNames() {
      const { firstChild: svg, scrollLeft, scrollTop } = element;
      const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
      svg.querySelector(".tl-names").style.translate =
        `${scrollLeft / scale}px ${scrollTop / scale}px`;
      element.classList.toggle("scrolled", scrollLeft + scrollTop > 0);
    }

    function draw({ across, down, played }) {
      // Rust が描いた SVG である。アドレスの文字列は、ここには入らない。
      element.innerHTML = narrowScreen.matches ? down : across;
      // 名前の下を通る線が透けないように、背景を敷く。
      const names = element.querySelector(".tl-names");
      const { x, y, width } = names.getBBox();
      const size = narrowScreen.matches
        ? `y="${y}" width="100%" height="24"`
        : `width="${x + width + 6}" height="100%"`;
      names.insertAdjacentHTML("afterbegin", `<rect class="tl-aside" ${size}/>`);
      element
        .querySelector(`.tl-words > [data-step="${played.length}"]`)
        ?.classList.add("level-now");
      scrollToLatest();
      pinNames();
    }

    element.addEventListener("scroll", pinNames);
    // 狭い画面では、下の文が長くなると図の枠が縮む。
    new ResizeObserver(scrollToLatest).observe(element);
    return { element, draw };
  }

  // ── ワーカーのコード ──

  function makeCursor({ who, is_paused: isPaused }) {
    const spoken = isPaused ? " がこの行の前で停止中: " : " が次に実行する行: ";
    const cursor = part("b", "cursor", who, part("span", "here", spoken));
    cursor.classList.toggle("paused", isPaused);
    return cursor;
  }

  /** それぞれのワーカーが次に実行する行の左に、その名前を置いたコード。 */
  function makeListing() {
    const list = make("ol", { ariaLabel: "ワーカーのコード" });
    const element = group("code", { tabIndex: 0, ariaLabel: "ワーカーのいる行" }, list);

    function scrollToLine(line) {
      const MARGIN = 8;
      const { offsetTop, offsetHeight } = list.children[line];
      const least = offsetTop + offsetHeight + MARGIN - element.clientHeight;
      element.scrollTop = Math.min(Math.max(element.scrollTop, least), offsetTop - MARGIN);
    }

    function draw({ listing: { lines, cursors }, played }) {
      const rows = lines.map((text, index) => {
        const here = cursors.filter(({ line }) => line === index);
        const code = make("code", {}, text.trimStart());
        code.style.setProperty("--depth", text.search(/\S/) / 4);
        return make("li", {}, make("span", {}, ...here.map(makeCursor)), code);
      });
      element.hidden = rows.length === 0;
      list.style.setProperty("--cursors", cursors.length);
      list.replaceChildren(...rows);

      // 全員の行が枠に入らなければ、最後に動いたワーカーの行を優先する。
      const lastMove = (cursor) => played.findLastIndex(({ who }) => who === cursor.who);
      const placed = cursors.filter(({ line }) => rows[line]);
      for (const { line } of placed.sort((a, b) => lastMove(a) - lastMove(b))) scrollToLine(line);
    }

    return { element, draw };
  }

  // ── 選べる手 ──

  /** 動詞の並び `slots` のうち、`verbs` に残るものは動かさず、新しいものは空いた場所に入れる。 */
  function refill(slots, verbs) {
    const fresh = verbs.filter((verb) => !slots.includes(verb));
    const filled = slots.map((verb) => (verbs.includes(verb) ? verb : fresh.shift()));
    filled.push(...fresh);
    return filled.slice(0, filled.findLastIndex(Boolean) + 1);
  }

  /** 動くものごとに 1 列の、手のボタン。押したあとも選べる手は、同じ場所に残す。押されたら `play` を呼ぶ。 */
  function makePad(play) {
    const listing = makeListing();
    /** 列が画面に入らないときに、動くものを先に選ばせるタブ。 */
    const picker = group("picker", { ariaLabel: "動かすもの" });
    const columns = group("columns");
    /** 同じ動詞の手がいくつもあるときの、2 段目の選択肢。 */
    const details = group("details");
    const element = group(
      "moves",
      { ariaLabel: "選べる手" },
      listing.element,
      picker,
      columns,
      details,
    );

    /** 動くものの名前から、その列の動詞の並びを引く。 */
    const slots = new Map();
    let view;
    /** 図のレーンの名前。列は、この順に並べる。 */
    let lanes;
    let pickedActor;
    let hintedKey;
    /** 最後に押したボタンの、列と位置。 */
    let pressed = {};

    const movesOf = (actor) => view.moves.filter(({ who }) => who === actor);

    function moveButton(moves, words, action) {
      const keys = moves.map(({ key }) => key);
      const element = button("move", words, action);
      element.dataset.keys = keys.join(" ");
      if (keys.includes(hintedKey)) element.ariaCurrent = "step";
      return element;
    }

    function fold() {
      show();
      focus();
    }

    function unfold(moves) {
      const [{ who, verb }] = moves;
      const choices = moves.map((move) =>
        moveButton([move], move.detail || verb, () => play(move)),
      );
      details.ariaLabel = `${who}: ${verb}`;
      const head = make("p", {}, make("b", {}, details.ariaLabel), button("link", "やめる", fold));
      details.replaceChildren(head, make("div", {}, ...choices));
      picker.hidden = true;
      columns.hidden = true;
      details.hidden = false;
      const first = details.querySelector("[aria-current]") ?? choices[0];
      first.focus();
    }

    function makeSlot(who, verb, index) {
      const moves = movesOf(who).filter((move) => move.verb === verb);
      if (moves.length === 0) return part("span", "gap");
      const slot = moveButton(moves, verb, () => {
        pressed = { who, index };
        if (moves.length > 1) unfold(moves);
        else play(moves[0]);
      });
      const detail = moves.length > 1 ? `${moves.length} 通りから選ぶ` : moves[0].detail;
      if (detail) slot.append(make("small", {}, ` ${detail}`));
      return slot;
    }

    function makeColumn(who) {
      const name = part("p", "who", make("span", { ariaHidden: "true" }, who));
      const condition = view.listing.cursors.find((cursor) => cursor.who === who)?.condition;
      if (condition) name.append(make("small", {}, condition));

      const buttons = slots.get(who).map((verb, index) => makeSlot(who, verb, index));
      const column = make(
        "div",
        { role: "group", ariaLabel: who },
        part("div", "actor", name),
        ...buttons,
      );
      column.classList.toggle("level-aside", !lanes.includes(who));
      if (buttons.length === 0) {
        const reason = view.idle.find((idle) => idle.name === who)?.value;
        column.append(part("p", "idle", reason ?? "選べる手はない"));
      }
      return column;
    }

    function makeTab(who) {
      const tab = button("tab", who, () => {
        pickedActor = who;
        show();
        focusInPlace(picker.querySelector('[aria-pressed="true"]'));
      });
      tab.classList.toggle("level-idle", movesOf(who).length === 0);
      tab.ariaPressed = who === pickedActor;
      return tab;
    }

    function show() {
      const rank = (who) => (lanes.includes(who) ? lanes.indexOf(who) : lanes.length);
      const actors = [...slots.keys()].sort((a, b) => rank(a) - rank(b));
      const isPicking = actors.length > (narrowScreen.matches ? 3 : 6);
      if (movesOf(pickedActor).length === 0) {
        pickedActor = actors.find((who) => movesOf(who).length > 0);
      }
      const shown = actors.filter((who) => !isPicking || who === pickedActor);

      picker.replaceChildren(...(isPicking ? actors.map(makeTab) : []));
      columns.replaceChildren(...shown.map(makeColumn));
      columns.style.setProperty("--columns", isPicking ? 1 : Math.max(actors.length, 3));
      picker.hidden = !isPicking;
      columns.hidden = false;
      details.hidden = true;
    }

    /** 押した場所か、その近くの手にフォーカスを置く。置けたかを返す。 */
    function focus() {
      const column = [...columns.children].find(({ ariaLabel }) => ariaLabel === pressed.who);
      // 列の最初の子は、名前である。
      const candidates = [
        column?.children[pressed.index + 1],
        column?.querySelector("button"),
        columns.querySelector("button"),
      ];
      const nearest = candidates.find((candidate) => candidate?.matches("button"));
      if (nearest) focusInPlace(nearest);
      return Boolean(nearest);
    }

    function update(nextView, laneNames) {
      // 設定を変えたときと、最初に戻ったときは、ボタンを詰め直す。
      if (nextView.restart !== view?.restart || !nextView.undo) slots.clear();
      view = nextView;
      lanes = laneNames;
      hintedKey = null;

      const active = [...view.listing.cursors, ...view.played, ...view.moves].map(({ who }) => who);
      const idle = view.idle.map(({ name }) => name);
      for (const who of new Set([...slots.keys(), ...active, ...idle])) {
        const verbs = new Set(movesOf(who).map(({ verb }) => verb));
        slots.set(who, refill(slots.get(who) ?? [], [...verbs]));
      }
      show();
      listing.draw(view);
    }

    /** 手 `key` のボタンに、ヒントの印をつける。 */
    function hint(key) {
      hintedKey = key;
      pickedActor = view.moves.find((move) => move.key === key)?.who;
      show();
    }

    details.addEventListener("keydown", ({ key }) => {
      if (key === "Escape") fold();
    });
    return { element, update, hint, focus };
  }

  // ── 設定 ──

  /** 設定のラジオボタン。選ばれたら、その設定の初期状態のアドレスで `choose` を呼ぶ。 */
  function makeSettings(id, choose) {
    const element = part("div", "settings");
    let settings;

    function makeGroup({ label, choices }, row) {
      const labels = choices.map(([words], index) => {
        const radio = make("input", { type: "radio", name: `${id}-${row}`, autocomplete: "off" });
        radio.addEventListener("change", () => {
          // 行き先はほかの設定によって変わるので、押されたときの局面から取る。
          const [, address] = settings[row].choices[index];
          choose(address);
        });
        return make("label", {}, radio, words);
      });
      const name = make("b", { ariaHidden: "true" }, label);
      return make(
        "div",
        { role: "radiogroup", ariaLabel: label },
        name,
        make("div", {}, ...labels),
      );
    }

    function update(view) {
      settings = view.settings;
      // 矢印キーで続けて選べるように、ラジオボタンは作り直さない。
      if (!element.firstChild) element.append(...settings.map(makeGroup));
      for (const [row, { chosen }] of settings.entries()) {
        element.children[row].querySelectorAll("input")[chosen].checked = true;
      }
    }

    return { element, update };
  }

  // ── 1 つの課題 ──

  const START_LABELS = { attack: "挑戦する", defend: "設計を選ぶ", sandbox: "動かす" };

  /** 遊べない読者と紙のための答えを、<noscript> から出す。 */
  function uncoverAnswer(box) {
    const source = box.querySelector("noscript[data-unsearched]");
    if (source) source.outerHTML = source.textContent;
  }

  /** 課題 `box` に開始のボタンを置き、アドレスの局面で始める関数を返す。 */
  function setUpLevel(box) {
    const { level: id, role, lesson } = box.dataset;
    const isSandbox = role === "sandbox";
    let view = null;
    /** 今の局面で見せたヒントの数。 */
    let hintsShown = 0;
    /** 読者に明かした、最短の手数。 */
    let par = null;
    /** 最後に開こうとした局面の番号。続けて押されたら、最後の局面だけを見せる。 */
    let latestTurn = 0;

    /** 読者の操作 `action` を、失敗したら文で知らせるようにする。 */
    const guarded = (action) => async (argument) => {
      status.textContent = "";
      try {
        await action(argument);
      } catch (error) {
        // 探索が取り消されたのは次の操作があったからなので、何も言わない。
        if (error.name !== "AbortError") note.textContent = error.message;
      }
    };
    const go = guarded(open);

    const status = make("p", { className: "level-status", role: "status" });
    const starter = button("start", START_LABELS[role], () => start(id));

    const drawing = makeDrawing();
    const facts = part("dl", "facts");
    const lastMove = part("p", "last");
    const note = part("p", "note");
    const told = make("div", { className: "level-told", ariaLive: "polite" }, lastMove, note);
    const scene = part("div", "scene", drawing.element, facts, told);
    if (!isSandbox) {
      // 狭い画面では課題の頭が画面の外に出るので、図の上に目標を繰り返す。
      const goal = box.querySelector(".level-goal").textContent;
      scene.prepend(
        make("p", { className: "level-aim", ariaHidden: "true" }, make("b", {}, "目標 "), goal),
      );
    }

    const count = part("span", "count");
    const undo = button("undo", "1 手戻す", () => go(view.undo));
    const restart = button("restart", "最初から", () => go(view.restart));
    const help = isSandbox
      ? button("hint", "探索させる", guarded(explore))
      : button("hint", "ヒント", guarded(hint));
    const tools = part("div", "tools", count, undo, restart, help);
    const pad = makePad(guarded(({ key }) => open(view.next + key, { isOwn: true })));
    const result = group("result", { tabIndex: -1, hidden: true });
    const board = part("div", "board", scene, tools, pad.element, result);

    // サンドボックスの設定は数が多く、開いたままでは手のボタンを画面の外へ押し出すので、畳む。
    const settings = makeSettings(id, go);
    const chosenSetting = make("small");
    const summary = make("summary", {}, make("b", {}, "設定を変える"), chosenSetting);
    const setup = isSandbox ? part("details", "fold", summary, settings.element) : settings.element;

    const attackButton = role === "defend" && button("attack", "攻撃させる", guarded(defend));
    const claimButton =
      role === "attack" && button("claim", "「壊せない」と答える", guarded(claim));
    const copyButton = button("link level-copy", "この局面のリンクをコピー", guarded(copyLink));
    const stage = part(
      "div",
      "stage",
      setup,
      attackButton,
      board,
      part("div", "foot", claimButton, copyButton),
    );

    // ── 表示 ──

    /** `change` で図や文の高さが変わっても、押したボタンを指の下から動かさない。 */
    function steadily(change) {
      const focused = document.activeElement;
      const isPlaying = stage.contains(focused);
      const anchor = settings.element.contains(focused) ? focused : tools;
      const { top } = anchor.getBoundingClientRect();
      change();
      if (!isPlaying) return;
      scrollBy({ top: anchor.getBoundingClientRect().top - top, behavior: "instant" });
      if (!focused.checkVisibility()) restoreFocus();
    }

    function restoreFocus() {
      if (!result.hidden) focusInPlace(result);
      else if (!pad.focus()) focusInPlace(undo);
    }

    const say = (...words) => steadily(() => note.replaceChildren(...words.filter(Boolean)));

    function showCount() {
      count.textContent = `手数 ${view.played.length}${par ? `(最短 ${par})` : ""}`;
    }

    function showLastMove() {
      const guide =
        role === "defend"
          ? "設計を選んで「攻撃させる」を押す。下のボタンで、自分で攻めてもよい。"
          : "下のボタンから、最初の手を選ぶ。";
      if (view.undo) {
        lastMove.replaceChildren(make("b", {}, `手 ${view.played.length} `), view.last);
      } else lastMove.replaceChildren(make("b", {}, "始まる前 "), guide);
    }

    function show(isOwn) {
      box.querySelector(".level-bounds").textContent = view.bounds;
      settings.update(view);
      // 設定が 1 つだけなら、畳んだままでも、選んだものを見せる。
      if (view.settings.length === 1) {
        chosenSetting.textContent =
          settings.element.querySelector(":checked").parentElement.textContent;
      }

      scene.hidden = false;
      board.classList.toggle("level-replay", Boolean(view.breach) && !isOwn);
      drawing.draw(view);
      facts.replaceChildren(
        ...view.facts.map(({ name, value }) =>
          make("div", {}, make("dt", {}, name), make("dd", {}, value)),
        ),
      );
      showLastMove();
      note.textContent = [view.notice, view.stuck].join("");

      result.hidden = true;
      pad.element.hidden = false;
      const lanes = Array.from(
        drawing.element.querySelectorAll(".tl-names text"),
        (text) => text.textContent,
      );
      pad.update(view, lanes);
      undo.ariaDisabled = !view.undo;
      restart.ariaDisabled = !view.undo;
      help.ariaDisabled = Boolean(view.breach);
      showCount();
    }

    /** 手のボタンの代わりに、結果を見せる。 */
    function conclude(heading, ...children) {
      const isPlaying = stage.contains(document.activeElement);
      steadily(() => {
        result.ariaLabel = heading;
        result.replaceChildren(part("p", "verdict", heading), ...children);
        result.hidden = false;
        pad.element.hidden = true;
        note.textContent = view.notice ?? "";
        restart.ariaDisabled = false;
        // 1 手も打たずに決着したら、空の図と最初の案内は要らない。
        scene.hidden = !view.undo;
      });
      if (!isPlaying) return;
      focusInPlace(result);
      // 全部が画面に入らなければ、あとのものを優先する。
      for (const element of [result, scene, result.firstChild]) reveal(element);
    }

    function makeOnward() {
      const next = box.querySelector(".level-next");
      return part(
        "p",
        "onward",
        next && make("a", { href: next.href }, `次へ: ${next.textContent}`),
      );
    }

    const shortestButton = ({ attack }) =>
      button("link level-par", "最短の手順を見る", () => go(attack));

    // ── 探索と判定 ──

    /** 探索の答え。同じ探索は、二度はしない。 */
    const answers = new Map();

    /** 今の局面について探索する。`verb` が judge なら設計の全体を判定し、advise ならこの先の手を探す。 */
    async function consult(verb) {
      const asked = view;
      const request = `${verb} ${verb === "judge" ? view.restart : view.address}`;
      if (!answers.has(request)) answers.set(request, window.engine.search(request));
      const answer = await answers.get(request).catch((error) => {
        answers.delete(request);
        throw error;
      });
      // 答えが届くまでに局面が変わっていれば、その答えは捨てる。
      if (asked !== view) throw new DOMException("", "AbortError");
      return answer;
    }

    function consultAloud(verb) {
      say("調べている。");
      return consult(verb);
    }

    function record(mark) {
      const isSaved = saveRecord(id, mark);
      if (!isSaved) {
        status.textContent =
          "このブラウザには保存できないので、クリアの記録はページを閉じると消える。";
      }
    }

    /** 壊せないことを、探索が確かめた。 */
    function showProof({ sentence }) {
      conclude("クリア", make("p", {}, sentence), part("p", "lesson", lesson), makeOnward());
      record("cleared");
    }

    /** 性質が破れた。送られたリンクや答えを開いただけなら、クリアにはしない。 */
    async function showBreach(isOwn) {
      const { sentence, step } = view.breach;
      const harm = part("p", "breach", sentence);
      if (isSandbox) return conclude("性質が破れた", harm);
      if (role === "defend") {
        const again = button("link", "設計を選び直す", () =>
          settings.element.querySelector(":checked").focus(),
        );
        return conclude("この設計は壊された", harm, part("p", "onward", again));
      }

      const score = make("p", { className: "level-score", role: "status" });
      const onward = makeOnward();
      conclude(
        isOwn ? "クリア" : "この手順で壊せる",
        score,
        harm,
        part("p", "lesson", lesson),
        onward,
      );
      if (isOwn) record("cleared");

      const verdict = await consult("judge");
      par = verdict.par;
      score.textContent = `${step} 手。${step === par ? "これより短い手順はない。" : verdict.sentence}`;
      if (step > par) onward.prepend(shortestButton(verdict));
      else if (isOwn) record("par");
    }

    /** もう壊せない局面なら、そう知らせる。 */
    async function warnOfDeadEnd() {
      const { dead_end: deadEnd } = await consult("advise");
      if (!deadEnd || !result.hidden) return;
      const rewind = button("link level-rewind", "壊せる局面まで戻す", () => go(deadEnd.rewind));
      say(make("span", {}, view.notice, deadEnd.sentence), rewind);
    }

    // ── 読者の操作 ──

    /** 題と目標は、遊んでいる間、画面の上に残す。その下へスクロールするために、高さを CSS に渡す。 */
    function mount() {
      const brief = part("div", "brief", ...box.querySelectorAll(".level-head, .level-goal"));
      box.prepend(brief);
      starter.replaceWith(stage);
      box.style.setProperty("--brief", `${brief.offsetHeight}px`);
    }

    const currentUrl = () => `${location.href.split("#")[0]}${HASH_PREFIX}${view.address}`;

    /** `address` の局面を見せる。`isOwn` は、読者が自分で手を打って着いたことを表す。 */
    async function open(address, { isOwn = false } = {}) {
      latestTurn += 1;
      const turn = latestTurn;
      const next = await window.engine.ask(`view ${address}`);
      if (turn !== latestTurn) return;
      // 最短の手数は、設定が変われば変わる。
      if (next.restart !== view?.restart) par = null;
      view = next;
      hintsShown = 0;

      if (!stage.isConnected) mount();
      steadily(() => show(isOwn));
      try {
        history.replaceState("placed", "", currentUrl());
      } catch {
        // 続けざまに書き換えると拒否するブラウザがあるが、遊ぶのに差し支えはない。
      }
      // 探索の答えは待たない。その間も、次の手を打てる。
      if (view.breach) guarded(showBreach)(isOwn);
      else if (view.undo && !isSandbox) guarded(warnOfDeadEnd)();
    }

    async function hint() {
      const { hints, next, dead_end: deadEnd } = await consultAloud("advise");
      if (deadEnd) return warnOfDeadEnd();
      hintsShown = Math.min(hintsShown + 1, hints.length);
      say(next && make("b", {}, `ヒント ${hintsShown}/${hints.length} `), hints[hintsShown - 1]);
      if (hintsShown > 1) steadily(() => pad.hint(next));
    }

    async function explore() {
      const advice = await consultAloud("advise");
      if (advice.dead_end) return warnOfDeadEnd();
      if (advice.attack) return open(advice.attack);
      say(advice.hints[0]);
    }

    async function claim() {
      const verdict = await consultAloud("judge");
      if (verdict.holds) return showProof(verdict);
      par = verdict.par;
      showCount();
      if (par) {
        say(
          make("span", {}, make("b", {}, "壊す手順がある。"), verdict.sentence),
          shortestButton(verdict),
        );
      } else say(verdict.sentence);
      reveal(note);
    }

    async function defend() {
      const verdict = await consultAloud("judge");
      if (verdict.attack) return open(verdict.attack);
      if (verdict.holds) return showProof(verdict);
      say(verdict.sentence);
    }

    async function copyLink() {
      try {
        await navigator.clipboard.writeText(currentUrl());
        status.textContent = "リンクをコピーした。";
      } catch {
        status.textContent = `コピーできなかった。次のリンクを選択してコピーする。${currentUrl()}`;
      }
    }

    /** アドレスの局面を開けなくても、その理由を添えて、初期状態は見せる。 */
    async function openOrRestart(address) {
      try {
        await open(address);
      } catch (error) {
        await open(id);
        say(error.message);
      }
    }

    /** 目標から見せる。手のボタンが画面に入らなければ、そちらを優先する。 */
    function bringIntoView() {
      reveal(box, "start");
      // 設定のある課題は、設定を選ぶところから始める。
      const chosen = settings.element.querySelector(":checked");
      if (chosen && !view.undo && !isSandbox) return focusInPlace(chosen);
      if (board.getBoundingClientRect().bottom > innerHeight) {
        if (narrowScreen.matches) reveal(isSandbox ? setup : board, "start");
        else reveal(board);
      }
      restoreFocus();
    }

    async function start(address) {
      status.textContent = "読み込んでいる。";
      try {
        // スタイルシートと WebAssembly を、並行して読み込む。
        await Promise.all([loadStylesheet(), window.engine.ask(`view ${id}`)]);
        await openOrRestart(address);
      } catch (error) {
        status.textContent = error.message;
        box.classList.add("level-failed");
        uncoverAnswer(box);
        reveal(box);
        return;
      }
      status.textContent = "";
      box.classList.remove("level-failed");
      bringIntoView();
    }

    narrowScreen.addEventListener("change", () => {
      if (!view) return;
      drawing.draw(view);
      pad.hint(null);
    });
    box.querySelector(".level-bounds").after(starter, status);
    return start;
  }

  // ── ページ ──

  const boxes = [...document.querySelectorAll(".level")];
  /** 課題の id から、それを始める関数を引く。 */
  const starters = new Map(boxes.map((box) => [box.dataset.level, setUpLevel(box)]));
  const lostNotice = make(
    "p",
    { className: "level-lost", role: "alert", tabIndex: -1 },
    "このアドレスの課題は、今の本にはない。次の一覧から選び直す。",
  );

  function decode(address) {
    try {
      return decodeURIComponent(address);
    } catch {
      // 途中で切れたアドレスも、読めるところまで開く。
      return address;
    }
  }

  function followAddress() {
    lostNotice.remove();
    if (!location.hash.startsWith(HASH_PREFIX)) return;
    const address = decode(location.hash.slice(HASH_PREFIX.length));
    const [id] = address.split(/[~/]/);
    if (starters.has(id)) return starters.get(id)(address);

    // ほかのページの課題である。どのページにあるかは、一覧が知っている。
    const list = document.querySelector(".levels");
    if (!list) return location.replace(`playground.html${location.hash}`);
    const link = document.querySelector(`.levels li[data-level="${CSS.escape(id)}"] a`);
    if (link) return location.replace(link.href.split("#")[0] + location.hash);
    list.before(lostNotice);
    lostNotice.focus();
  }

  showProgress();
  followAddress();
  addEventListener("popstate", followAddress);
  addEventListener("storage", showProgress);
  addEventListener("pageshow", showProgress);
  addEventListener("beforeprint", () => boxes.forEach(uncoverAnswer));
}
