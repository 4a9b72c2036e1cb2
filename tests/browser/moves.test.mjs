// 文の中の値。押すと、いちばん近い図がその手へ動く。読んでいる行は、見失わない。
import assert from "node:assert/strict";
import { chapters, pagesWith, scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);

const scroll = (page) => page.evaluate(() => Math.round(scrollY));
const count = (page, figure) => page.locator(`${figure} .pl-count`).innerText();
const place = (link) => link.evaluate((element) => Math.round(element.getBoundingClientRect().top));
/* 章の中から、図のすぐ下にある値を 1 つ選ぶ。 */
const pick = async (page) => {
  for (const name of (await chapters()).slice(3)) {
    await page.goto(book.url(name));
    for (const link of await page.locator("main a.at").all()) {
      if (!(await link.isVisible())) continue;
      const [away, span, figure] = await link.evaluate((element) => {
        const figure = `#${element.hash.slice(1).split(":")[0]}`;
        const { bottom, top } = document.querySelector(figure).getBoundingClientRect();
        const at = element.getBoundingClientRect().top;
        return [at > bottom ? at - bottom : top - at, at - top, figure];
      });
      // 画面の下の端に寄せたときに、その上に図の全体が見えるものにする。
      if (away > 0 && span > 0 && span < 750) return [link, figure];
    }
  }
  throw new Error("試せる値がない");
};

scenario(
  "図が見えていれば、図だけが動き、読んでいる行は動かず、履歴も増えない",
  {},
  async (page) => {
    const [link, figure] = await pick(page);
    await link.evaluate((element) => element.scrollIntoView({ block: "end", behavior: "instant" }));
    const [before, history] = [await place(link), await page.evaluate(() => window.history.length)];
    const step = await link.getAttribute("data-at");
    await link.focus();
    await page.keyboard.press("Enter");
    assert.ok((await count(page, figure)).startsWith(`手 ${step} /`));
    assert.ok(
      Math.abs((await place(link)) - before) <= 1,
      `${before} から ${await place(link)} へ動いた`,
    );
    assert.equal(await page.evaluate(() => window.history.length), history);
    assert.ok(await link.evaluate((element) => element === document.activeElement));
    const here = page.url().split("#")[0];
    await page.keyboard.press("ArrowRight");
    assert.ok(page.url().startsWith(here), "ページがめくられた");
  },
);

scenario("図が画面の外なら、図へ移り、「戻る」で読んでいた行へ帰る", {}, async (page) => {
  const [link, figure] = await pick(page);
  // 図から遠い値が原稿にあるとは限らないので、図の下を空けて作る。
  await page.locator(figure).evaluate((element) => {
    element.style.marginBottom = "900px";
  });
  await link.evaluate((element) =>
    element.scrollIntoView({ block: "center", behavior: "instant" }),
  );
  const before = await scroll(page);
  await link.click();
  const { top, bottom } = await page
    .locator(`${figure} svg:visible`)
    .evaluate((svg) => svg.getBoundingClientRect().toJSON());
  assert.ok(top >= 48 && bottom <= 900, `${top} ${bottom}`);
  assert.ok((await count(page, figure)).startsWith(`手 ${await link.getAttribute("data-at")} /`));
  await page.keyboard.press("ArrowLeft");
  await page.goBack();
  await page.waitForFunction((before) => Math.abs(scrollY - before) < 200, before);
  assert.equal((await place(link)) > 0 && (await place(link)) < 900, true, "押した行が見えない");
});

scenario(
  "読み直しても戻っても、遠くへ滑らかに飛ばない",
  { reducedMotion: "no-preference" },
  async (page) => {
    /* 絵の更新のたびに、どこにいたか。 */
    const record = () => {
      window.path = [];
      const look = () => {
        window.path.push(Math.round(scrollY));
        requestAnimationFrame(look);
      };
      look();
    };
    await page.addInitScript(record);
    await page.goto(book.url("fencing.html"));
    await page.locator("#demo-fencing").scrollIntoViewIfNeeded();
    await page.locator("#demo-fencing").getByRole("button", { name: "1手すすめる" }).click();
    /* 出発と到着の、どちらからも遠いところで描かれた場所。 */
    const between = async (start) => {
      await page.waitForTimeout(700);
      const path = await page.evaluate(() => window.path);
      return path.filter((at) => [start, path.at(-1)].every((end) => Math.abs(at - end) > 400));
    };
    const before = await scroll(page);
    await page.reload();
    const flown = await between(0);
    assert.ok(
      Math.abs((await scroll(page)) - before) < 50,
      `${before} から ${await scroll(page)} へ`,
    );
    assert.deepEqual(flown, [], "読み直し");

    await page.locator('a[href^="#fig-"]').last().click();
    await page.waitForTimeout(1500);
    const from = await scroll(page);
    assert.ok(Math.abs(from - before) > 1000);
    await page.evaluate(() => {
      window.path = [];
    });
    await page.goBack();
    assert.deepEqual(await between(from), [], "戻る");
  },
);

scenario("スクリプトがなければ、図へのリンクである", { javaScriptEnabled: false }, async (page) => {
  const [link, figure] = await pick(page);
  await link.click();
  assert.equal(new URL(page.url()).hash, figure);
  assert.ok(
    await page
      .locator(`${figure} svg:visible`)
      .evaluate((svg) => svg.getBoundingClientRect().top < 900),
  );
});

scenario(
  "値は、動いたクライアントの色で引いた下線で分かり、紙では、ただの文字になる",
  {},
  async (page) => {
    const withB = await pagesWith('class="at tl-2"');
    await page.goto(
      book.url((await pagesWith('class="at tl-1"')).find((name) => withB.includes(name))),
    );
    const drawn = await page.evaluate(() =>
      [...document.querySelectorAll("a.at")].map((link) => {
        const {
          textDecorationLine: line,
          textDecorationColor: color,
          textDecorationStyle: style,
        } = getComputedStyle(link);
        const lane = [...link.classList].find((name) => name.startsWith("tl-"));
        const bar = lane && document.querySelector(`.tl-holds.${lane}`);
        return { line, color, style, lane, bar: bar && getComputedStyle(bar).fill };
      }),
    );
    assert.ok(drawn.every(({ line }) => line === "underline"));
    const moved = drawn.filter(({ lane }) => lane);
    for (const { color, bar, lane } of moved) assert.equal(color, bar, lane);
    const [lanes, styles] = ["lane", "style"].map((key) => new Set(moved.map((one) => one[key])));
    assert.ok(
      lanes.size > 1 && styles.size === lanes.size,
      `線の形で分けられていない: ${[...styles]}`,
    );
    await page.emulateMedia({ media: "print" });
    assert.equal(
      await page.evaluate(() =>
        [...document.querySelectorAll("a.at")].some(
          (link) => getComputedStyle(link).textDecorationLine !== "none",
        ),
      ),
      false,
    );
  },
);
