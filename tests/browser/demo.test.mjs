// 図のプレイヤーとデモ。キーボードだけで両方の結末まで行け、アドレスで手を指せ、
// スクリプトがなくても図が残る。
import assert from "node:assert/strict";
import {
  assertAccessible,
  assertOnScreen,
  attributes,
  button,
  focusedText,
  hashOf,
  historyLength,
  pathOf,
  pressKeys,
  probe,
  radio,
  rectOf,
} from "./lib/page.mjs";
import { FRESH, NO_SCRIPT, PHONE, scenario, screenOf } from "./lib/scenario.mjs";

/** フェンシングの無(off)、有(on)、両方(both)を切り替えられる図。 */
const DEMO = "#demo-fencing";
/** `DEMO` のフェンシング無と `FIGURE` の、最後の手の番号。古い書き込みが届く。 */
const LAST_STEP = 7;
/** フェンシング有の、最後の手の番号。拒否された A が、やり直して書く。 */
const RETRIED = 10;
/** 結末の欄のクラス。フェンシング無では害が起き、有では守られる。 */
const HARM = "outcome tl-harm";
const SAFE = "outcome tl-safe";
/** ふつうの図の並ぶページと、その 2 つの図。 */
const PLAIN_PAGE = "double-acquisition.html";
const FIGURE = "#fig-double-acquisition-gc_pause";
const OTHER_FIGURE = "#fig-double-acquisition-check_then_pause";

/** デモのあるページを開き、デモを返す。断片は `#図の id:手:切り替え` の形である。 */
async function openDemo(page, fragment = "") {
  await page.goto(`fencing.html${fragment}`);
  return page.locator(DEMO);
}

/**
 * 見せている項目の言葉を、項目の名前で引けるようにする。両方を並べていれば、2 つを「 / 」でつなぐ。
 */
function shownIn(figure) {
  return figure.locator("[data-slot], [data-fact]").evaluateAll((slots) => {
    const shown = {};
    for (const slot of slots.filter((slot) => slot.parentElement.checkVisibility())) {
      const name = slot.dataset.slot ?? slot.dataset.fact;
      shown[name] = [shown[name], slot.textContent].filter(Boolean).join(" / ");
    }
    return shown;
  });
}

/** `expected` に挙げた項目が、そのとおりに見えていること。 */
async function assertShown(figure, expected) {
  const shown = await shownIn(figure);
  for (const [name, words] of Object.entries(expected)) {
    // 見えていない項目は、空の項目と同じに扱う。
    assert.equal(shown[name] ?? "", String(words), name);
  }
}

/** `figure` が、手 `last` まである筋書きの、手 `step` を見せていること。 */
async function assertStep(figure, step, last = LAST_STEP) {
  assert.equal(await figure.locator(".pl-count").innerText(), `${step} / ${last}`);
}

const outcomesOf = (figure) => attributes(figure.locator(".outcome:visible"), "class");
const stepTo = (figure, step) => figure.locator(".pl-slider input").fill(String(step));

/** 2 つの図が左右に並び、どちらにもある手の番号が、同じ高さにあること。 */
async function assertAligned(demo) {
  const [off, on] = await demo
    .locator("svg:visible")
    .evaluateAll((all) =>
      all.map((svg) =>
        Array.from(
          svg.querySelectorAll(".tl-step .tl-clock"),
          (it) => it.getBoundingClientRect().top,
        ),
      ),
    );
  assert.equal(off.length, LAST_STEP);
  off.forEach((top, step) => assert.ok(Math.abs(top - on[step]) < 0.5, `${top} と ${on[step]}`));
}

scenario(
  "デモはフェンシング有の全体を見せて開き、再生すると始まる前から進む",
  { ...FRESH, ...PHONE },
  async (page) => {
    await page.clock.install({ time: 0 });
    const demo = await openDemo(page);
    await page.clock.pauseAt(3_600_000);
    assert.deepEqual(await outcomesOf(demo), [SAFE]);
    await assertShown(demo, { 値: 92, 最大: 3 });
    assert.equal(await demo.locator(".pl:visible, .pl-on").count(), 0);
    const frame = await rectOf(demo.locator(".tl-forms:visible"));
    assert.equal(frame.height, (await rectOf(demo.locator("svg:visible"))).height);

    await button(demo, "再生する").press("Enter");
    await assertStep(demo, 0, RETRIED);
    await page.clock.runFor(60_000);
    await assertStep(demo, RETRIED, RETRIED);
    assert.ok((await shownIn(demo)).lesson);
  },
);

scenario("両方を並べたときと紙では、2 つの図の同じ手が同じ高さに並ぶ", async (page) => {
  const demo = await openDemo(page);
  await radio(demo, "両方").check();
  await assertAligned(demo);
  await openDemo(page, `${DEMO}:${RETRIED}:both`);
  await assertAligned(demo);
  await radio(demo, "無").check();
  await page.emulateMedia({ media: "print" });
  await assertAligned(demo);
});

scenario(
  "手 0 のフェンシング無から、キーボードだけで両方の結末まで行け、履歴は増えない",
  async (page) => {
    const demo = await openDemo(page);
    const length = await historyLength(page);

    await radio(demo, "有").press("ArrowLeft");
    assert.equal(await hashOf(page), "");
    await button(demo, "1 手ずつ見る").press("Enter");

    // 初めは手 0 で、ロックは空いており、前へは戻れない。
    await assertStep(demo, 0);
    await assertShown(demo, {
      持ち主: "(空き)",
      トークン: "—",
      期限: "—",
      値: 100,
      つもり: "なし",
    });
    assert.equal(await button(demo, "1手もどす").getAttribute("aria-disabled"), "true");

    // → で害の結末まで進む。1 回多く押しても、最後の手を越えない。
    await button(demo, "最初へ").focus();
    for (let press = 1; press <= LAST_STEP + 1; press += 1) {
      await page.keyboard.press("ArrowRight");
      await assertStep(demo, Math.min(press, LAST_STEP));
    }
    const [off, on] = JSON.parse(await demo.locator(".frames").textContent());
    await assertShown(demo, { 値: 97, lesson: off.lesson });
    assert.equal(await hashOf(page), `${DEMO}:7:off`);

    // Shift+Tab で切り替えへ移り、→ で「有」を選ぶ。同じ手のままなので、同じ書き込みの拒否が見える。
    await pressKeys(page, "Shift+Tab", "ArrowRight");
    await assertStep(demo, LAST_STEP, RETRIED);
    await assertShown(demo, { 値: 95, 拒否数: 1 });

    // ボタンへ移って End で結末まで進み、切り替えに戻る。
    await pressKeys(page, "Tab", "End", "Shift+Tab");
    await assertShown(demo, {
      値: 92,
      正しい値: 92,
      拒否数: 1,
      lesson: on.lesson,
    });
    assert.equal(await hashOf(page), `${DEMO}:${RETRIED}:on`);
    assert.match(
      await demo.locator(".tl-scroll:visible").getAttribute("aria-label"),
      /^フェンシング有/,
    );

    // もう一度 → を押すと、「両方」になる。
    await page.keyboard.press("ArrowRight");
    assert.deepEqual(await outcomesOf(demo), [HARM, SAFE]);

    // Tab で「最初へ」のボタンに戻り、Home で手 0 へ動く。
    await pressKeys(page, "Tab", "Home");
    await assertStep(demo, 0, RETRIED);
    // 手 0 での ← は、ページをめくらない。End で最後へ動く。
    await pressKeys(page, "ArrowLeft", "End");
    await assertStep(demo, RETRIED, RETRIED);
    // Enter で「最初へ」を押し、→ で 1 手進む。
    await pressKeys(page, "Enter", "ArrowRight");
    await assertStep(demo, 1, RETRIED);

    // ここまでの操作で、ページは移らず、履歴も増えていない。
    assert.equal(pathOf(page), "fencing.html");
    assert.equal(await historyLength(page), length);
  },
);

scenario("どの手でも埋め込まれた値を見せ、結末と持ち帰る文は最後の手でだけ出す", async (page) => {
  const demo = await openDemo(page, `${DEMO}:0`);
  // 埋め込まれた筋書きは、フェンシング無、有の順である。
  const sides = JSON.parse(await demo.locator(".frames").textContent());
  for (const [index, outcome] of [HARM, SAFE].entries()) {
    const { name, frames, lesson } = sides[index];
    await radio(demo, name).check();
    for (const { step, time, action, verdict, effect, words, facts } of frames) {
      await stepTo(demo, step);
      // 説明の項目のうち、この手にあるものと、状態の欄の項目を、すべて比べる。
      const told = Object.entries({ time, action, verdict, effect, words }).filter(
        ([, text]) => text,
      );
      // フェンシング無は、トークンを使わない。
      const panel = outcome === HARM ? { トークン: "—", 最大: "—", ...facts } : facts;
      assert.equal(Object.keys(panel).length, 9, "状態の欄の項目が足りない");
      await assertShown(demo, { ...Object.fromEntries(told), ...panel });

      const isLast = step === frames.length - 1;
      assert.deepEqual(await outcomesOf(demo), isLast ? [outcome] : []);
      assert.equal((await demo.innerText()).includes(lesson), isLast);
    }
    assert.ok(
      await demo.locator("[aria-live]").getByText(lesson).isVisible(),
      "持ち帰る文が、読み上げられない",
    );
  }
});

scenario(
  "両方を並べると、2 つの図が一緒に進み、初めて食い違う手に印がつき、1 画面に収まる",
  async (page) => {
    const demo = await openDemo(page, `${DEMO}:0:both`);
    const told = demo.locator(".pl-told");
    for (let step = 0; step <= RETRIED; step += 1) {
      await stepTo(demo, step);
      // まだ起きていない手(.pl-later)は、それぞれの図の残りの手である。
      assert.equal(
        await demo.locator("svg:visible .tl-words > .pl-later").count(),
        Math.max(LAST_STEP - step, 0) + (RETRIED - step),
      );
      const words = await told.innerText();
      assert.equal(words.includes("ここから食い違う"), step === LAST_STEP);
      // 説明はふつう 2 行で、無と有で違う手だけ 3 行になる。手 6 までは、トークンの有無だけが違う。
      const isApart = [1, 4, 5].includes(step) || step >= LAST_STEP;
      const filledLines = words.match(/^.*\S.*$/gm);
      assert.equal(filledLines.length, isApart ? 3 : 2, `手 ${step}`);
    }

    // 最後の手では、違う値を並べ、同じ値は 1 つだけ見せる。
    await assertShown(demo, { action: "A: 書込 92", 値: "無 97、有 92", 正しい値: 92 });
    assert.equal(await hashOf(page), `${DEMO}:${RETRIED}:both`);
    const parts = await demo.locator(":is(.pl-next, rect.tl-badge, .outcome):visible").all();
    // 進めるボタンが 1 つと、図ごとの印と結末である。
    assert.equal(parts.length, 5);
    for (const part of parts) await assertOnScreen(part);
  },
);

scenario(
  "余白、スライダー、押せなくなったボタンのどこからでも、キーボードで続けられる",
  async (page) => {
    const demo = await openDemo(page, `${DEMO}:0:off`);

    // 余白として、状態の欄の、操作できない文字をクリックする。
    await demo.locator(".pl-panel dt").first().click();
    await page.keyboard.press("ArrowRight");
    await assertStep(demo, 1);

    // スライダーで、手 1 から 2 手進む。次に、最後へ動いて 1 手戻る。
    const slider = demo.getByRole("slider", { name: "手", exact: true });
    await slider.focus();
    await pressKeys(page, "ArrowRight", "ArrowRight");
    assert.equal(await slider.getAttribute("aria-valuetext"), "7 手のうち 3 手目、10 秒");
    await pressKeys(page, "End", "ArrowLeft");
    await assertStep(demo, 6);

    // 1 回目の Enter で最後の手に着く。押せなくなったボタンも、フォーカスは保つ。
    const next = button(demo, "1手すすめる");
    await next.focus();
    await pressKeys(page, "Enter", "Enter");
    await assertStep(demo, LAST_STEP);
    assert.equal(await next.getAttribute("aria-disabled"), "true");
    assert.equal(await focusedText(page), "1手すすめる");
    await page.keyboard.press("ArrowLeft");
    assert.equal(await next.getAttribute("aria-disabled"), "false");
  },
);

scenario(
  "断片で手と切り替えを指すと、そこまでスクロールし、キーボードで続けられる",
  async (page) => {
    // 読めない断片と、手のない断片では、全体を見せたままである。
    for (const fragment of ["#%E0%A4%A", `${DEMO}:x`, DEMO, `${DEMO}:`]) {
      const demo = await openDemo(page, fragment);
      assert.ok(await demo.locator(".pl").isHidden(), fragment);
    }

    // 最初の 1 つはページを読み込むときに、残りは読み込んだページの中で指す。
    await page.goto("about:blank");
    // 断片の後半と、見せるべき手と切り替え。切り替えの既定は「有」で、大きすぎる手は最後になる。
    for (const [suffix, step, side] of [
      [":5:on", 5, "有"],
      ["%3A6%3Aon", 6, "有"],
      [":7:both", 7, "両方"],
      [":4:off", 4, "無"],
      [":3", 3, "有"],
      [":99:on", RETRIED, "有"],
    ]) {
      const demo = await openDemo(page, DEMO + suffix);
      const last = side === "無" ? LAST_STEP : RETRIED;
      await assertStep(demo, step, last);
      assert.ok(await radio(demo, side).isChecked(), suffix);

      // 図は画面の上端から 200 px 以内に来て、フォーカスを受け取る。
      const { top } = await rectOf(demo);
      assert.ok(top >= 0 && top < 200, `${suffix}: 上端が ${top}`);
      await page.keyboard.press("ArrowLeft");
      await assertStep(demo, step - 1, last);
      // 次の断片でもフォーカスが図へ移ることを確かめるために、図の外へ出しておく。
      await page.locator("main").evaluate((main) => main.focus());
    }
  },
);

scenario("ふつうの図は押すまで全体のままで、開いても戻してもフォーカスを失わない", async (page) => {
  await page.goto(PLAIN_PAGE + FIGURE);
  const figure = page.locator(FIGURE);
  assert.equal(await figure.locator(".pl:visible, .pl-later").count(), 0);

  // 開くとフォーカスが「1手すすめる」に移るので、Enter だけで進める。ほかの図は開かない。
  await button(figure, "1 手ずつ見る").press("Enter");
  assert.equal(await focusedText(page), "1手すすめる");
  await pressKeys(page, "Enter", "Enter");
  await assertStep(figure, 2);
  assert.equal(await hashOf(page), `${FIGURE}:2`);
  assert.ok(await page.locator(`${OTHER_FIGURE} .pl`).isHidden());

  // 閉じると、フォーカスは開くボタンに戻る。
  await button(figure, "全体を見る").press("Enter");
  assert.equal(await focusedText(page), "1 手ずつ見る");
  assert.equal(await figure.locator(".pl-cursor:visible").count(), 0);
  assert.equal(await hashOf(page), FIGURE);
});

/** 見えている、害の印の数、矢印の色の数、結末。 */
async function harmIn(figure) {
  const drawn = await figure.locator(".tl-across").evaluate((svg) => {
    // 水平な線は高さが 0 なので、Playwright の :visible では見えないことになる。
    const marks = [...svg.querySelectorAll(".tl-badge-word, .tl-strike")].filter((mark) =>
      mark.checkVisibility({ visibilityProperty: true }),
    );
    const colours = new Set(
      Array.from(svg.querySelectorAll(".tl-arrow"), (arrow) => getComputedStyle(arrow).stroke),
    );
    return { marks: marks.length, colours: colours.size };
  });
  return { ...drawn, outcomes: await outcomesOf(figure) };
}

scenario("害の印と結末は、その手まで伏せ、全体に戻したときと紙では見せる", async (page) => {
  await page.goto(`${PLAIN_PAGE}${FIGURE}:6`);
  const figure = page.locator(FIGURE);
  const revealed = { marks: 2, colours: 2, outcomes: [HARM] };

  // 害は、最後の手 7 で起きる。手 6 では、印も、害の色の矢印もない。
  assert.deepEqual(await harmIn(figure), { marks: 0, colours: 1, outcomes: [] });
  await page.keyboard.press("ArrowRight");
  assert.deepEqual(await harmIn(figure), revealed);
  await assertShown(figure, { effect: "更新の消失" });

  // 手 0 に戻しても、紙では操作の部品が消え、先の手も薄くならない。
  await page.keyboard.press("Home");
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator(":is(.pl, .pl-cursor, .pl-open):visible").count(), 0);
  const opacities = await figure
    .locator(".pl-later")
    .evaluateAll((parts) => parts.map((part) => getComputedStyle(part).opacity));
  assert.deepEqual(new Set(opacities), new Set(["1"]));

  // 画面でも、全体に戻せば見える。
  await page.emulateMedia({ media: "screen" });
  await button(figure, "全体を見る").click();
  assert.deepEqual(await harmIn(figure), revealed);
});

scenario(
  "再生は押したときだけ始まり、キーボードでも止められ、ほかの操作と最後の手で止まる",
  FRESH,
  async (page) => {
    // 時計を止める。再生は、テストが時計を進めた分だけ進む。
    await page.clock.install({ time: 0 });
    await page.goto(PLAIN_PAGE);
    // 過去の時刻では止められないので、読み込みにかかる時間より十分に先で止める。
    await page.clock.pauseAt(3_600_000);
    const figure = page.locator(FIGURE);
    /** 時計を進めると、手が `step` に、再生のボタンの言葉が `label` になること。 */
    const assertAfter = async (milliseconds, step, label) => {
      await page.clock.runFor(milliseconds);
      await assertStep(figure, step);
      assert.equal(await figure.locator(".pl-play").textContent(), label);
    };

    // 手 1 から始まる。1 手は 1.8 秒(theme/player.js の BEAT)なので、4 秒で 2 手進む。
    await button(figure, "再生する").press("Enter");
    await assertAfter(0, 1, "止める");
    await assertAfter(4000, 3, "止める");

    // フォーカスは「止める」にあり、Space で止まる。5 手分の 9 秒がたっても、進まない。
    await page.keyboard.press("Space");
    await assertAfter(9000, 3, "再生");

    // 図の上の Space で手 4 から再開し、← を押すと、1 手戻って止まる。
    await figure.press("Space");
    await page.keyboard.press("ArrowLeft");
    await assertAfter(9000, 3, "再生");

    // 最後の手で止まり、もう一度押すと、手 0 からやり直す。
    await button(figure, "再生").press("Enter");
    await assertAfter(60_000, LAST_STEP, "再生");
    await page.keyboard.press("Enter");
    await assertAfter(0, 0, "止める");
  },
);

for (const [width, colorScheme] of [
  [1280, "light"],
  [390, "dark"],
]) {
  scenario(
    `幅 ${width}: 手を進めるとカーソルだけが動き、どの場面でも axe の誤りがない`,
    { ...screenOf(width, 844), colorScheme },
    async (page) => {
      await openDemo(page, `${DEMO}:0:off`);
      assert.deepEqual(await probe(page, "cursor", DEMO), []);

      // デモの途中、結末、両方を並べた場面と、ふつうの図の途中を調べる。
      for (const fragment of [
        `${DEMO}:3:off`,
        `${DEMO}:${RETRIED}:on`,
        `${DEMO}:${RETRIED}:both`,
        "#fig-fencing-delayed_packet:3",
      ]) {
        await openDemo(page, fragment);
        const [figureSelector] = fragment.split(":");
        await assertAccessible(page, figureSelector);
      }
      assert.deepEqual(await probe(page, "player"), []);
    },
  );
}

scenario("スマートフォンでは、指で進められる", PHONE, async (page) => {
  const demo = await openDemo(page, `${DEMO}:0:off`);
  await demo.locator(".pl-next").tap();
  await radio(demo, "有").tap();
  // タップによるクリックは、指を離したあとに遅れて届くことがある。
  await page.waitForURL(({ hash }) => hash === `${DEMO}:1:on`);
});

// どれも、画面からブラウザの帯を除いた大きさである。
for (const screen of [
  { ...PHONE, ...screenOf(390, 664) },
  screenOf(1024, 600),
  screenOf(1280, 600),
]) {
  scenario(`幅 ${screen.viewport.width} で、ボタンと今の手が一緒に見える`, screen, async (page) => {
    for (const side of ["off", "on", "both"]) {
      for (const step of [LAST_STEP, RETRIED]) {
        const demo = await openDemo(page, `${DEMO}:${step}:${side}`);
        const parts = await demo
          .locator(".pl-next, .pl-told, svg:visible .tl-words > .pl-now")
          .all();
        assert.ok(parts.length > 2);
        for (const part of parts) await assertOnScreen(part);
      }
    }
  });
}

for (const screen of [{ ...PHONE, ...screenOf(375, 553) }, screenOf(1366, 650)]) {
  const { width } = screen.viewport;
  scenario(`幅 ${width} の短い説明は、誰の手かを述べ、両方では行を分ける`, screen, async (page) => {
    for (const step of [LAST_STEP, RETRIED]) {
      const demo = await openDemo(page, `${DEMO}:${step}:both`);
      assert.match((await shownIn(demo)).action, /^A: /);
      const lines = await demo.locator(".pl-told > p").all();
      const [act, off, on] = await Promise.all(lines.map(rectOf));
      assert.ok(act.bottom <= off.top && off.bottom <= on.top, `手 ${step}`);
      assert.equal(await demo.locator(".pl-said .pl-name:visible").count(), 2);
    }
  });
}

scenario("light-dark() と checkVisibility() がなくても、同じ色で動く", FRESH, async (page) => {
  async function colours() {
    const seen = [];
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      const parts = (await openDemo(page, `${DEMO}:7:on`)).locator("svg *");
      seen.push(await parts.evaluateAll((all) => all.map((it) => getComputedStyle(it).fill)));
    }
    return seen;
  }
  const modern = await colours();
  await page.addInitScript(() => delete Element.prototype.checkVisibility);
  await page.route("**/*.css", async (route) => {
    const css = await (await route.fetch()).text();
    await route.fulfill({ contentType: "text/css", body: css.replaceAll("light-dark(", "none(") });
  });
  await page.reload();
  assert.deepEqual(await colours(), modern);
});

scenario("スクリプトがなければ、2 つの図と結びの文が残る", NO_SCRIPT, async (page) => {
  const demo = await openDemo(page, `${DEMO}:5:on`);
  await assertAligned(demo);
  assert.deepEqual(await outcomesOf(demo), [HARM, SAFE]);
  assert.ok(await demo.locator(".takeaway").isVisible());
  assert.equal(await page.locator(".pl:visible, .pl-open").count(), 0);
});
