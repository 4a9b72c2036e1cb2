// リンクの先の図、表、用語の説明を、隣の小窓で見る。
import assert from "node:assert/strict";
import { axe, scenarios, session } from "./lib/browser.mjs";
import { file } from "./lib/site.mjs";

const book = session();
const scenario = scenarios(book);
/* ほかのページの図を指すページ。 */
const CITING = "consensus_leases.html";
const card = (page) => page.locator(".peek");
const link = (page, to) => page.locator(`main a[href*="${to}"]:not(.fig-no, .at):visible`).last();

scenario(
  "ほかのページの図、表、説明、文献が、マウスを重ねると出て、画面に収まる",
  {},
  async (page) => {
    const cases = [
      [CITING, ".html#fig-", "svg"],
      ["comparison.html", "#tbl-comparison-whole", "table"],
      ["glossary.html", "#dfn-lease", "dfn"],
      ["lease.html", "references.html#", "li"],
    ];
    for (const [name, to, kind] of cases) {
      await page.goto(book.url(name));
      const asked = link(page, to);
      await asked.scrollIntoViewIfNeeded();
      await asked.hover();
      await card(page).locator(`${kind}:visible`).first().waitFor();
      const [{ left, right, top, bottom }, at] = await Promise.all(
        [card(page), asked].map((one) =>
          one.evaluate((element) => element.getBoundingClientRect().toJSON()),
        ),
      );
      assert.ok(
        left >= 0 && right <= 1280 && top >= 48 && bottom <= 900,
        `${name}: ${[left, right, top, bottom]}`,
      );
      assert.ok(top >= at.bottom - 1 || bottom <= at.top + 1, `${name}: リンクを隠す`);
      assert.ok(
        await card(page).evaluate((element) => element.scrollWidth <= element.clientWidth),
        `${name}: 横に切れる`,
      );
      assert.deepEqual(await axe(page, ".peek"), [], name);
      // 小窓の上に移っても消えず、離れれば消える。
      await card(page).hover();
      await page.waitForTimeout(600);
      assert.ok(await card(page).isVisible(), name);
      await page.mouse.move(300, 60);
      await card(page).waitFor({ state: "detached" });
    }
  },
);

scenario("鍵で焦点を移しても出て、Esc で閉じ、焦点は残る", {}, async (page) => {
  await page.goto(book.url(CITING));
  const asked = link(page, ".html#fig-");
  await asked.focus();
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Tab");
  await card(page).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await card(page).count(), 0);
  assert.ok(await asked.evaluate((element) => element === document.activeElement));
  await page.keyboard.press("Enter");
  await page.waitForURL(/#fig-/);
});

scenario(
  "指で押せば、小窓は出ず、そのまま飛ぶ",
  { hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } },
  async (page) => {
    await page.goto(book.url(CITING));
    await link(page, ".html#fig-").tap();
    await page.waitForURL(/#fig-/);
    await page.waitForTimeout(600);
    assert.equal(await card(page).count(), 0);
  },
);

scenario("ファイルとして開いたときは、同じページのものだけが出る", {}, async (page) => {
  await page.goto(file("comparison.html"));
  // 画面に見えている表は出さないので、表から離れたところのリンクを選ぶ。
  const [away, here] = [link(page, "references.html#"), link(page, "#tbl-comparison-whole")];
  await away.hover();
  await page.waitForTimeout(600);
  assert.equal(await card(page).count(), 0);
  await here.hover();
  await card(page).waitFor();
});
