// 目次。折り畳み、今いるところ、続きの位置。
import assert from "node:assert/strict";
import {
  assertAccessible,
  attributes,
  denyStorage,
  focusedId,
  pressKeys,
  rectOf,
  settle,
} from "./lib/page.mjs";
import { FRESH, NO_SCRIPT, PHONE, scenario, screenOf } from "./lib/scenario.mjs";
import { chapters } from "./lib/site.mjs";

const SMALL_PHONE = { ...PHONE, ...screenOf(360, 640), colorScheme: "dark" };
/** 目次に押し下げられていなければ、ページの題の上端は、これより上にある。単位は px。 */
const LOWEST_TITLE = 300;

/** 目次の中の、ページ `name` へのリンク。 */
const entry = (page, name) => page.locator(`#toc li > a[href="${name}"]`);
/** 目次の中で、読んでいる印のついた節。 */
const currentSection = (page) => page.locator('#toc [aria-current="location"]');

/** 狭い画面では、目次はボタンで開く。 */
async function openContents(page) {
  const toggle = page.locator("#toc-toggle");
  if (await toggle.isVisible()) await toggle.click();
}

/** `target` までスクロールし、目次がそれに応じるのを待つ。 */
async function scrollTo(target) {
  await target.evaluate((element) => element.scrollIntoView());
  await settle(target.page());
}

/** `link` が、目次をスクロールしなくても見えること。下端には、端数の 1 px を許す。 */
async function assertSeenInContents(link) {
  const { top, bottom } = await rectOf(link);
  const list = await rectOf(link.page().locator(".toc-list"));
  assert.ok(top >= list.top && bottom <= list.bottom + 1, `${link} が、目次の中で見えない`);
}

// 目次の開く位置を試せるように、どちらも、目次の全体は入らない高さにする。
for (const screen of [screenOf(1280, 500), SMALL_PHONE]) {
  const { width } = screen.viewport;

  scenario(`目次は、今のページが見える位置で開く(幅 ${width})`, screen, async (page) => {
    // 目次の後ろのほうにあるページを開く。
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
    async (page, t) => {
      // 第 III 部にある、第 16 章の続きのページを開く。
      await page.goto("consensus_raft.html");
      const title = await rectOf(page.locator("h1"));
      assert.ok(title.top < LOWEST_TITLE, "目次が本文を押し下げている");
      // スクリプトのない狭い画面では、ボタンの代わりのリンクで目次へ飛ぶ。
      if (screen.isMobile) await page.locator(".toc-link").click();

      await t.test("すべてのページが並び、今の部と章だけが開いている", async () => {
        assert.deepEqual(await attributes(page.locator("#toc li > a"), "href"), chapters);
        const open = page.locator("#toc details[open] > summary");
        const [part, ...inner] = await open.allTextContents();
        assert.match(part, /^第 III 部 ./);
        assert.deepEqual(inner, ["第 16 章の続きのページ"]);
        const backMatter = page.locator('.toc-part:has([href="glossary.html"]) > summary');
        assert.match(await backMatter.innerText(), /^[^第]/, "巻末には、部の番号をつけない");
      });

      await t.test("続きのページは、章より 1 字以上下がる", async () => {
        const LETTER_WIDTH = 16;
        const subpage = await rectOf(
          page.locator('#toc [aria-current][href="consensus_raft.html"] .no'),
        );
        const chapter = await rectOf(entry(page, "consensus.html").locator(".no"));
        assert.ok(subpage.left >= chapter.left + LETTER_WIDTH);
      });

      await t.test("閉じた部と章を、キーボードで開いてたどれる", async () => {
        // 部を開いても、その中の章の続きのページは、閉じたままである。
        assert.ok(await entry(page, "explore.html").isHidden());
        await page.locator("#toc summary", { hasText: "第 II 部" }).press("Enter");
        assert.ok(await entry(page, "explore_exams.html").isHidden());

        // 章のリンクの次にある、続きのページの折り畳みを開く。
        await entry(page, "explore.html").focus();
        await pressKeys(page, "Tab", "Space");
        // その中の、最初のリンクをたどる。
        await pressKeys(page, "Tab", "Enter");
        await page.waitForURL("explore_exams.html");
      });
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

    // 2 番目の節、終わりの 2 つの節、最初の節の順に飛び、下へも上へも印が動くことを確かめる。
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
  async (page, t) => {
    await page.goto("fencing.html");
    const toc = page.locator("#toc");
    const toggle = page.locator("#toc-toggle");
    const place = page.locator(".bar-place");
    // 目次を開いている間だけ見える、目次、配色、印刷の 3 つ。
    const openedParts = page.locator(":is(#toc, #theme-select, .bar .print):visible");

    await t.test("閉じている間は、本の題と章と節が、帯に収まる", async () => {
      assert.equal(await page.locator(".bar-title:visible").innerText(), "動かして学ぶ分散ロック");
      assert.equal(await place.innerText(), "4. フェンシングトークン");

      // 節の名前は、その節まで読み進めると出る。ページの中ほどの節で試す。
      const heading = page.locator("main h2").nth(3);
      await scrollTo(heading);
      assert.equal(
        await page.locator("#bar-section:visible").textContent(),
        await heading.innerText(),
      );
      assert.ok(await page.locator(".bar").evaluate((bar) => bar.scrollWidth <= bar.clientWidth));
      assert.equal(await openedParts.count(), 0);
    });

    await t.test("開くと、章と節の代わりに、配色と印刷が出る", async () => {
      await toggle.click();
      assert.equal(await toggle.getAttribute("aria-expanded"), "true");
      assert.equal(await openedParts.count(), 3);
      assert.ok(await place.isHidden());
      assert.equal(
        await toc.locator('[aria-current="page"]').textContent(),
        "4 フェンシングトークン",
      );
      await assertAccessible(page, ".bar, #toc");
    });

    await t.test("Esc で閉じると、フォーカスがボタンに戻る", async () => {
      // 戻ったことが分かるように、先に Tab でフォーカスを動かしておく。
      await pressKeys(page, "Tab", "Escape");
      assert.ok(await toc.isHidden());
      assert.equal(await toggle.getAttribute("aria-expanded"), "false");
      assert.equal(await focusedId(page), "toc-toggle");
    });

    await t.test("節へ飛ぶと、目次は閉じる", async () => {
      await toggle.press("Enter");
      // 今いる節とは別の節を選ぶ。
      await toc.locator(".sections a").nth(5).click();
      assert.ok(await toc.isHidden());
    });
  },
);

scenario("読み終えたページの次か、読みかけの節から再開できる", SMALL_PHONE, async (page, t) => {
  const resume = page.locator("#toc .resume");

  await t.test("読み終えたら、表紙が次のページを案内する", async () => {
    // ページの終わりの、前後のページへのリンク(.turn)まで進むと、読んだことになる。
    await page.goto("plain-lock.html");
    await scrollTo(page.locator(".turn"));
    await page.goto("index.html");
    assert.equal(await page.locator("main .resume").textContent(), "続きから読む 2 リース");
    const pageWidth = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.equal(pageWidth, SMALL_PHONE.viewport.width, "案内が、画面からはみ出す");
    await assertAccessible(page, ".ways");
    await page.locator("main .resume").click();
    await page.waitForURL("lease.html");
    assert.ok(await resume.evaluate((link) => link.hidden), "今いるところは案内しない");
  });

  // 2 番目の節まで読んでから、巻末の用語集を終わりまで見る。続くテストの準備である。
  const heading = page.locator("main h2").nth(1);
  const id = await heading.getAttribute("id");
  const words = await heading.textContent();
  await scrollTo(heading);
  await page.goto("glossary.html");
  await scrollTo(page.locator(".turn"));

  await t.test("巻末を引いても続きの位置は変わらず、読みかけの節から再開できる", async () => {
    await openContents(page);
    assert.equal(await resume.textContent(), `続きから読む 2 リース › ${words}`);
    await assertAccessible(page, "#toc");
    await resume.click();
    await page.waitForURL(`lease.html#${encodeURIComponent(id)}`);
  });
});

/** 記録の状態と、ページを開く前にその状態を作るスクリプト。 */
const BAD_RECORDS = {
  使えない: denyStorage,
  壊れている: () => localStorage.setItem("resume", "{"),
  もうないページを指している: () => localStorage.setItem("resume", '{"name":"gone.html"}'),
};

for (const [state, prepare] of Object.entries(BAD_RECORDS)) {
  scenario(`記録が${state}ときは、続きを案内せず、目次はそのまま働く`, FRESH, async (page) => {
    await page.addInitScript(prepare);
    await page.goto("plain-lock.html");
    assert.equal(await page.locator(".resume:visible").count(), 0);

    // 読んでいる節の印は、記録がなくても動く。
    await scrollTo(page.locator(".turn"));
    assert.equal(
      await currentSection(page).innerText(),
      await page.locator("main h2").last().innerText(),
    );
  });
}
