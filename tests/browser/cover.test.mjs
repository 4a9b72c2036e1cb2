// 表紙。題から最初の入り口までがスマートフォンの 1 画面に収まり、事故が一度だけ再生され、
// 部の案内が目次と合う。
import assert from "node:assert/strict";
import {
  assertAccessible,
  assertOnScreen,
  attributes,
  button,
  hashOf,
  radio,
  rectOf,
} from "./lib/page.mjs";
import { ANIMATED, FRESH, NO_SCRIPT, PHONE, sample, scenario, screenOf } from "./lib/scenario.mjs";

/** 表紙のデモの、最後の手の番号。 */
const LAST_STEP = 7;
/** 結末の欄のクラス。フェンシング無では害が起き、有では守られる。 */
const HARM = "outcome tl-harm";
const SAFE = "outcome tl-safe";
/** 再生が 2 手進む時間と、最後まで進むのに十分な時間。1 手は theme/player.js の BEAT である。 */
const TWO_STEPS_MS = 4000;
const WHOLE_PLAY_MS = 60_000;

const stepOf = async (page) => Number(await page.locator(".demo .pl-slider input").inputValue());
const outcomesOf = (page) => attributes(page.locator(".demo .outcome:visible"), "class");

/** デモが最後の手にあり、結末 `outcome` だけを見せていること。 */
async function assertEnded(page, outcome) {
  assert.equal(await stepOf(page), LAST_STEP);
  assert.deepEqual(await outcomesOf(page), [outcome]);
}

/** 時計を止めて開く。再生は、テストが時計を進めた分だけ進む。 */
async function openPaused(page, address) {
  await page.clock.install({ time: 0 });
  // 時計は install の直後から進み、過去では止められないので、十分に先の時刻で止める。
  await page.clock.pauseAt(3_600_000);
  await page.goto(address);
}

/** 画面の幅、高さ、配色。 */
const PHONES = [
  [360, 640, "light"],
  [390, 780, "dark"],
];

for (const [width, height, colorScheme] of sample(PHONES, 1)) {
  scenario(
    `題から最初の入り口までが、どの手でも 1 画面に収まる(${width}×${height})`,
    { ...PHONE, ...screenOf(width, height), colorScheme },
    async (page) => {
      await page.goto("index.html");
      const entrance = page.locator(".ways li > a").first();
      const drawing = page.locator(".tl-forms:visible");

      // 題、紹介、対象の読者、切り替え、再生のボタン、キャプションの 6 つ。
      const parts = await page
        .locator("h1, .promise, .audience, .pl-switch, .pl-play, figcaption")
        .all();
      assert.equal(parts.length, 6);
      for (const part of [...parts, drawing, entrance]) await assertOnScreen(part);

      // フェンシングの有無と手を変えても、入り口は動かない。
      const place = await rectOf(entrance);
      for (const side of ["off", "on"]) {
        for (let step = 1; step <= LAST_STEP; step += 1) {
          await page.goto(`index.html#demo-index:${step}:${side}`);
          // 断片を指すと図までスクロールするので、先頭に戻して測る。
          await page.evaluate(() => scrollTo(0, 0));
          assert.equal(await stepOf(page), step);
          assert.deepEqual(
            await rectOf(entrance),
            place,
            `${side} の手 ${step} で、入り口が動いた`,
          );
        }

        // 縦の図は一部だけが見える。最後の手では、結末の印がその中に入る。
        const mark = await rectOf(page.locator(".tl-down:visible .tl-effect").last());
        const frame = await rectOf(drawing);
        assert.ok(
          mark.top >= frame.top && mark.bottom <= frame.bottom,
          `${side}: 害や保護の印が隠れている`,
        );
      }
      await assertAccessible(page, "main");
    },
  );
}

scenario(
  "事故は一度だけ自動で再生され、止められ、切り替えると結末が変わる",
  { ...FRESH, ...ANIMATED },
  async (page) => {
    await openPaused(page, "index.html");
    const told = page.locator(".pl-told");

    // 開くと、手 1 から再生が始まる。
    await button(page, "止める").waitFor();
    assert.equal(await stepOf(page), 1);
    assert.deepEqual(await outcomesOf(page), []);
    assert.equal(await told.getAttribute("aria-live"), "off", "自動の再生は、読み上げない");

    // 2 手進んだところで止めると、時間がたっても手 3 のままである。
    await page.clock.runFor(TWO_STEPS_MS);
    await button(page, "止める").press("Enter");
    await page.clock.runFor(WHOLE_PLAY_MS);
    assert.equal(await stepOf(page), 3);
    assert.equal(await told.getAttribute("aria-live"), "polite");

    // 切り替えても、再生は続く。
    await button(page, "再生").press("Enter");
    await radio(page, "有").check();
    await page.clock.runFor(WHOLE_PLAY_MS);
    await assertEnded(page, SAFE);
    await radio(page, "無").check();
    await assertEnded(page, HARM);
    assert.equal(await hashOf(page), "", "表紙の URL は変わらない");
  },
);

scenario(
  "再生は、図が見えてから始まり、見えるたびには繰り返さない",
  { ...FRESH, ...ANIMATED, ...screenOf(1280, 500) },
  async (page) => {
    // 時計を止めると requestAnimationFrame も止まるので、見えたことは IntersectionObserver で待つ。
    const show = (selector) =>
      page.locator(selector).evaluate(async (element) => {
        element.scrollIntoView({ behavior: "instant" });
        await new Promise((resolve) => new IntersectionObserver(resolve).observe(element));
      });
    // ページの終わり(.turn)で読み直し、図が画面の外にある状態で始める。まだ再生されない。
    await openPaused(page, "index.html");
    await show(".turn");
    await page.reload();
    await show(".turn");
    await assertEnded(page, HARM);

    // 図が見えると、再生が始まる。
    await show(".demo");
    await button(page, "止める").waitFor();
    await page.clock.runFor(WHOLE_PLAY_MS);

    // いったん離れてから戻っても、結末のままである。
    await show(".turn");
    await show(".demo");
    await assertEnded(page, HARM);
  },
);

/** フェンシング無と有の図と結末が並び、操作の部品と手の表は見えないこと。 */
async function assertBothShown(page) {
  assert.deepEqual(await outcomesOf(page), [HARM, SAFE]);
  assert.equal(await page.locator(".demo svg:visible").count(), 2);
  assert.equal(await page.locator(".demo :is(input, button, table):visible").count(), 0);
}

scenario("動きを減らす設定では再生せずに結末を見せ、紙では両方の図と結末を並べる", async (page) => {
  await page.goto("index.html");
  await assertAccessible(page);
  await assertEnded(page, HARM);

  // 再生しなくても、キーボードで手 0 に戻り、1 手ずつ進められる。
  await button(page, "再生").press("Home");
  await page.keyboard.press("ArrowRight");
  assert.equal(await stepOf(page), 1);
  await assertAccessible(page, ".demo");

  await page.emulateMedia({ media: "print" });
  await assertBothShown(page);
});

/** ページの中で動かす。部ごとの、題と、章へのリンクを返す。 */
function outline(parts) {
  return parts.map((part) => {
    const links = part.querySelectorAll(":scope > ol > li > a");
    return [
      part.firstElementChild.textContent,
      ...Array.from(links, (link) => `${link.textContent} ${link.href}`),
    ];
  });
}

scenario(
  "スクリプトがなくても、題、両方の図、3 つの入り口、目次と同じ部の案内がある",
  NO_SCRIPT,
  async (page) => {
    await page.goto("/");
    assert.equal(await page.locator("h1").textContent(), await page.title());
    await assertBothShown(page);
    assert.deepEqual(await attributes(page.locator(".ways li > a:first-child"), "href"), [
      "introduction.html",
      "double-acquisition.html#play=zombie",
      "incident.html",
    ]);

    // 部の案内は、目次のうち、番号のある部と同じである。
    assert.deepEqual(
      await page.locator("main .part").evaluateAll(outline),
      await page.locator(".toc-part:has(> summary .no)").evaluateAll(outline),
    );

    await page.goto("introduction.html");
    assert.equal(
      await page.locator(".fig-no").first().innerText(),
      "図 0-1",
      "表紙の図は、番号を使わない",
    );
  },
);
