// 読む。スクリプトがなくても読め、配色と目次とページめくりが働き、どの見出しと図も指せる。
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { chapters, pages, session, usual } from "./lib/browser.mjs";
import { folder, root } from "./lib/site.mjs";

const book = session();
const theme = (page) =>
  page.evaluate(() => [
    document.documentElement.dataset.theme,
    getComputedStyle(document.body).backgroundColor,
  ]);
const LIGHT = "rgb(255, 255, 255)";
const DARK = "rgb(22, 25, 29)";

test("スクリプトがなくても、文も図も読める", async (t) => {
  const page = await book.page(t, {
    javaScriptEnabled: false,
    viewport: { width: 390, height: 800 },
  });
  const all = await chapters();
  for (const name of usual(await pages())) {
    await page.goto(book.url(name));
    const main = page.locator("main");
    assert.ok(
      (await main.innerText()).length > (name === "404.html" ? 20 : 150),
      `${name}: 本文がない`,
    );
    const folded = main.locator("details").first();
    if (await folded.count()) {
      await folded.locator(":scope > summary").click();
      assert.ok(
        await folded.locator(":scope > :not(summary)").first().isVisible(),
        `${name}: 畳まれた文が開かない`,
      );
    }
    assert.equal(await page.locator("#toc a[href]").count(), all.length, `${name}: 目次`);
    // 1 枚ずつ尋ねると、図の多いページでは数十秒かかる。
    const figures = await page
      .locator("main figure:not(details:not([open]) *)")
      .evaluateAll((all) =>
        all.map((figure) => ({
          id: figure.id,
          isSeen: [...figure.querySelectorAll("svg, table")].some(
            (one) =>
              one.checkVisibility({ visibilityProperty: true }) &&
              one.clientWidth * one.clientHeight > 0,
          ),
          caption: figure.querySelector("figcaption").innerText,
        })),
      );
    for (const { id, isSeen, caption } of figures) {
      assert.ok(isSeen, `${name}#${id}: 図が見えない`);
      assert.ok(caption.length > 10, `${name}#${id}: キャプション`);
    }
    const steps = await page
      .locator("figure.timeline")
      .evaluateAll((all) => all.map((timeline) => timeline.querySelectorAll("details li").length));
    assert.ok(
      steps.every((count) => count >= 2),
      `${name}: 言葉での説明`,
    );
    for (const button of await page.locator("header button, header select").all()) {
      assert.ok(await button.isHidden(), `${name}: 働かないボタンが見える`);
    }
  }
});

test("どの見出し・図・表も断片で指せて、上の帯に隠れない", async (t) => {
  const page = await book.page(t);
  for (const name of usual(await chapters())) {
    await page.goto(book.url(name));
    const ids = await page
      .locator("main :is(h1, h2, h3, figure)[id]")
      .evaluateAll((all) => all.map((element) => element.id));
    assert.ok(ids.length > 0, name);
    for (const id of ids) {
      await page.evaluate((id) => {
        document.documentElement.style.scrollBehavior = "auto";
        location.hash = id;
      }, encodeURIComponent(id));
      const { top, bar, last } = await page.evaluate(
        (id) => ({
          top: document.getElementById(id).getBoundingClientRect().top,
          bar: document.querySelector(".bar").offsetHeight,
          last: scrollY + innerHeight >= document.documentElement.scrollHeight - 1,
        }),
        id,
      );
      assert.ok(top >= bar && (top < 200 || last), `${name}#${id}: 上端が ${top}`);
    }
  }
});

test("配色は、マシンの設定に従い、選べば変わり、次のページでも覚えている", async (t) => {
  const page = await book.page(t, { colorScheme: "light" });
  await page.goto(book.url("fencing.html"));
  assert.deepEqual(await theme(page), ["auto", LIGHT]);
  await page.emulateMedia({ colorScheme: "dark" });
  assert.deepEqual(await theme(page), ["auto", DARK]);
  for (const [chosen, color, opposite] of [
    ["light", LIGHT, "dark"],
    ["dark", DARK, "light"],
  ]) {
    await page.emulateMedia({ colorScheme: opposite });
    await page.getByLabel("配色").selectOption(chosen);
    assert.deepEqual(await theme(page), [chosen, color]);
    await page.reload();
    assert.deepEqual(await theme(page), [chosen, color]);
    await page.goto(book.url("lease.html"));
    assert.deepEqual(await theme(page), [chosen, color]);
    assert.equal(await page.getByLabel("配色").inputValue(), chosen);
  }
  await page.getByLabel("配色").selectOption("auto");
  assert.deepEqual(await theme(page), ["auto", LIGHT]);
});

test("狭い画面の目次は、開き、閉じ、飛べる", async (t) => {
  const page = await book.page(t, { viewport: { width: 390, height: 800 } });
  await page.goto(book.url("fencing.html"));
  const [toc, toggle] = [page.locator("#toc"), page.getByRole("button", { name: "目次" })];
  assert.ok(await toc.isHidden());
  await toggle.click();
  assert.ok(await toc.isVisible());
  assert.equal(await toggle.getAttribute("aria-expanded"), "true");
  assert.equal(await toc.locator('[aria-current="page"]').textContent(), "4 フェンシングトークン");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Escape");
  assert.ok(await toc.isHidden());
  assert.equal(await toggle.getAttribute("aria-expanded"), "false");
  assert.equal(await page.evaluate(() => document.activeElement.id), "toc-toggle");
  await toggle.press("Enter");
  await toc.getByRole("link", { name: "3 二重取得", exact: true }).click();
  await page.waitForURL(book.url("double-acquisition.html"));
  assert.ok(await toc.isHidden());
});

test("目次は、今のページの見出しを並べ、読んでいる節に印をつける", async (t) => {
  const page = await book.page(t, { reducedMotion: "reduce" });
  await page.goto(book.url("fencing.html"));
  const [links, here] = [
    page.locator("#toc .sections a"),
    page.locator('#toc [aria-current="location"]'),
  ];
  const headings = await page.locator("main h2").allInnerTexts();
  assert.deepEqual(await links.allInnerTexts(), headings);
  assert.equal(await here.count(), 0, "題の下では、まだどの節でもない");
  for (const index of [1, headings.length - 2, headings.length - 1, 0]) {
    await links.nth(index).click();
    await page.waitForFunction(
      (text) => document.querySelector('#toc [aria-current="location"]')?.textContent === text,
      headings[index],
    );
    const [link, toc] = await Promise.all([
      here.boundingBox(),
      page.locator(".toc-list").boundingBox(),
    ]);
    assert.ok(
      link.y >= toc.y && link.y + link.height <= toc.y + toc.height + 1,
      `${headings[index]}: 目次の中で見えない`,
    );
  }
});

test("狭い画面の上の帯は、本の題と、章と節の名前を示し、目次を開くと配色と印刷に替わる", async (t) => {
  const page = await book.page(t, {
    reducedMotion: "reduce",
    viewport: { width: 390, height: 800 },
  });
  await page.goto(book.url("fencing.html"));
  const place = page.locator(".bar-place");
  assert.equal(await place.innerText(), "4. フェンシングトークン");
  const heading = page.locator("main h2").nth(3);
  const name = await heading.innerText();
  await heading.evaluate((heading) => heading.scrollIntoView());
  await page.waitForFunction(
    (name) => document.querySelector("#bar-section").textContent === name,
    name,
  );
  assert.ok(
    (await place.isVisible()) &&
      (await page.locator(".bar").evaluate((bar) => bar.scrollWidth <= bar.clientWidth)),
  );
  assert.equal(await page.locator(".bar-title:visible").innerText(), "動かして学ぶ分散ロック");
  assert.ok(await page.getByLabel("配色").isHidden());
  await page.getByRole("button", { name: "目次" }).click();
  assert.ok(
    (await place.isHidden()) &&
      (await page.getByLabel("配色").isVisible()) &&
      (await page.getByRole("link", { name: "印刷用" }).isVisible()),
  );
  await page.locator("#toc .sections a").nth(5).click();
  assert.ok(await page.locator("#toc").isHidden(), "節へ飛ぶと、目次は閉じる");
});

/* コピーしたもの。読むことを許されていなくても、貼りつければ分かる。 */
const pasted = async (page) => {
  await page.keyboard.press("/");
  await page.locator("#search-input").evaluate((input) => {
    const area = document.createElement("textarea");
    area.id = "pasted";
    input.after(area);
    area.focus();
  });
  await page.keyboard.press("Control+V");
  return page.locator("#pasted").inputValue();
};

for (const has of [true, false]) {
  test(`コードとコマンドは、押すとコピーできる(クリップボード${has ? "" : "のないところ"})`, async (t) => {
    for (const [name, place, wanted] of [
      ["lease.html", ".exercise", "cargo run -- exercise lease/predict"],
      ["fencing.html", ".code:has(.command)", "cargo accident 4"],
    ]) {
      const page = await book.page(t, { permissions: ["clipboard-read", "clipboard-write"] });
      if (!has)
        await page.addInitScript(() =>
          Object.defineProperty(navigator, "clipboard", { value: undefined }),
        );
      await page.goto(book.url(name));
      const button = page.locator(place).first().locator(".copy").first();
      await button.click();
      assert.equal(
        await page.getByRole("status").filter({ hasText: "コピー" }).innerText(),
        "コピーした",
      );
      assert.equal(await pasted(page), wanted);
      await page.context().close();
    }
  });
}

test("解答の変更をコピーすると、印も消した行もない、新しいコードになる", async (t) => {
  const page = await book.page(t, { permissions: ["clipboard-read", "clipboard-write"] });
  await page.goto(book.url("fencing.html"));
  await page.locator(".code:has(.change del) .copy").first().click();
  const [copied, source] = [
    await pasted(page),
    await readFile(join(root, "crates/chapters/fencing/src/store.rs"), "utf8"),
  ];
  assert.match(copied, /token < self\.max/);
  for (const line of copied.trimEnd().split("\n"))
    assert.ok(source.split("\n").includes(`    ${line}`), line);
});

test("差し込んだコードには、ファイルの名前がある", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("lease.html"));
  assert.equal(
    await page.locator(".file").first().innerText(),
    "crates/chapters/lease/src/lock.rs",
  );
  for (const name of usual(await chapters())) {
    await page.goto(book.url(name));
    // 原稿に直接書いたコマンドにも色はつくので、差し込んだものは原稿から数える。
    const source = await readFile(join(root, "book", name.replace(".html", ".md")), "utf8");
    const included = [...source.matchAll(/^```(?!text)\S+\n\{\{#include \.\.\/([^:}]+)/gm)].map(
      ([, path]) => path,
    );
    const named = await page.locator("main .file:has(~ .wraps)").allTextContents();
    // 端末に打つコマンドには、名前をつけない。
    for (const path of included.filter((one) => !one.endsWith(".sh"))) {
      const at = named.findIndex((text) => text.startsWith(path));
      assert.ok(at >= 0, `${name}: ${path} に名前がない`);
      named.splice(at, 1);
    }
  }
});

test("ページごとに、ほかと違う説明がある", async () => {
  const seen = new Map();
  for (const name of await chapters()) {
    const [, description] = (await readFile(join(folder, name), "utf8")).match(
      /<meta name="description" content="([^"]*)">/,
    );
    assert.ok(description.length >= 10 && description.length <= 160, `${name}: ${description}`);
    assert.ok(!seen.has(description), `${name}: ${seen.get(description)} と同じ説明である`);
    seen.set(description, name);
  }
});

test("用語集から、用語を説明したところへ飛べる", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("glossary.html#lease"));
  const row = page.locator("tr", { has: page.locator("#lease") });
  await row.getByRole("link").click();
  await page.waitForURL(book.url("lease.html#dfn-lease"));
  assert.equal(await page.locator("#dfn-lease").innerText(), "リース");
});

// もっと広い画面は、narrow.test.mjs と figures.test.mjs が見る。
test("横にはみ出すページはない(幅 320)", async (t) => {
  const page = await book.page(t, { viewport: { width: 320, height: 800 } });
  for (const name of usual(await pages())) {
    await page.goto(book.url(name));
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name);
  }
});

test("←/→ でページをめくり、端では動かず、操作するものの上ではめくらない", async (t) => {
  const page = await book.page(t);
  const all = await chapters();
  await page.goto(book.url(all[0]));
  await page.keyboard.press("ArrowLeft");
  for (const at of usual([...all.keys()].slice(0, -2)).concat(all.length - 2)) {
    if (page.url() !== book.url(all[at])) await page.goto(book.url(all[at]));
    await page.keyboard.press("ArrowRight");
    await page.waitForURL(book.url(all[at + 1]));
  }
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  await page.waitForURL(book.url(all.at(-2)));

  await page.goto(book.url("fencing.html"));
  // めくろうとすれば、その場で分かる。数えて、止める。
  await page.evaluate(() => {
    window.turns = 0;
    navigation.addEventListener("navigate", (event) => {
      // デモの上の矢印は、アドレスの手の番号だけを書き換える。
      if (event.destination.sameDocument) return;
      event.preventDefault();
      window.turns += 1;
    });
  });
  const turns = () => page.evaluate(() => window.turns);
  const inside =
    "#search-toggle, #theme-select, #search-input, main summary, main pre[tabindex], main .copy, main .tl-scroll, main a, .turn a";
  for (const kind of inside.split(", ")) {
    const element = page.locator(`${kind}:visible`).first();
    if (kind === "#search-input") await page.click("#search-toggle");
    await element.focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowLeft");
    assert.equal(await turns(), 0, kind);
    if (kind === "#search-input") await page.keyboard.press("Escape");
  }
  await page.locator("main").focus();
  for (const pressed of ["Alt+ArrowRight", "Control+ArrowRight", "Shift+ArrowRight"])
    await page.keyboard.press(pressed);
  assert.equal(await turns(), 0);
  await page.keyboard.press("ArrowRight");
  assert.equal(await turns(), 1);
});

test("紙では、ページに番号があり、外へのリンクのアドレスと、畳んだ解答が読める", async (t) => {
  const page = await book.page(t);
  await page.emulateMedia({ media: "print" });
  await page.goto(book.url("solutions.html"));
  // ブラウザの読めなかった書き方は、ここに出てこない。
  const rules = await page.evaluate(() =>
    [...document.styleSheets]
      .flatMap((sheet) => [...sheet.cssRules])
      .filter((rule) => rule.cssText.startsWith("@page"))
      .map((rule) => rule.cssText)
      .join(),
  );
  assert.match(rules, /@bottom-center \{[^}]*counter\(page\)/);
  const code = page.locator("main > details pre").first();
  assert.ok((await code.boundingBox()).height > 50, "解答が畳まれたままである");
  assert.ok(await page.locator(".copy").first().isHidden());
  await page.evaluate(() => {
    const link = Object.assign(document.createElement("a"), {
      href: "https://example.com/a",
      textContent: "例",
    });
    link.id = "outside";
    document.querySelector("main p").append(link);
  });
  assert.equal(
    await page.locator("#outside").evaluate((link) => getComputedStyle(link, "::after").content),
    '"(https://example.com/a)"',
  );
  await page.goto(book.url("references.html"));
  const url = page.locator('main a[href^="http"]').first();
  assert.equal(
    await url.evaluate((link) => getComputedStyle(link, "::after").content),
    '" "',
    "アドレスが二度出る",
  );
});

test("本文へ飛ぶリンクが、初めの Tab で現れる", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("fencing.html"));
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "本文へ");
  await page.keyboard.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.id), "content");
});
