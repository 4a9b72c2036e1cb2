// リンクの先の図、表、用語の説明を、隣の小窓で見る。
import assert from "node:assert/strict";
import { assertAccessible, assertOnScreen, pressKeys, rectOf } from "./lib/page.mjs";
import { ANIMATED, PHONE, scenario } from "./lib/scenario.mjs";
import { fileUrl } from "./lib/site.mjs";

/** ほかのページの図を指すページ。 */
const CITING = "consensus_leases.html";
/** 小窓が出たり消えたりするまでの待ち(theme/peek.js の DELAY)より長い時間。単位はミリ秒。 */
const PAST_DELAY = 600;

const cardOf = (page) => page.locator(".peek");
const linkTo = (page, address) =>
  page.locator(`main a[href*="${address}"]:not(.fig-no, .at):visible`).last();

async function assertNoCard(page) {
  await page.waitForTimeout(PAST_DELAY);
  assert.equal(await cardOf(page).count(), 0);
}

scenario(
  "図、表、説明、文献が、マウスを重ねると出て、リンクを隠さずに画面に収まる",
  async (page) => {
    const card = cardOf(page);
    for (const [name, address, content] of [
      [CITING, ".html#fig-", "svg"],
      ["comparison.html", "#tbl-comparison-whole", "table"],
      ["glossary.html", "#dfn-lease", "dfn"],
      ["lease.html", "references.html#", "li"],
    ]) {
      await page.goto(name);
      const link = linkTo(page, address);
      await link.hover();
      await card.locator(`${content}:visible`).first().waitFor();
      await assertOnScreen(card);
      const shown = await rectOf(card);
      const anchor = await rectOf(link);
      assert.ok(
        shown.top >= anchor.bottom - 1 || shown.bottom <= anchor.top + 1,
        `${name}: リンクを隠す`,
      );
      assert.ok(
        await card.evaluate((element) => element.scrollWidth <= element.clientWidth),
        `${name}: 横に切れる`,
      );
      await assertAccessible(page, ".peek");
    }

    // 小窓の上に移っても消えず、離れれば消える。
    await card.hover();
    await page.waitForTimeout(PAST_DELAY);
    assert.ok(await card.isVisible());
    await page.mouse.move(300, 60);
    await card.waitFor({ state: "detached" });

    // 離れてすぐにスクロールしても、出直さない。
    await linkTo(page, "references.html#").hover();
    await card.waitFor();
    await page.mouse.move(300, 60);
    await page.evaluate(() => scrollBy({ top: -1, behavior: "instant" }));
    await assertNoCard(page);
  },
);

scenario(
  "キーボードでフォーカスを移しても出て、Esc で閉じ、フォーカスは残る",
  ANIMATED,
  async (page) => {
    await page.goto(CITING);
    await linkTo(page, ".html#fig-").focus();
    await pressKeys(page, "Shift+Tab", "Tab");
    await cardOf(page).waitFor();
    await page.keyboard.press("Escape");
    assert.equal(await cardOf(page).count(), 0);
    await page.keyboard.press("Enter");
    await page.waitForURL(/#fig-/);
  },
);

scenario("指で押せば、小窓は出ず、そのまま飛ぶ", PHONE, async (page) => {
  await page.goto(CITING);
  await linkTo(page, ".html#fig-").tap();
  await page.waitForURL(/#fig-/);
  await assertNoCard(page);
});

scenario("ファイルとして開いたときは、同じページのものだけが出る", async (page) => {
  await page.goto(fileUrl("comparison.html"));
  await linkTo(page, "references.html#").hover();
  await assertNoCard(page);
  await linkTo(page, "#tbl-comparison-whole").hover();
  await cardOf(page).waitFor();
});
