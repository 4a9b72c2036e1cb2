// リンクの先の図、表、用語の説明を、隣の小窓で見る。
import assert from "node:assert/strict";
import { assertAccessible, assertOnScreen, pressKeys, rectOf, settle } from "./lib/page.mjs";
import { ANIMATED, PHONE, scenario } from "./lib/scenario.mjs";
import { fileUrl } from "./lib/site.mjs";

/** ほかのページの図を指すページ。 */
const CITING = "consensus_leases.html";
/** 小窓が出たり消えたりするまでの待ち(theme/peek.js の DELAY)より長い時間。単位はミリ秒。 */
const PAST_DELAY = 600;

const cardOf = (page) => page.locator(".peek");
/** `address` を含む、本文の最後のリンク。図の番号と文の中の値には小窓が出ないので、除く。 */
const linkTo = (page, address) =>
  page.locator(`main a[href*="${address}"]:not(.fig-no, .at):visible`).last();

/** リンクからも小窓からも離れた、画面の上のほうへマウスを動かす。 */
const moveAway = (page) => page.mouse.move(300, 60);

/** 小窓を出すか消すかのタイマーが、動き終わるまで待つ。 */
async function waitPastDelay(page) {
  // スクロールのイベントは次の描画で届き、タイマーをかけ直す。
  await settle(page);
  // ページの中で計れば、マシンが混んでいても、先にかけたタイマーを追い越さない。
  await page.evaluate((delay) => new Promise((resolve) => setTimeout(resolve, delay)), PAST_DELAY);
}

/** 待っても、小窓が出ていないこと。 */
async function assertNoCard(page) {
  await waitPastDelay(page);
  assert.equal(await cardOf(page).count(), 0);
}

/** 小窓が、`link` を隠さず、横にも切れずに、画面に収まること。 */
async function assertBeside(card, link) {
  await assertOnScreen(card);

  // 端数の 1 px までは、重なってよい。
  const cardRect = await rectOf(card);
  const linkRect = await rectOf(link);
  const isBelow = cardRect.top >= linkRect.bottom - 1;
  const isAbove = cardRect.bottom <= linkRect.top + 1;
  assert.ok(isBelow || isAbove, `${link} を隠す`);

  const fitsAcross = await card.evaluate((element) => element.scrollWidth <= element.clientWidth);
  assert.ok(fitsAcross, `${link} の小窓が、横に切れる`);
}

scenario(
  "図、表、説明、文献が、マウスを重ねると出て、リンクを隠さずに画面に収まる",
  async (page) => {
    const card = cardOf(page);
    // 開くページ、リンクのアドレスの一部、小窓に出るべき要素。
    for (const [name, address, content] of [
      [CITING, ".html#fig-", "svg"],
      ["redlock_debate.html", "#tbl-redlock-guards", "table"],
      ["glossary.html", "#dfn-lease", "dfn"],
      ["lease.html", "references.html#", "li"],
    ]) {
      await page.goto(name);
      const link = linkTo(page, address);
      await link.hover();
      await card.locator(`${content}:visible`).first().waitFor();
      await assertBeside(card, link);
      await assertAccessible(page, ".peek");
    }

    // 最後に出した文献の小窓で続ける。小窓の上に移っても消えず、離れれば消える。
    await card.hover();
    await waitPastDelay(page);
    assert.ok(await card.isVisible());
    await moveAway(page);
    await card.waitFor({ state: "detached" });

    // 離れてすぐにスクロールしても、出直さない。
    await linkTo(page, "references.html#").hover();
    await card.waitFor();
    await moveAway(page);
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
    // キーボードで移したフォーカスにするために、1 つ前へ出てから戻る。
    await pressKeys(page, "Shift+Tab", "Tab");
    // 滑らかなスクロールの途中で出た小窓は、いったん消える。スクロールが終わるだけの間を置く。
    await waitPastDelay(page);
    await cardOf(page).waitFor();
    await page.keyboard.press("Escape");
    assert.equal(await cardOf(page).count(), 0);

    // フォーカスがリンクに残っていれば、Enter で図へ飛べる。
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
  await page.goto(fileUrl("redlock_debate.html"));
  await linkTo(page, "references.html#").hover();
  await assertNoCard(page);
  await linkTo(page, "#tbl-redlock-guards").hover();
  await cardOf(page).waitFor();
});
