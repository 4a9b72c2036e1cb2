// 図を 1 手ずつ見せる。ロックの規則はここにない。
// 見せる値と文は、ビルドのときに Rust で実行した筋書きから埋め込まれたもので、
// ここでは data-slot と data-fact の名前でコピーするだけである。
// 実行のページ(runs/)はこのファイルだけを読むので、ほかのスクリプトに頼らない。
"use strict";
{
  /** 再生で 1 手を見せておく時間。手の説明を読める長さにする。単位はミリ秒。 */
  const BEAT = 1800;
  /** 履歴の項目につける印。戻ったときと読み直したときを、初めて開いたときと見分ける。 */
  const VISITED = "placed";

  /** プロパティと子を持つ要素を作る。 */
  function make(tag, properties = {}, ...children) {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  }

  const button = (className, words, onclick) =>
    make("button", { type: "button", className, onclick }, words);
  const isShown = (element) =>
    element.getClientRects().length > 0 && !element.closest("details:not([open])");
  const hasModifier = (event) => event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;

  /** アドレスの断片を書き換える。履歴は増やさない。 */
  function replaceFragment(fragment) {
    try {
      history.replaceState(VISITED, "", `${location.href.split("#")[0]}#${fragment}`);
    } catch {
      // 続けざまに書き換えると拒否するブラウザがあるが、見るのに差し支えはない。
    }
  }

  /**
   * 図の横の形か縦の形で、まだ起きていない手を薄くし、カーソルを、
   * ビルドのときに決めた位置へ動かす。
   */
  function drawStep(svg, step) {
    // data-stops は、手ごとのカーソルの位置である。
    const stops = svg.dataset.stops.split(" ").map(Number);
    // 並べた筋書きの短いほうは、最後の手で待つ。
    const at = stops[step] ?? stops.at(-1);
    svg.classList.add("pl-on");
    svg.classList.toggle("pl-end", step >= stops.length - 1);
    svg.style.setProperty("--at", `${at}px`);
    for (const part of svg.querySelectorAll("[data-step]")) {
      const partStep = Number(part.dataset.step);
      part.classList.toggle("pl-later", partStep > step);
      part.classList.toggle("pl-now", partStep === step && step > 0);
    }
  }

  /** 高さを限った縦の図を、今の手まで送る。左右に並んだ図は、手がずれないように一緒に送る。 */
  function followCursors(figure) {
    const all = [...figure.querySelectorAll(".tl-down")];
    const shown = all.filter(isShown);
    const topOf = (svg) => svg.parentElement.getBoundingClientRect().top;
    const cursorOf = (svg) => parseFloat(svg.style.getPropertyValue("--at"));
    for (const svg of shown) {
      const abreast = shown.filter((other) => topOf(other) === topOf(svg));
      scrollToCursor(svg, Math.max(...abreast.map(cursorOf)));
    }
  }

  /** 縦の図の、位置 `at` までを見せる。レーンの名前は上に残す。 */
  function scrollToCursor(svg, at) {
    const frame = svg.closest(".tl-forms");
    const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
    // カーソルの線が下の端で切れないように、2 px だけ先まで見せる。
    frame.scrollTop = at * scale - frame.clientHeight + 2;
    svg.style.setProperty("--scrolled", `${frame.scrollTop / scale}px`);
  }

  /** デモの図に、食い違う手の印と、レーンの名前の背景を足す。ふつうの図には何もしない。 */
  function prepareDemo(figure) {
    // data-parts は、2 つの筋書きが初めて食い違う手である。
    for (const part of figure.querySelectorAll(`svg [data-step="${figure.dataset.parts}"]`)) {
      part.classList.add("pl-split");
    }
    // 上に残すレーンの名前の下を、線が透けて通らないように、名前の行の高さの背景を敷く。
    for (const names of figure.querySelectorAll(".demo .tl-down .tl-names")) {
      names.insertAdjacentHTML("afterbegin", '<rect class="tl-aside" width="100%" height="24"/>');
    }
  }

  /** 図に埋め込まれた筋書き。ふつうの図には 1 つ、デモには切り替える 2 つがある。 */
  function storiesOf(figure) {
    const stories = JSON.parse(figure.querySelector("script.frames").textContent);
    // ふつうの図の時刻と文は、同じものを二度送らないように、「図を言葉で読む」から取る。
    for (const [index, item] of figure.querySelectorAll(".in-words li").entries()) {
      // 0 番のコマは始まる前の状態で、対応する項目がない。
      const frame = stories[0].frames[index + 1];
      // 項目は、時刻の要素で始まり、文で終わる。
      frame.time = item.firstChild.textContent;
      frame.words = item.lastChild.textContent.trim();
    }
    // 教訓は、最後の手でだけ見せる。
    for (const { frames, lesson } of stories) frames.at(-1).lesson = lesson;
    return stories;
  }

  /** 筋書きの、手 `step` のコマ。もう終わっていれば、最後の状態と教訓だけを残す。 */
  function frameAt({ frames }, step) {
    const { facts, lesson } = frames.at(-1);
    return frames[step] ?? { facts, lesson, words: "実行は終わっている。" };
  }

  /** 手 `step` で、項目 `element` に見せる言葉。並べた筋書きで違えば、どちらのものかを添える。 */
  function wordsFor(element, stories, step) {
    const { slot, fact, empty = "" } = element.dataset;
    // 事実は終わった筋書きにも残るが、時刻と動作は、続いている筋書きにしかない。
    const running = stories.filter(({ frames }) => step < frames.length);
    const texts = (fact || running.length === 0 ? stories : running).map((story) => {
      const frame = frameAt(story, step);
      return String((fact ? frame.facts[fact] : frame[slot]) ?? "") || empty;
    });
    if (texts.every((text) => text === texts[0])) return texts[0];
    return texts.map((text, index) => `${stories[index].name} ${text}`).join("、");
  }

  /**
   * 1 つの図の操作。印刷用のページには本のすべての図があるので、重なるおそれのある id は作らない。
   */
  class Player {
    /** 見せている手。0 は、始まる前である。 */
    step = 0;
    /** 見せている筋書きの番号。筋書きの数と同じなら、両方を並べる。初めは、最後の筋書きである。 */
    side;
    /** 再生している間の、次の手へのタイマー。 */
    timer = null;

    constructor(figure) {
      this.figure = figure;
      this.isDemo = figure.matches(".demo");
      this.panel = figure.querySelector(".pl");
      this.radios = [...figure.querySelectorAll('[type="radio"]')];
      this.stories = storiesOf(figure);
      this.side = this.stories.length - 1;

      prepareDemo(figure);
      for (const [side, radio] of this.radios.entries()) {
        radio.addEventListener("change", () => this.switchTo(side));
      }
      figure.addEventListener("keydown", (event) => this.onKey(event));
      addEventListener("resize", () => {
        if (this.panel.hidden) return;
        this.fit();
        followCursors(figure);
      });
      this.makeControls();
      this.placeControls();
      this.addOpeners();
      if (this.isDemo) this.showEnding();
    }

    /** 見せている筋書きの、最後の手。両方を並べていれば、長いほうのものである。 */
    get last() {
      const own = this.stories[this.side];
      return Math.max(...(own ? [own] : this.stories).map(({ frames }) => frames.length - 1));
    }

    /** 手を動かすボタンと、スライダーを作る。 */
    makeControls() {
      // 行き先は今の手で変わるので、関数で持つ。showControls も、押せるかどうかをこれで決める。
      const stepper = (words, destination) => ({
        destination,
        element: button("", words, () => this.stepTo(destination())),
      });
      // U+FE0E は、三角を絵文字にさせないための異体字セレクターである。
      const back = stepper("◀\uFE0E", () => this.step - 1);
      back.element.ariaLabel = "1手もどす";
      const next = stepper("1手すすめる", () => this.step + 1);
      next.element.className = "pl-next";
      this.steppers = [stepper("最初へ", () => 0), back, next, stepper("最後へ", () => this.last)];

      this.toggle = button("pl-play", "再生", () => this.togglePlaying());
      this.slider = make("input", { type: "range", min: 0, autocomplete: "off" });
      this.slider.addEventListener("input", () => this.go(Number(this.slider.value)));
      // つまんでいる間にページを動かすと、つまみが指から外れる。
      this.slider.addEventListener("change", () => this.reveal());
      this.count = make("span", { className: "pl-count" });
    }

    /** 作ったボタンとスライダーを、手の説明の前に 1 列に並べる。 */
    placeControls() {
      const buttons = this.steppers.map(({ element }) => element);
      const name = make("span", { className: "visually-hidden" }, "手");
      const row = make(
        "div",
        { className: "pl-row" },
        make("div", { className: "pl-buttons" }, ...buttons, this.toggle),
        make("label", { className: "pl-slider" }, name, this.slider),
        this.count,
      );
      this.panel.querySelector(".pl-told").before(row);
    }

    /** 開くボタンと閉じるボタン。どちらも押すと消えるので、フォーカスを移す。 */
    addOpeners() {
      const start = button("pl-start", "再生する", () => {
        this.open();
        // デモには状態の欄があるので、始まる前の値から見せる。
        this.play(this.isDemo ? 0 : 1);
        this.toggle.focus();
        this.reveal();
      });
      const open = button("pl-open", "1 手ずつ見る", () => {
        this.open();
        this.go(0);
        this.panel.querySelector(".pl-next").focus();
        this.reveal();
      });
      const close = button("pl-close", "全体を見る", () => {
        this.close();
        open.focus();
      });
      const home = this.figure.querySelector(".pl-head") ?? this.figure;
      home.append(make("div", { className: "pl-openers" }, start, open));
      this.count.after(close);
    }

    /** 図とボタンが一緒に見えるところまで、ページを送る。読者が押したときにだけ呼ぶ。 */
    reveal() {
      const drawing = this.figure.querySelector(".pl-runs, .tl-forms");
      // 両方が画面に入らなければ、ボタンを優先する。
      for (const part of [drawing, this.panel]) {
        part.scrollIntoView({ block: "nearest", behavior: "instant" });
      }
    }

    /** 縦の図を、操作の欄と一緒に画面に入る高さに限る。デモの高さは、player.css が決める。 */
    fit() {
      if (this.isDemo) return;
      const frame = this.figure.querySelector(".tl-forms");
      const bottomOf = (element) => element.getBoundingClientRect().bottom;
      frame.classList.toggle("pl-window", isShown(frame.querySelector(".tl-down")));
      frame.style.setProperty("--below", `${bottomOf(this.panel) - bottomOf(frame)}px`);
    }

    /** 操作の欄と、開くボタンのどちらか一方を見せる。 */
    setOpen(isOpen) {
      this.panel.hidden = !isOpen;
      this.figure.classList.toggle("pl-live", isOpen);
      for (const opener of this.figure.querySelectorAll(".pl-start, .pl-open")) {
        opener.hidden = isOpen;
      }
    }

    /** 1 手ずつ見せる状態にする。 */
    open() {
      this.setOpen(true);
      // 図の余白をクリックしたときにフォーカスが本文に移ると、←/→ でページがめくられてしまう。
      this.figure.tabIndex = -1;
      this.fit();
      this.show();
    }

    /** 図の全体を見せる状態に戻す。 */
    close() {
      this.pause();
      this.setOpen(false);
      this.showEnding();
      this.figure.removeAttribute("tabindex");
      for (const svg of this.figure.querySelectorAll("svg.tl")) svg.classList.remove("pl-on");
      replaceFragment(this.figure.id);
    }

    /** 閉じた図に添える結末と状態を、最後の手のものにする。 */
    showEnding() {
      this.step = this.last;
      this.show();
    }

    clamp(step) {
      return Math.min(Math.max(step, 0), this.last);
    }

    /** 再生を止めて、手 `step` を見せ、アドレスに残す。 */
    go(step, side = this.side) {
      this.pause();
      this.side = side;
      this.step = this.clamp(step);
      this.show();
      const suffix = this.radios[side] ? `:${this.radios[side].value}` : "";
      replaceFragment(`${this.figure.id}:${this.step}${suffix}`);
    }

    /** 端を越えて動かそうとしたときは、何もしない。 */
    stepTo(step) {
      if (this.clamp(step) === this.step) return;
      this.go(step);
      this.reveal();
    }

    /** 同じ手のまま、筋書きを切り替える。閉じた図では、結末を見せる。 */
    switchTo(side) {
      if (this.panel.hidden) {
        this.side = side;
        this.showEnding();
        return;
      }
      this.go(this.step, side);
      this.reveal();
    }

    /** 手 `from` から、最後の手まで再生する。 */
    play(from) {
      this.go(from);
      if (this.step === this.last) return;
      this.timer = setTimeout(() => this.play(this.step + 1), BEAT);
      this.toggle.textContent = "止める";
    }

    pause() {
      clearTimeout(this.timer);
      this.timer = null;
      this.toggle.textContent = "再生";
    }

    togglePlaying() {
      if (this.timer) this.pause();
      // 最後の手まで来ていれば、初めから再生する。
      else this.play(this.step < this.last ? this.step + 1 : 0);
      this.reveal();
    }

    /** スペースで再生と停止を切り替え、矢印、Home、End で手を動かす。 */
    onKey(event) {
      if (this.panel.hidden || hasModifier(event)) return;
      if (event.key === " " && [this.figure, this.slider].includes(event.target)) {
        event.preventDefault();
        this.togglePlaying();
        return;
      }
      const destination = {
        ArrowLeft: this.step - 1,
        ArrowRight: this.step + 1,
        Home: 0,
        End: this.last,
      }[event.key];
      // 切り替えとスライダーは、矢印で自分で動く。
      if (destination === undefined || event.target.matches("input")) return;
      event.preventDefault();
      this.stepTo(destination);
    }

    /** 今の手と筋書きで、図と文を描き直す。 */
    show() {
      const { figure, stories, step, side } = this;
      const showsBoth = side === stories.length;
      const sentences = stories.map((story) => frameAt(story, step).words);
      const isApart = sentences.some((sentence) => sentence !== sentences[0]);
      // クラスの意味は、player.css の冒頭にある。
      figure.classList.toggle("pl-midway", step < this.last);
      figure.classList.toggle("pl-both", showsBoth);
      figure.classList.toggle("pl-apart", showsBoth && isApart);
      figure.classList.toggle("pl-parting", showsBoth && step === Number(figure.dataset.parts));
      for (const part of this.panel.querySelectorAll("[data-side]")) {
        const own = Number(part.dataset.side);
        part.hidden = !showsBoth && own !== side;
        part.classList.toggle("pl-over", step >= stories[own].frames.length);
      }
      this.showSlots();
      this.showControls();
      if (this.panel.hidden) return;
      for (const svg of figure.querySelectorAll("svg.tl")) drawStep(svg, step);
      followCursors(figure);
    }

    /** 文と値の項目を書き直し、前の手から変わったものに印をつける。 */
    showSlots() {
      const { step } = this;
      for (const slot of this.figure.querySelectorAll("[data-slot], [data-fact]")) {
        const side = slot.closest("[data-side]")?.dataset.side ?? this.side;
        // 両方を並べているとき、どちらの側にも属さない項目には、自分の筋書きがない。
        const own = this.stories[side];
        const stories = own ? [own] : this.stories;
        const words = wordsFor(slot, stories, step);
        const hasChanged = step > 0 && words !== wordsFor(slot, stories, step - 1);
        slot.textContent = words;
        slot.classList.toggle("pl-changed", hasChanged);
        // effect の項目は、必ずどちらかの筋書きに属する。
        if (slot.dataset.slot === "effect") slot.dataset.impact = frameAt(own, step).impact ?? "";
      }
    }

    /** 時刻は文の項目から読むので、`showSlots` のあとで呼ぶ。 */
    showControls() {
      // disabled にするとフォーカスが失われ、キーボードで続けられない。
      for (const { element, destination } of this.steppers) {
        element.ariaDisabled = this.clamp(destination()) === this.step;
      }
      for (const [side, radio] of this.radios.entries()) radio.checked = side === this.side;
      this.count.textContent = `${this.step} / ${this.last}`;
      this.slider.max = this.last;
      this.slider.value = this.step;
      const time = this.panel.querySelector(".t").textContent;
      this.slider.ariaValueText = `${this.last} 手のうち ${this.step} 手目、${time}`;
    }
  }

  /** 動かせる図。id で引く。 */
  const players = new Map();
  for (const script of document.querySelectorAll("script.frames")) {
    const player = new Player(script.closest("figure"));
    players.set(player.figure.id, player);
  }

  // ── アドレスと、文の中の値 ──

  /**
   * `#図の id:手:切り替え` の指す図をその手へ動かし、図を返す。
   * そういう断片でなければ、null を返す。
   */
  function moveTo(fragment) {
    const [id, step, sideName] = fragment.slice(1).split(/:|%3A/i);
    // 畳まれたままの図は測れないので、先に開く。
    const fold = document.getElementById(id)?.closest("details:has(> figure.timeline)");
    if (fold) fold.open = true;

    const player = players.get(id);
    if (!player || !/^\d+$/.test(step)) return null;
    const side = player.radios.findIndex((radio) => radio.value === sideName);
    player.open();
    // 切り替えの指定がなければ、開いたときと同じ、最後の筋書きを見せる。
    player.go(Number(step), side < 0 ? player.stories.length - 1 : side);
    return player.figure;
  }

  function scrollToFigure(figure) {
    figure.focus({ preventScroll: true });
    figure.scrollIntoView({ behavior: "instant" });
    players.get(figure.id).reveal();
  }

  /** アドレスが図の手を指していれば、その手を見せる。 */
  function followAddress() {
    // 戻ったときと読み直したときは state があり、読んでいたところをブラウザが覚えている。
    const isRevisit = Boolean(history.state);
    const figure = moveTo(location.hash);
    if (figure && !isRevisit) scrollToFigure(figure);
  }

  /** 図の、手 `step` のところが見えているか。縦の図は長いので、その手の行だけを見る。 */
  function isInView(figure, step) {
    const svg = [...figure.querySelectorAll("svg.tl")].find(isShown);
    // パズルの答えの図は、畳まれていることがある。
    if (!svg) return false;
    const part = svg.querySelector(`.tl-down .tl-words > [data-step="${step}"]`) ?? svg;
    const { top, bottom } = part.getBoundingClientRect();
    return top >= document.querySelector(".bar").offsetHeight && bottom <= innerHeight;
  }

  /** 文の中の値を押すと、図がその手へ動くようにする。 */
  function linkValue(link) {
    const figure = document.querySelector(link.hash);
    // data-at は「手」か「手:切り替え」なので、頭の数だけを読む。
    const step = parseInt(link.dataset.at);
    // link.hash に書くと href が絶対 URL になり、紙では外へのリンクとして刷られてしまう。
    link.setAttribute("href", `${link.hash}:${link.dataset.at}`);
    link.title = `${figure.ariaLabel} の ${step} 手目`;
    link.addEventListener("click", (event) => {
      if (hasModifier(event)) return;
      event.preventDefault();
      const reading = location.href;
      // 図が開いて高さが変わっても、読んでいる行は動かさない。
      const { top } = link.getBoundingClientRect();
      moveTo(link.hash);
      scrollBy({ top: link.getBoundingClientRect().top - top, behavior: "instant" });
      // 縦の図は枠の中で動くので、見えるかどうかは、動かしたあとでないと分からない。
      if (isInView(figure, step)) return;
      // 「戻る」で読んでいた行へ帰れるように、moveTo が書き換えた履歴を戻してから足す。
      const destination = location.href;
      history.replaceState(history.state, "", reading);
      history.pushState(VISITED, "", destination);
      scrollToFigure(figure);
    });
  }

  followAddress();
  addEventListener("popstate", followAddress);
  document.querySelectorAll("a[data-at]").forEach(linkValue);
}
