// 目次。折り畳み、今いるところ、読んだ記録。
import assert from "node:assert/strict";
import {
  assertAccessible,
  attributes,
  button,
  denyStorage,
  focusedId,
  focusedText,
  pressKeys,
  rectOf,
  settle,
} from "./lib/page.mjs";
import { FRESH, NO_SCRIPT, PHONE, scenario, screenOf } from "./lib/scenario.mjs";
import { chapters } from "./lib/site.mjs";

const SMALL_PHONE = { ...PHONE, ...screenOf(360, 640), colorScheme: "dark" };

const entry = (page, name) => page.locator(`#toc li > a[href="${name}"]`);
const currentSection = (page) => page.locator('#toc [aria-current="location"]');
const pagesRead = (page) => attributes(page.locator("#toc a:has(.toc-read)"), "href");

/** 狭い画面では、目次はボタンで開く。 */
async function openContents(page) {
  const toggle = page.locator("#toc-toggle");
  if (await toggle.isVisible()) await toggle.click();
}

async function scrollTo(target) {
  await target.evaluate((element) => element.scrollIntoView());
  await settle(target.page());
}

async function assertSeenInContents(link) {
  const { top, bottom } = await rectOf(link);
  const list = await rectOf(link.page().locator(".toc-list"));
  assert.ok(top >= list.top && bottom <= list.bottom + 1, `${link} が、目次の中で見えない`);
}

for (const screen of [screenOf(1280, 500), SMALL_PHONE]) {
  const { width } = screen.viewport;

  scenario(`目次は、今のページが見える位置で開く(幅 ${width})`, screen, async (page) => {
    for (const name of ["consensus_leases.html", "solutions.html"]) {
      await page.goto(name);
      await openContents(page);
      await assertSeenInContents(entry(page, name));
      assert.equal(await page.evaluate(() => scrollY), 0, `${name}: 本文まで動いた`);
    }
  });

  scenario(
    `目次は今の部と章だけが開き、スクリプトなしでもキーボードでたどれる(幅 ${width})`,
    { ...NO_SCRIPT, ...screenOf(width) },
    async (page) => {
      await page.goto("consensus_raft.html");
      const title = await rectOf(page.locator("h1"));
      assert.ok(title.top < 300, "目次が本文を押し下げている");
      if (screen.isMobile) await page.locator(".toc-link").click();
      assert.deepEqual(await attributes(page.locator("#toc li > a"), "href"), chapters);
      assert.deepEqual(await page.locator("#toc details[open] > summary").allTextContents(), [
        "第 III 部 設計を判断する",
        "第 14 章の続きのページ",
      ]);
      assert.equal(
        await page.locator('.toc-part:has([href="glossary.html"]) > summary').innerText(),
        "リファレンス",
      );

      const subpage = await rectOf(
        page.locator('#toc [aria-current][href="consensus_raft.html"] .no'),
      );
      const chapter = await rectOf(entry(page, "consensus.html").locator(".no"));
      assert.ok(subpage.left >= chapter.left + 16, "続きのページが字下げされていない");

      assert.ok(await entry(page, "idempotency.html").isHidden());
      await page.locator("#toc summary", { hasText: "第 II 部" }).press("Enter");
      assert.ok(await entry(page, "idempotency_crashes.html").isHidden());
      await entry(page, "idempotency.html").focus();
      await pressKeys(page, "Tab", "Space", "Tab", "Enter");
      await page.waitForURL("idempotency_crashes.html");
    },
  );
}

scenario(
  "目次は、今のページの見出しを並べ、読んでいる節に印をつける",
  screenOf(1280),
  async (page) => {
    await page.goto("fencing.html");
    const links = page.locator("#toc .sections a");
    const headings = await page.locator("main h2").allInnerTexts();
    assert.deepEqual(await links.allInnerTexts(), headings);
    assert.equal(await currentSection(page).count(), 0, "題の下では、まだどの節でもない");
    for (const index of [1, -2, -1, 0]) {
      const link = links.filter({ hasText: headings.at(index) });
      await link.click();
      await link.and(currentSection(page)).waitFor();
      await assertSeenInContents(link);
    }
  },
);

scenario(
  "狭い画面の上の帯は、本の題と章と節を示し、目次を開くと配色と印刷に替わる",
  screenOf(390),
  async (page) => {
    await page.goto("fencing.html");
    const toc = page.locator("#toc");
    const toggle = page.locator("#toc-toggle");
    const place = page.locator(".bar-place");
    assert.equal(await page.locator(".bar-title:visible").innerText(), "動かして学ぶ分散ロック");
    assert.equal(await place.innerText(), "4. フェンシングトークン");
    const heading = page.locator("main h2").nth(3);
    await scrollTo(heading);
    assert.equal(
      await page.locator("#bar-section:visible").textContent(),
      await heading.innerText(),
    );
    assert.ok(await page.locator(".bar").evaluate((bar) => bar.scrollWidth <= bar.clientWidth));
    assert.equal(await page.locator(":is(#toc, #theme-select, .bar .print):visible").count(), 0);

    await toggle.click();
    assert.equal(await toggle.getAttribute("aria-expanded"), "true");
    assert.equal(await page.locator(":is(#toc, #theme-select, .bar .print):visible").count(), 3);
    assert.ok(await place.isHidden());
    assert.equal(
      await toc.locator('[aria-current="page"]').textContent(),
      "4 フェンシングトークン",
    );
    await assertAccessible(page, ".bar, #toc");

    await pressKeys(page, "Tab", "Escape");
    assert.ok(await toc.isHidden());
    assert.equal(await toggle.getAttribute("aria-expanded"), "false");
    assert.equal(await focusedId(page), "toc-toggle");

    await toggle.press("Enter");
    await toc.locator(".sections a").nth(5).click();
    assert.ok(await toc.isHidden(), "節へ飛ぶと、目次は閉じる");
  },
);

scenario(
  "終わりまで読んだページに印がつき、途中の節から再開でき、記録を消せる",
  SMALL_PHONE,
  async (page) => {
    const resume = page.locator("#toc .resume");
    await page.goto("plain-lock.html");
    assert.deepEqual(await pagesRead(page), [], "開いただけでは、読んだことにならない");
    await scrollTo(page.locator(".turn"));
    assert.deepEqual(await pagesRead(page), ["plain-lock.html"]);

    // 読み終えたら、表紙が次のページを案内する。
    await page.goto("index.html");
    assert.equal(await page.locator("main .resume").textContent(), "続きから読む 2 リース");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
    await assertAccessible(page, ".ways");
    await page.locator("main .resume").click();
    await page.waitForURL("lease.html");
    assert.ok(await resume.evaluate((link) => link.hidden), "今いるところは案内しない");

    // 巻末を引いても、続きの位置は変わらない。
    const heading = page.locator("main h2").nth(1);
    const id = await heading.getAttribute("id");
    const words = await heading.textContent();
    await scrollTo(heading);
    await page.goto("glossary.html");
    await scrollTo(page.locator(".turn"));
    await openContents(page);
    await page.locator("#toc details").evaluateAll((folds) => {
      for (const fold of folds) fold.open = true;
    });
    assert.deepEqual(await pagesRead(page), ["plain-lock.html", "glossary.html"]);
    assert.equal(await page.getByRole("link", { name: "1 期限のないロック 読んだ" }).count(), 1);
    assert.equal(
      await page.getByLabel("4 ページのうち 1 ページを読んだ", { exact: true }).innerText(),
      "1/4",
    );
    assert.equal(await resume.textContent(), `続きから読む 2 リース › ${words}`);
    await assertAccessible(page, "#toc");
    await resume.click();
    await page.waitForURL(`lease.html#${encodeURIComponent(id)}`);

    // 消すのは、読んだ記録だけである。
    await page.evaluate(() => localStorage.setItem("predictions", "{}"));
    await openContents(page);
    await button(page, "読んだ記録を消す").press("Enter");
    assert.equal(await focusedText(page), "2 リース");
    assert.equal(
      await page.locator(":is(.resume, .toc-read, .toc-count, .toc-progress):visible").count(),
      0,
    );
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), ["predictions"]);
  },
);

for (const [state, prepare] of Object.entries({
  使えない: denyStorage,
  壊れている: () => localStorage.setItem("resume", "{"),
  もうないページを指している: () => localStorage.setItem("resume", '{"name":"gone.html"}'),
})) {
  scenario(`記録が${state}ときは、続きを案内せず、目次はそのまま働く`, FRESH, async (page) => {
    await page.addInitScript(prepare);
    await page.goto("plain-lock.html");
    assert.equal(await page.locator(":is(.resume, .toc-progress):visible").count(), 0);
    await scrollTo(page.locator(".turn"));
    assert.equal(
      await currentSection(page).innerText(),
      await page.locator("main h2").last().innerText(),
    );
  });
}
