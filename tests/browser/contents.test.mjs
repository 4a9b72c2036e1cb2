// 道案内。目次の折り畳みと今いるところ、読んだ記録、題の上の部と章の番号。
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { axe, chapters, scenarios, session } from "./lib/browser.mjs";
import { folder, root } from "./lib/site.mjs";

const book = session();
const scenario = scenarios(book);
const WIDE = { reducedMotion: "reduce" };
const PHONE = {
  reducedMotion: "reduce",
  colorScheme: "dark",
  viewport: { width: 360, height: 640 },
  hasTouch: true,
  isMobile: true,
};

const entry = (page, name) => page.locator(`#toc li > a[href="${name}"]`);
const opened = (page) => page.locator("#toc details[open] > summary").allTextContents();
const resume = (page) => page.locator("#toc .resume");
const read = (page) =>
  page
    .locator("#toc a:has(.toc-read)")
    .evaluateAll((all) => all.map((link) => link.getAttribute("href")));
const openContents = async (page) => {
  if (await page.locator("#toc-toggle").isVisible()) await page.locator("#toc-toggle").click();
};
/* スクロールに応じた処理は、次の描画で動く。 */
const scrollTo = (target) =>
  target.evaluate(async (element) => {
    element.scrollIntoView();
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  });

for (const options of [{ ...WIDE, viewport: { width: 1280, height: 500 } }, PHONE]) {
  scenario(
    `目次は、今のページが見える位置で開く(幅 ${options.viewport.width})`,
    options,
    async (page) => {
      for (const name of ["consensus_leases.html", "comparison.html", "solutions.html"]) {
        await page.goto(book.url(name));
        await openContents(page);
        const [link, list] = [
          await entry(page, name).boundingBox(),
          await page.locator(".toc-list").boundingBox(),
        ];
        assert.ok(
          link.y >= list.y && link.y + link.height <= list.y + list.height + 1,
          `${name}: ${link.y}`,
        );
        assert.equal(await page.evaluate(() => scrollY), 0, `${name}: 本文まで動いた`);
      }
    },
  );
}

for (const width of [1280, 360]) {
  scenario(
    `目次は今の部と章だけが開き、スクリプトなしでもキーボードでたどれる(幅 ${width})`,
    { ...WIDE, javaScriptEnabled: false, viewport: { width, height: 800 } },
    async (page) => {
      await page.goto(book.url("consensus_raft.html"));
      assert.ok((await page.locator("h1").boundingBox()).y < 300, "目次が本文を押し下げている");
      if (width === 360) await page.getByRole("link", { name: "目次" }).click();
      assert.deepEqual(await opened(page), ["第 III 部 設計を判断する", "第 14 章の続きのページ"]);
      assert.equal(
        await page.locator("#toc [aria-current]").getAttribute("href"),
        "consensus_raft.html",
      );
      const left = async (name) => (await entry(page, name).locator(".no").boundingBox()).x;
      assert.ok(
        (await left("consensus_raft.html")) >= (await left("consensus.html")) + 16,
        "続きのページが字下げされていない",
      );
      assert.ok(await entry(page, "idempotency.html").isHidden());
      await page.locator("#toc summary", { hasText: "第 II 部" }).press("Enter");
      assert.ok(await entry(page, "idempotency_crashes.html").isHidden());
      await entry(page, "idempotency.html").focus();
      for (const key of ["Tab", "Space", "Tab", "Enter"]) await page.keyboard.press(key);
      await page.waitForURL(book.url("idempotency_crashes.html"));
    },
  );
}

scenario(
  "目次には、すべてのページが本の順に並び、リファレンスは部と分かれている",
  WIDE,
  async (page) => {
    await page.goto(book.url("index.html"));
    assert.deepEqual(
      await page
        .locator("#toc li > a")
        .evaluateAll((all) => all.map((link) => link.getAttribute("href"))),
      await chapters(),
    );
    assert.equal(
      await page.locator('.toc-part:has([href="glossary.html"]) > summary').innerText(),
      "リファレンス",
    );
  },
);

for (const [name, options] of Object.entries({ 広い画面: WIDE, 狭い画面: PHONE })) {
  scenario(
    `終わりまで読んだページに印がつき、途中の節から再開でき、記録を消せる(${name})`,
    options,
    async (page) => {
      await page.goto(book.url("plain-lock.html"));
      assert.deepEqual(await read(page), [], "開いただけでは、読んだことにならない");
      await scrollTo(page.locator(".turn"));
      assert.deepEqual(await read(page), ["plain-lock.html"]);
      await page.goto(book.url("index.html"));
      assert.equal(
        await page.locator("main .resume").textContent(),
        "続きから読む 2 リース",
        "読み終えたら、次のページを案内する",
      );
      await page.locator("main .resume").click();
      await page.waitForURL(book.url("lease.html"));
      assert.ok(await resume(page).evaluate((link) => link.hidden), "今いるところは案内しない");

      const heading = page.locator("main h2").nth(1);
      const [id, words] = [await heading.getAttribute("id"), await heading.textContent()];
      await scrollTo(heading);
      await page.goto(book.url("glossary.html"));
      await scrollTo(page.locator(".turn"));
      await page.goto(book.url("fencing.html"));
      await openContents(page);
      assert.deepEqual(await read(page), ["plain-lock.html", "glossary.html"]);
      assert.equal(await page.getByRole("link", { name: "1 期限のないロック 読んだ" }).count(), 1);
      assert.equal(
        await page
          .getByRole("img", { name: "4 ページのうち 1 ページを読んだ", exact: true })
          .innerText(),
        "1/4",
      );
      assert.equal(
        await resume(page).textContent(),
        `続きから読む 2 リース › ${words}`,
        "巻末を引いても、続きの位置は変わらない",
      );
      assert.deepEqual(await axe(page, "#toc"), []);
      await resume(page).click();
      await page.waitForURL(book.url(`lease.html#${encodeURIComponent(id)}`));

      await page.goto(book.url("index.html"));
      assert.deepEqual(await axe(page), [], "表紙に続きの案内がある");
      assert.equal(
        await page.evaluate(() => document.documentElement.scrollWidth),
        page.viewportSize().width,
      );
      await openContents(page);
      await page.locator("#toc details").evaluateAll((all) =>
        all.forEach((details) => {
          details.open = true;
        }),
      );
      assert.deepEqual(await axe(page, "#toc"), [], "すべて開いている");
      await page.evaluate(() => localStorage.setItem("predictions", "{}"));
      await page.getByRole("button", { name: "読んだ記録を消す" }).press("Enter");
      assert.equal(await page.evaluate(() => document.activeElement.textContent), "表紙");
      assert.equal(
        await page.locator(":is(.resume, .toc-read, .toc-count, .toc-progress):visible").count(),
        0,
      );
      assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), ["predictions"]);
    },
  );
}

for (const [name, prepare] of Object.entries({
  使えない: () =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new DOMException("", "SecurityError");
      },
    }),
  壊れている: () => localStorage.setItem("resume", "{"),
  もうないページを指している: () => localStorage.setItem("resume", '{"name":"gone.html"}'),
})) {
  scenario(`記録が${name}ときは、続きを案内せず、目次はそのまま働く`, WIDE, async (page) => {
    await page.addInitScript(prepare);
    await page.goto(book.url("index.html"));
    assert.equal(await page.locator(":is(.resume, .toc-progress):visible").count(), 0);
    await page.goto(book.url("lease.html"));
    await scrollTo(page.locator(".turn"));
    assert.equal(
      await page.locator('#toc [aria-current="location"]').innerText(),
      await page.locator("main h2").last().innerText(),
    );
  });
}

test("どのページでも、題の上の部と章の番号が SUMMARY.md と合い、部の最初の章には前書きがあり、印刷用のページにも同じものがある", async () => {
  const locators = async (name) => {
    const html = await readFile(join(folder, name), "utf8");
    const found = html.matchAll(
      /(?:<p class="opening-title">(.*?)<\/p>[^]*?<\/div>\s*)?<p class="locator"[^>]*>(.*?)<\/p>\s*<h1/g,
    );
    return [...found].map(([, opening, words]) =>
      `${opening ? `${opening}(前書き)` : ""}${words}`.replace(/<[^>]*>/g, ""),
    );
  };
  const all = [];
  let [part, chapter, title, subpage] = ["", 0, "", 0];
  for (const line of (await readFile(join(root, "book/SUMMARY.md"), "utf8")).split("\n").slice(1)) {
    part = line === "---" ? "" : (line.match(/^# (.*)/)?.[1] ?? part);
    const [, bullet, name, file] = line.match(/^( *- )?\[(.*)\]\((.*)\)/) ?? [];
    if (bullet === "- ") [chapter, title, subpage] = [chapter + 1, name, 0];
    else subpage += 1;
    if (!file) continue;
    const isNumbered = part.startsWith("第");
    const number = subpage
      ? ` 第 ${chapter} 章 ${title} ${chapter}.${subpage}`
      : ` 第 ${chapter} 章`;
    const opening = isNumbered && !all.at(-1)?.startsWith(part) ? "(前書き)" : "";
    const wanted = part ? [part + opening + (isNumbered ? number : "")] : [];
    assert.deepEqual(await locators(file.replace(".md", ".html")), wanted, file);
    all.push(...wanted);
  }
  assert.deepEqual(await locators("print.html"), all);
});

scenario("部と章の番号は、検索の索引にも、見出しの id にも入らない", WIDE, async (page) => {
  await page.goto(book.url("fencing.html"));
  assert.equal(await page.locator("h1").getAttribute("id"), "フェンシングトークン");
  await page.keyboard.press("/");
  await page.waitForFunction(() => window.searchData);
  assert.ok(
    !(await page.evaluate(() =>
      JSON.stringify(window.searchData.pages).includes("部 ロックを作る"),
    )),
  );
});
