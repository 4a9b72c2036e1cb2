// 図のプレイヤーとデモ。鍵だけで両方の結末まで行け、手を指せ、スクリプトがなくても表が残る。
import assert from "node:assert/strict";
import { axe, scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);

const DEMO = "#demo-fencing";
/* ふつうの図の並ぶページと、その 2 つの図。 */
const PLAIN = "double-acquisition.html";
const FIG = "#fig-double-acquisition-gc_pause";
const OTHER = "#fig-double-acquisition-check_then_pause";
const open = async (page, to = "fencing.html") => {
  await page.goto("about:blank");
  await page.goto(book.url(to));
};
const hash = (page) => page.evaluate(() => location.hash);
/* 見せている項目の言葉。両方を並べていれば、2 つになる。 */
const slot = async (page, name, figure = DEMO) => {
  const slots = page.locator(`${figure} [data-slot="${name}"]`);
  const texts = await slots.evaluateAll((all) =>
    all.filter((one) => one.parentElement.checkVisibility()).map((one) => one.textContent),
  );
  return texts.join(" / ");
};
/* 見せている結末が、害か保護か。 */
const outcome = (page, figure = DEMO) =>
  page
    .locator(`${figure} .outcome:visible`)
    .evaluateAll((all) => all.map((one) => one.classList[1]).join(" / "));
const fact = (page, name) => page.locator(`${DEMO} [data-fact="${name}"]`).innerText();
const count = (page, figure = DEMO) => page.locator(`${figure} .pl-count`).innerText();
const button = (page, name, figure = DEMO) =>
  page.locator(figure).getByRole("button", { name, exact: true });
const radio = (page, name) => page.locator(DEMO).getByRole("radio", { name, exact: true });
const focused = (page) =>
  page.evaluate(() => document.activeElement.textContent || document.activeElement.value);

scenario("初めは手 0、フェンシング無。断片は付かない", {}, async (page) => {
  await open(page);
  assert.equal(await count(page), "手 0 / 7");
  assert.ok(await radio(page, "無").isChecked());
  const names = [
    "持ち主",
    "トークン",
    "期限",
    "現在",
    "値",
    "正しい値",
    "最大",
    "拒否数",
    "つもり",
  ];
  assert.deepEqual(await Promise.all(names.map((name) => fact(page, name))), [
    "(空き)",
    "—",
    "—",
    "0",
    "100",
    "100",
    "0",
    "0",
    "なし",
  ]);
  assert.equal((await outcome(page)) + (await slot(page, "lesson")), "");
  assert.equal(await hash(page), "");
  assert.equal(await button(page, "1手もどす").getAttribute("aria-disabled"), "true");
  assert.ok(!(await page.locator(`${DEMO} .demo-steps`).isVisible()));
});

scenario(
  "キーボードだけで、両方の結末まで行ける。ページはめくられず、履歴も増えない",
  {},
  async (page) => {
    await open(page);
    const before = await page.evaluate(() => history.length);
    await button(page, "最初へ").focus();
    for (let step = 1; step <= 7; step += 1) {
      await page.keyboard.press("ArrowRight");
      assert.equal(await count(page), `手 ${step} / 7`);
    }
    await page.keyboard.press("ArrowRight");
    assert.equal(await outcome(page), "tl-harm");
    assert.equal(await fact(page, "値"), "97");
    assert.equal(await hash(page), "#demo-fencing:7:off");
    await page.keyboard.press("Shift+Tab");
    await page.keyboard.press("ArrowRight"); // 切り替えの上では、切り替えを選ぶ
    assert.ok(await radio(page, "有").isChecked());
    assert.equal(await count(page), "手 7 / 7");
    assert.equal(await outcome(page), "tl-safe");
    assert.equal(await slot(page, "verdict"), "拒否 1 < 2");
    assert.deepEqual([await fact(page, "値"), await fact(page, "拒否数")], ["95", "1"]);
    assert.equal(await hash(page), "#demo-fencing:7:on");
    await page.keyboard.press("ArrowRight");
    assert.ok(await radio(page, "両方").isChecked());
    assert.equal(await outcome(page), "tl-harm / tl-safe");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Home");
    assert.equal(await count(page), "手 0 / 7");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("End");
    await page.keyboard.press("Enter"); // 最初へ
    assert.equal(await count(page), "手 0 / 7");
    await page.keyboard.press("ArrowRight");
    assert.equal(await count(page), "手 1 / 7");
    assert.ok(page.url().startsWith(book.url("fencing.html")));
    assert.equal(await page.evaluate(() => history.length), before);
  },
);

scenario(
  "両方を並べると、1 つの操作で 2 つの図が進み、初めて食い違う手に印が付く",
  {},
  async (page) => {
    await open(page);
    await radio(page, "両方").check();
    const drawings = page.locator(`${DEMO} .tl-forms`);
    const told = page.locator(`${DEMO} .pl-told`);
    const lines = async () =>
      (await told.innerText()).split("\n").filter((line) => line.trim()).length;
    for (let step = 0; step <= 7; step += 1) {
      for (const drawing of await drawings.all()) {
        assert.ok(await drawing.isVisible());
        const later = await drawing.locator("svg:visible .tl-words > .pl-later").count();
        assert.equal(later, 7 - step, `手 ${step}`);
      }
      const parts = step === 7;
      assert.equal(await told.getByText("ここから食い違う").isVisible(), parts);
      /* 手 5 では、受理の理由だけが違う。 */
      assert.equal(await lines(), { 5: 3, 7: 3 }[step] ?? 2, `手 ${step}: 同じことは一度だけ言う`);
      if (!parts) await button(page, "1手すすめる").click();
    }
    assert.equal(await slot(page, "verdict"), "受理 / 拒否 1 < 2");
    assert.equal(await fact(page, "値"), "無 97、有 95");
    assert.equal(await fact(page, "持ち主"), "B");
    assert.equal(await hash(page), "#demo-fencing:7:both");
  },
);

scenario(
  "結末と持ち帰る文は最後の手でだけ出て、持ち帰る文は読み上げる領域にある",
  {},
  async (page) => {
    await open(page);
    for (const [name, lesson] of [
      ["無", "リースはクラッシュに耐えるが、止まった持ち主はゾンビになる。"],
      ["有", "トークンが資源を守る。"],
    ]) {
      await radio(page, name).check();
      await page.locator(DEMO).getByRole("slider").fill("0");
      for (let step = 0; step < 7; step += 1) {
        assert.equal(
          (await outcome(page)) + (await slot(page, "lesson")),
          "",
          `${name} 手 ${step}`,
        );
        assert.ok(!(await page.locator(DEMO).innerText()).includes(lesson));
        await button(page, "1手すすめる").click();
      }
      assert.equal(await slot(page, "lesson"), lesson);
      assert.ok(await page.locator(`${DEMO} [aria-live]`).getByText(lesson).isVisible());
    }
  },
);

scenario("押せなくなったボタンも焦点を保つ", {}, async (page) => {
  await open(page);
  const next = button(page, "1手すすめる");
  await next.focus();
  for (let press = 0; press < 9; press += 1) await page.keyboard.press("Enter");
  assert.equal(await count(page), "手 7 / 7");
  assert.equal(await next.getAttribute("aria-disabled"), "true");
  assert.equal(await focused(page), "1手すすめる");
  await page.keyboard.press("ArrowLeft");
  assert.equal(await next.getAttribute("aria-disabled"), "false");
});

scenario("余白をクリックしてからの ←/→ も、ページをめくらない", {}, async (page) => {
  await open(page);
  await page.locator(`${DEMO} .pl-panel dt`).first().click();
  await page.keyboard.press("ArrowRight");
  assert.equal(await count(page), "手 1 / 7");
  assert.ok(page.url().startsWith(book.url("fencing.html")));
});

scenario("スライダーは名前と値の言葉を持ち、ふつうに動く", {}, async (page) => {
  await open(page);
  const slider = page.locator(DEMO).getByRole("slider", { name: "手", exact: true });
  await slider.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  assert.equal(await slider.getAttribute("aria-valuetext"), "手 3 / 7、10 秒");
  await page.keyboard.press("End");
  assert.equal(await count(page), "手 7 / 7");
  await slider.fill("4");
  assert.equal(await hash(page), "#demo-fencing:4:off");
});

scenario("どの手でも、見せる値はページに埋め込まれた値と同じ", {}, async (page) => {
  await open(page);
  const data = JSON.parse(await page.locator(`${DEMO} .frames`).textContent());
  for (const [side, name] of [
    [0, "無"],
    [1, "有"],
  ]) {
    await radio(page, name).check();
    await page.locator(DEMO).getByRole("slider").fill("0");
    for (const frame of data[side].frames) {
      for (const key of ["time", "action", "verdict", "effect", "words"]) {
        const wanted = String(frame[key]);
        if (wanted) assert.equal(await slot(page, key), wanted, `${name} 手 ${frame.step} ${key}`);
      }
      assert.equal(Object.keys(frame.facts).length, 9);
      for (const [key, wanted] of Object.entries(frame.facts)) {
        assert.equal(await fact(page, key), wanted, `${name} 手 ${frame.step} ${key}`);
      }
      assert.equal(await count(page), `手 ${frame.step} / 7`);
      if (frame.step < 7) await button(page, "1手すすめる").click();
    }
    assert.equal(await slot(page, "lesson"), data[side].lesson);
  }
});

scenario("切り替えは手を保ち、図も替わる", {}, async (page) => {
  await open(page, "fencing.html#demo-fencing:5:off");
  await radio(page, "有").check();
  assert.equal(await count(page), "手 5 / 7");
  assert.equal(await slot(page, "verdict"), "受理 2 >= 0");
  assert.ok(await page.locator(`${DEMO} .tl-scroll[aria-label^="フェンシング有"]`).isVisible());
  assert.ok(!(await page.locator(`${DEMO} .tl-scroll[aria-label^="フェンシング無"]`).isVisible()));
});

scenario("断片で手と切り替えを指せて、そこまで送られる", {}, async (page) => {
  const cases = [
    ["#demo-fencing:5:on", DEMO, "手 5 / 7", "有"],
    ["#demo-fencing%3A6%3Aon", DEMO, "手 6 / 7", "有"],
    ["#demo-fencing:7:both", DEMO, "手 7 / 7", "両方"],
    ["#demo-fencing:3", DEMO, "手 3 / 7", "無"],
    ["#demo-fencing:99:on", DEMO, "手 7 / 7", "有"],
    [`${FIG}:3`, FIG, "手 3 / 7"],
  ];
  for (const [fragment, figure, wanted, on] of cases) {
    await open(page, (figure === FIG ? PLAIN : "fencing.html") + fragment);
    assert.equal(await count(page, figure), wanted, fragment);
    if (on) assert.ok(await radio(page, on).isChecked(), fragment);
    const top = await page
      .locator(figure)
      .evaluate((element) => element.getBoundingClientRect().top);
    assert.ok(top >= 0 && top < 200, `${fragment}: 上端が ${top}`);
    await page.keyboard.press("ArrowLeft");
    assert.equal(
      await count(page, figure),
      wanted.replace(/\d+/, (step) => step - 1),
      fragment,
    );
  }
  for (const fragment of ["#demo-fencing:x", "#demo-fencing", "#demo-fencing:", "#%E0%A4%A"]) {
    await open(page, `fencing.html${fragment}`);
    assert.equal(await count(page), "手 0 / 7", fragment);
  }
  await page.evaluate(() => {
    location.hash = "#demo-fencing:2:on";
  });
  await page.waitForFunction(
    () => document.querySelector("#demo-fencing .pl-count").textContent === "手 2 / 7",
  );
});

scenario(
  "ふつうの図は、押すまで全体のまま。開く・進める・戻すで焦点を失わない",
  {},
  async (page) => {
    await open(page, PLAIN + FIG);
    assert.ok(!(await page.locator(`${FIG} .pl`).isVisible()));
    assert.equal(await page.locator(`${FIG} .pl-later`).count(), 0);
    await button(page, "1 手ずつ見る", FIG).focus();
    await page.keyboard.press("Enter");
    assert.equal(await focused(page), "1手すすめる");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    assert.equal(await count(page, FIG), "手 2 / 7");
    assert.equal(await hash(page), `${FIG}:2`);
    assert.ok(!(await page.locator(`${OTHER} .pl`).isVisible()));
    await button(page, "全体を見る", FIG).press("Enter");
    assert.equal(await focused(page), "1 手ずつ見る");
    assert.equal(await page.locator(`${FIG} .pl-cursor:visible`).count(), 0);
    assert.equal(await hash(page), FIG);
  },
);

for (const [width, form, axis] of [
  [1280, ".tl-across", "x"],
  [390, ".tl-down", "y"],
]) {
  const where = axis === "x" ? "今の手の印の上" : "今の手と次の手の間";
  scenario(
    `カーソルは${where}にあり、起きた手までを濃く見せる(幅 ${width})`,
    { reducedMotion: "reduce", viewport: { width, height: 844 } },
    async (page) => {
      await open(page);
      const svg = page.locator(`${DEMO} .pl-run:not([hidden]) ${form}`);
      assert.ok(await svg.isVisible());
      for (let step = 0; step <= 7; step += 1) {
        const { line, marks, later } = await svg.evaluate((svg, axis) => {
          const middle = (element) => {
            const { x, y, width, height } = element.getBoundingClientRect();
            return axis === "x" ? x + width / 2 : y + height / 2;
          };
          const acts = [...svg.querySelectorAll("[data-step] .tl-act")];
          return {
            line: middle(svg.querySelector(".pl-line")),
            marks: acts.map((act) => [
              Number(act.closest("[data-step]").dataset.step),
              middle(act),
            ]),
            later: [...svg.querySelectorAll("[data-step].pl-later")].map((part) =>
              Number(part.dataset.step),
            ),
          };
        }, axis);
        assert.ok(marks.length > 5);
        for (const [at, mark] of marks) {
          const told = `手 ${step} の線 ${line} と手 ${at} の印 ${mark}`;
          if (at < step) assert.ok(mark < line - 5, told);
          if (at > step) assert.ok(line + 5 < mark, told);
          if (at === step)
            assert.ok(axis === "x" ? Math.abs(line - mark) < 1 : mark + 5 < line, told);
        }
        const wanted = Array.from({ length: 7 - step }, (_, index) => step + 1 + index);
        assert.deepEqual(
          [...new Set(later)].sort((a, b) => a - b),
          wanted,
          `手 ${step}`,
        );
        if (step < 7) await button(page, "1手すすめる").click();
      }
      const motion = await page
        .locator(`${DEMO} .pl-cursor`)
        .first()
        .evaluate((line) => getComputedStyle(line).transitionDuration);
      assert.equal(motion, "0s");
    },
  );
}

for (const width of [1280, 390]) {
  scenario(
    `手を進めても、紙面は上下に動かず、横にはみ出さない(幅 ${width})`,
    { viewport: { width, height: 844 }, reducedMotion: "reduce" },
    async (page) => {
      await open(page);
      for (const figure of await page.locator("figure:has(> .frames)").all()) {
        const opener = figure.getByRole("button", { name: "1 手ずつ見る" });
        if (await opener.count()) await opener.click();
        await figure.scrollIntoViewIfNeeded();
        const sides = await figure.getByRole("radio").all();
        for (const side of sides.length ? sides : [null]) {
          await side?.check();
          const at = await page.evaluate(() => scrollY);
          // 1 手ごとに尋ねると時間がかかるので、ページの中で終わりまで進める。
          const [heights, unseen] = await figure.evaluate((element) => {
            const [heights, unseen] = [new Set(), []];
            const slider = element.querySelector('[type="range"]');
            for (let step = 0; step <= Number(slider.max); step += 1) {
              slider.value = step;
              slider.dispatchEvent(new Event("input", { bubbles: true }));
              heights.add(element.getBoundingClientRect().height);
              const svg = [...element.querySelectorAll("svg.tl")].find((one) =>
                one.checkVisibility(),
              );
              const frame = (svg.closest(".tl-scroll") ?? svg).getBoundingClientRect();
              const line = svg.querySelector(".pl-line").getBoundingClientRect();
              if (
                line.left < frame.left - 1 ||
                line.right > frame.right + 1 ||
                line.bottom > frame.bottom + 1
              )
                unseen.push(step);
            }
            return [[...heights], unseen];
          });
          assert.deepEqual(unseen, [], "カーソルの見えない手がある");
          assert.equal(
            heights.length,
            1,
            `${await figure.getAttribute("id")}: 高さが変わる ${heights}`,
          );
          assert.equal(await page.evaluate(() => scrollY), at);
        }
      }
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    },
  );
}

scenario(
  "指で押すものは 44px 以上の高さがある",
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  async (page) => {
    await open(page, "fencing.html#fig-fencing-delayed_packet:1");
    for (const target of await page
      .locator(
        "figure :is(.pl button, .pl input[type=range], .pl-switch label, .pl-open, .pl-start, .tl-tools summary, .fig-no):visible",
      )
      .all()) {
      const { height } = await target.boundingBox();
      assert.ok(height >= 44, `${await target.textContent()}: ${height}`);
    }
    await button(page, "1手すすめる").tap();
    await radio(page, "有").tap();
    assert.equal(await hash(page), "#demo-fencing:1:on");
  },
);

scenario(
  "害の印はその手から、結末は最後の手でだけ見え、全体に戻すとどちらも見える",
  {},
  async (page) => {
    const figure = FIG;
    await open(page, `${PLAIN}${figure}:6`);
    // 水平な線は高さが 0 なので、Playwright の :visible では見えないことになる。
    const marks = () =>
      page
        .locator(`${figure} :is(.tl-badge-word, .tl-strike)`)
        .evaluateAll(
          (all) =>
            all.filter(
              (one) =>
                one.closest("svg").checkVisibility() &&
                one.checkVisibility({ visibilityProperty: true }),
            ).length,
        );
    const seen = async () => [await marks(), await outcome(page, figure)];
    const arrow = () =>
      page
        .locator(`${figure} .tl-across .tl-arrow`)
        .evaluateAll((all) => new Set(all.map((one) => getComputedStyle(one).stroke)).size);
    assert.deepEqual([await seen(), await arrow()], [[0, ""], 1]);
    await page.keyboard.press("ArrowRight");
    assert.deepEqual([await seen(), await arrow()], [[2, "tl-harm"], 2]);
    assert.equal(await slot(page, "effect", figure), "更新の消失");
    await page.keyboard.press("Home");
    await button(page, "全体を見る", figure).click();
    assert.deepEqual(await seen(), [2, "tl-harm"]);
  },
);

scenario(
  "再生は押したときだけ始まり、キーボードでも止められ、ほかの操作と最後の手で止まる",
  { reducedMotion: "reduce" },
  async (page) => {
    await page.clock.install({ time: 0 });
    await open(page, PLAIN);
    await page.clock.pauseAt(3_600_000);
    const after = async (milliseconds) => {
      await page.clock.runFor(milliseconds);
      return count(page, FIG);
    };
    await button(page, "再生する", FIG).press("Enter");
    assert.deepEqual(
      [await focused(page), await after(0), await after(4000)],
      ["止める", "手 1 / 7", "手 3 / 7"],
    );
    await page.keyboard.press("Space");
    assert.deepEqual([await focused(page), await after(9000)], ["再生", "手 3 / 7"]);
    await page.locator(FIG).press("Space");
    await page.keyboard.press("ArrowLeft");
    assert.equal(await after(9000), "手 3 / 7");
    await button(page, "再生", FIG).press("Enter");
    assert.deepEqual([await after(60_000), await focused(page)], ["手 7 / 7", "再生"]);
    await page.keyboard.press("Enter");
    assert.equal(await after(0), "手 0 / 7");
  },
);

scenario("高さ 900 の画面で両方を並べても、食い違う手と 2 つの結末が見える", {}, async (page) => {
  await open(page, "fencing.html#demo-fencing:7:both");
  const parts = await page.locator(`${DEMO} :is(.pl-next, .tl-badge-word, .outcome):visible`).all();
  assert.equal(parts.length, 5);
  for (const part of parts) {
    const { y, height } = await part.boundingBox();
    assert.ok(y >= 48 && y + height <= 900, `${await part.textContent()}: ${y} から ${y + height}`);
  }
});

for (const key of ["off", "on", "both"]) {
  scenario(
    `電話で、ボタンと結末と要の図が一画面に収まる(${key})`,
    { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true },
    async (page) => {
      await open(page, `fencing.html#demo-fencing:7:${key}`);
      const bar = (await page.locator(".bar").boundingBox()).height;
      const parts = [button(page, "1手すすめる"), page.locator(`${DEMO} .pl-told`)];
      for (const svg of await page.locator(`${DEMO} svg:visible`).all())
        parts.push(svg.locator('.tl-words > [data-step="7"]'));
      assert.equal(parts.length, key === "both" ? 4 : 3);
      for (const part of parts) {
        const { y, height } = await part.boundingBox();
        assert.ok(
          y >= bar && y + height <= 800,
          `${await part.textContent()}: ${y} から ${y + height}`,
        );
      }
    },
  );
}

scenario(
  "スクリプトがなければ、手の表と結びの文が残る",
  { javaScriptEnabled: false },
  async (page) => {
    await open(page, "fencing.html#demo-fencing:5:on");
    assert.equal(await page.locator(`${DEMO} .demo-steps tbody tr`).count(), 14);
    assert.deepEqual(
      await page.locator(`${DEMO} tfoot td`).allInnerTexts(),
      await page
        .locator(`${DEMO} .outcome`)
        .evaluateAll((all) => all.map((one) => one.lastChild.textContent)),
    );
    assert.ok(await page.locator(`${DEMO} .takeaway`).isVisible());
    assert.ok(!(await page.locator(`${DEMO} .pl`).isVisible()));
    assert.equal(await page.getByText("1 手ずつ見る").count(), 0);
    await open(page, PLAIN);
    assert.equal(await page.locator(`${FIG} svg:visible`).count(), 1);
  },
);

scenario("紙には、全体の図と手の表だけが出る", {}, async (page) => {
  await open(page);
  await page.emulateMedia({ media: "print" });
  assert.ok(
    (await page.locator(`${DEMO} .demo-steps`).isVisible()) &&
      (await page.locator(`${DEMO} .pl`).isHidden()),
  );
  await open(page, `${PLAIN}${FIG}:2`);
  for (const hidden of [`${FIG} .pl`, `${FIG} .pl-cursor`, `${OTHER} .pl-open`]) {
    assert.ok(!(await page.locator(hidden).first().isVisible()), hidden);
  }
  const faint = await page
    .locator(`${FIG} .pl-later`)
    .evaluateAll((marks) => marks.filter((mark) => getComputedStyle(mark).opacity !== "1").length);
  assert.equal(faint, 0);
});

for (const colorScheme of ["light", "dark"]) {
  for (const width of [1280, 390]) {
    if ((colorScheme === "light") !== (width === 1280)) continue;
    scenario(
      `axe: ${colorScheme} ${width}`,
      { colorScheme, viewport: { width, height: 844 }, reducedMotion: "reduce" },
      async (page) => {
        for (const fragment of [
          "#demo-fencing:3:off",
          "#demo-fencing:7:on",
          "#demo-fencing:7:both",
          "#fig-fencing-delayed_packet:3",
        ]) {
          await open(page, `fencing.html${fragment}`);
          assert.deepEqual(await axe(page, "figure"), [], fragment);
        }
      },
    );
  }
}
