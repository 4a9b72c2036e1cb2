// スマートフォンでも、押すものとその結果が一緒に見える。
import assert from "node:assert/strict";
import { levels } from "./lib/levels.mjs";
import { assertAccessible, assertOnScreen, button, probe, rectOf, settle } from "./lib/page.mjs";
import { attack, openLevel, waitForStep } from "./lib/playing.mjs";
import { FRESH, sample, scenario, screenOf } from "./lib/scenario.mjs";
import { chaptersWith } from "./lib/site.mjs";

const pages = sample(chaptersWith('class="frames"'), ["fencing.html", "read-modify-write.html"]);
const puzzles = levels.filter(({ home, role }) => role === "attack" && pages.includes(home));

async function assertMovesShown(box) {
  const { bottom } = await rectOf(box.locator(".level-columns"));
  assert.ok(Math.floor(bottom) <= box.page().viewportSize().height, `下の端が ${bottom} にある`);
}

for (const screen of [screenOf(390, 664), screenOf(320, 568)]) {
  const phone = { ...screen, hasTouch: true };
  const { width } = screen.viewport;

  scenario(`幅 ${width} で、図の今の手がボタンと一緒に見える`, phone, async (page) => {
    const faults = [];
    for (const name of pages) {
      await page.goto(name);
      faults.push(...(await probe(page, "stepping")));
    }
    assert.deepEqual(faults, []);
  });

  scenario(`幅 ${width} で、文の中の値から図へ移っても、「戻る」で帰れる`, phone, async (page) => {
    await page.goto("read-modify-write.html");
    for (const link of await page.locator("main a.at:visible").all()) {
      await link.evaluate((it) => it.scrollIntoView({ block: "end", behavior: "instant" }));
      const { top } = await rectOf(link);
      await link.tap();
      await settle(page);
      if (Math.abs((await rectOf(link)).top - top) > 2) await page.goBack();
      await settle(page);
      assert.ok(Math.abs((await rectOf(link)).top - top) <= 2, await link.innerText());
    }
  });

  for (const level of puzzles) {
    scenario(`幅 ${width} で ${level.id} をクリアすると、害の印が見える`, phone, async (page) => {
      const box = await openLevel(page, level);
      await attack(box, level);
      await settle(page);
      const frame = box.locator(".level-figure");
      const badge = frame.locator(".tl-effect").last();
      await assertOnScreen(box.locator(".level-verdict"));
      await assertOnScreen(badge);
      const names = await rectOf(frame.locator(".tl-names"));
      assert.ok((await rectOf(badge)).top >= names.bottom, "印が図の枠の上に隠れている");

      await button(box, "最初から").tap();
      await waitForStep(box, 0);
      await assertMovesShown(box);
    });
  }
}

for (const screen of [screenOf(390, 664), screenOf(664, 340), screenOf(1280, 640)]) {
  const { width } = screen.viewport;

  scenario(`幅 ${width} で、あとから増える手のボタンも画面に入る`, screen, async (page) => {
    const level = levels.find(({ id }) => id === "stuck");
    const box = await openLevel(page, level);
    await attack(box, level, async (target) => {
      await assertMovesShown(box);
      await target.click();
    });
  });
}

scenario(
  "再生はページを動かさず、キーを押すと図に戻る",
  { ...FRESH, ...screenOf(320, 568) },
  async (page) => {
    await page.clock.install();
    await page.goto("lease.html");
    const figure = page.locator("#fig-lease-heartbeat");
    await button(figure, "再生する").press("Enter");
    await page.evaluate(() => scrollTo(0, 0));
    await page.clock.runFor(30_000);
    assert.equal(await page.evaluate(() => scrollY), 0);
    await page.keyboard.press("ArrowLeft");
    await assertOnScreen(figure.locator(".tl-down .tl-words > .pl-now"));
    await assertAccessible(page, "#fig-lease-heartbeat");
  },
);

scenario(
  "時間を進める手は、どのパズルでもタブの後ろに隠れない",
  screenOf(390, 664),
  async (page) => {
    let waits = 0;
    for (const level of levels.filter(({ role }) => role === "attack")) {
      const [{ keys }] = level.designs;
      const index = keys.findIndex((key) => /^(wait|tick)/.test(key));
      if (index < 0) continue;
      const box = await openLevel(page, level, `${level.id}/${keys.slice(0, index).join(".")}`);
      await waitForStep(box, index);
      const clock = box.locator(`[data-keys~="${keys[index]}"]`);
      assert.ok(await clock.isVisible(), level.id);
      for (const tab of await box.locator(".level-tab").all()) {
        await tab.click();
        assert.ok(await clock.isVisible(), level.id);
      }
      waits += 1;
    }
    assert.ok(waits >= 6);
  },
);
