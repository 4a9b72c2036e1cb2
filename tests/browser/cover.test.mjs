// 表紙。題から最初の入り口までがスマートフォンの 1 画面に収まり、事故が一度だけ再生され、部の案内が目次と合う。
import assert from "node:assert/strict";
import { axe, scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);
const STILL = { reducedMotion: "reduce" };

const step = (page) =>
  page.locator(".demo .pl-slider input").evaluate((slider) => Number(slider.value));
const button = (page, name) => page.locator(".demo").getByRole("button", { name, exact: true });
const radio = (page, name) => page.getByRole("radio", { name, exact: true });
const endings = (page) =>
  page
    .locator(".demo .outcome:visible")
    .evaluateAll((all) => all.map((outcome) => outcome.classList[1]));
/* 時計を止めて開く。再生は、テストが時計を進めた分だけ進む。 */
const open = async (page, to = "index.html") => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.goto(book.url(to));
};

for (const [width, height, colorScheme] of [
  [360, 640, "light"],
  [390, 780, "dark"],
]) {
  const phone = {
    ...STILL,
    colorScheme,
    viewport: { width, height },
    isMobile: true,
    hasTouch: true,
  };
  scenario(
    `題から最初の入り口までが、どの手でも 1 画面に収まる(${width}×${height})`,
    phone,
    async (page) => {
      await page.goto(book.url("index.html"));
      const parts =
        "h1, .promise, .audience, .pl-switch, .pl-play, .tl-forms:visible, figcaption, .ways li:first-child > a:first-child";
      const boxes = () =>
        page
          .locator("main")
          .locator(parts)
          .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
      const first = await boxes();
      assert.equal(first.length, 8);
      for (const box of first)
        assert.ok(
          box.height > 0 && box.top >= 48 && box.bottom <= height && box.right <= width,
          JSON.stringify(box),
        );
      for (const side of ["off", "on"]) {
        for (let at = 1; at <= 7; at += 1) {
          await page.goto(book.url(`index.html#demo-index:${at}:${side}`));
          await page.evaluate(() => scrollTo(0, 0));
          assert.equal(await step(page), at);
          assert.deepEqual(
            (await boxes()).at(-1),
            first.at(-1),
            `${side} の手 ${at} で、入り口が動いた`,
          );
        }
        const [mark, frame] = await Promise.all(
          [".tl-down:visible .tl-effect >> nth=-1", ".tl-forms:visible"].map((it) =>
            page.locator(it).boundingBox(),
          ),
        );
        assert.ok(
          mark.y >= frame.y && mark.y + mark.height <= frame.y + frame.height,
          `${side}: 害や保護の印が隠れている`,
        );
      }
      assert.deepEqual(await axe(page), []);
    },
  );
}

scenario("事故は一度だけ自動で再生され、止められ、切り替えると結末が変わる", {}, async (page) => {
  await open(page);
  await button(page, "止める").waitFor();
  assert.deepEqual([await step(page), await endings(page)], [1, []]);
  assert.equal(
    await page.locator(".pl-told").getAttribute("aria-live"),
    "off",
    "自動の再生は、読み上げない",
  );
  await page.clock.runFor(4000);
  await button(page, "止める").press("Enter");
  const paused = await step(page);
  await page.clock.runFor(60_000);
  assert.ok(paused > 1 && (await step(page)) === paused);
  assert.equal(await page.locator(".pl-told").getAttribute("aria-live"), "polite");
  await button(page, "再生").press("Enter");
  await radio(page, "有").check();
  await page.clock.runFor(60_000);
  assert.deepEqual(
    [await step(page), await endings(page)],
    [7, ["tl-safe"]],
    "切り替えても、再生は続く",
  );
  await radio(page, "無").check();
  assert.deepEqual(await endings(page), ["tl-harm"]);
  assert.equal(page.url(), book.url("index.html"), "表紙の URL は変わらない");
});

scenario(
  "再生は、図が見えてから始まり、見えるたびには繰り返さない",
  { viewport: { width: 1280, height: 500 } },
  async (page) => {
    await open(page, "index.html#どこから読むか");
    const show = async (selector) => {
      await page.locator(selector).evaluate(
        (element) =>
          new Promise((resolve) => {
            element.scrollIntoView({ behavior: "instant" });
            new IntersectionObserver(resolve).observe(element);
          }),
      );
    };
    await show(".turn");
    await page.reload();
    await show(".turn");
    assert.equal(await step(page), 7);
    await show(".demo");
    await button(page, "止める").waitFor();
    await page.clock.runFor(60_000);
    await show(".turn");
    await show(".demo");
    assert.deepEqual([await step(page), await endings(page)], [7, ["tl-harm"]]);
  },
);

scenario(
  "動きを減らす設定では再生せず、結末を見せる。再生の途中でも axe に誤りはない",
  STILL,
  async (page) => {
    await page.goto(book.url("index.html"));
    assert.deepEqual(await axe(page), []);
    assert.deepEqual([await step(page), await endings(page)], [7, ["tl-harm"]]);
    await button(page, "再生").press("Home");
    await page.keyboard.press("ArrowRight");
    assert.equal(await step(page), 1);
    assert.deepEqual(await axe(page), []);
  },
);

for (const [name, options, media] of [
  ["スクリプトがなければ", { javaScriptEnabled: false }, "screen"],
  ["紙では", STILL, "print"],
]) {
  scenario(`${name}、両方の図と結末を並べる`, options, async (page) => {
    await page.emulateMedia({ media });
    await page.goto(book.url("index.html"));
    assert.deepEqual(await endings(page), ["tl-harm", "tl-safe"]);
    assert.equal(await page.locator(".demo svg:visible").count(), 2);
    assert.equal(await page.locator(".demo :is(input, button, table):visible").count(), 0);
  });
}

scenario("本の題と 3 つの入り口があり、部の案内は目次と同じ部と章を並べる", STILL, async (page) => {
  await page.goto(book.url(""));
  assert.equal(await page.locator("h1").textContent(), await page.title());
  const ways = await page
    .locator(".ways li > a:first-child")
    .evaluateAll((all) => all.map((link) => link.getAttribute("href")));
  assert.deepEqual(ways, [
    "introduction.html",
    "double-acquisition.html#play=zombie",
    "incident.html",
  ]);
  const outline = (parts) =>
    page
      .locator(parts)
      .evaluateAll((all) =>
        all.map((part) => [
          part.firstElementChild.textContent,
          ...[...part.querySelectorAll(":scope > ol > li > a")].map(
            (link) => `${link.textContent} ${link.href}`,
          ),
        ]),
      );
  assert.deepEqual(await outline("main .part"), await outline(".toc-part:has(> summary .no)"));
  await page.goto(book.url("introduction.html"));
  assert.equal(
    await page.locator(".fig-no").first().innerText(),
    "図 0-1",
    "表紙の図は、番号を使わない",
  );
});
