// 幅。狭い画面でも、表と絵は横に送らずに読め、語は途中で折れない。幅 390 は、pages.test.mjs が全ページで見る。
import assert from "node:assert/strict";
import { test } from "node:test";
import { pages, session, usual } from "./lib/browser.mjs";
import { SMALLEST, measure } from "./lib/fit.mjs";

const book = session();
const WIDTHS = [360, 1280];
/* 印刷のときの本文の幅。A4 の幅から、左右の余白を引いたもの。 */
const PAPER = Math.floor(((210 - 2 * 18) / 25.4) * 96);

/* 表と見出しの中で、行をまたいだ語。 */
const broken = () => {
  const segmenter = new Intl.Segmenter("ja", { granularity: "word" });
  const units = /[A-Za-z0-9]+|[ァ-ヴー]{2,}/g;
  const found = [];
  const lines = (node, from, to) => {
    const range = new Range();
    range.setStart(node, from);
    range.setEnd(node, to);
    return new Set(
      [...range.getClientRects()]
        .filter(({ width }) => width > 0)
        .map(({ bottom }) => Math.round(bottom)),
    ).size;
  };
  for (const box of document.querySelectorAll("main :is(table, h1, h2, h3)")) {
    if (!box.checkVisibility()) continue;
    const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const node = walker.currentNode;
      if (!node.parentElement.checkVisibility()) continue;
      const cuts = [...node.data.matchAll(units)].map(({ 0: word, index }) => [word, index]);
      if (box.localName !== "table")
        for (const { segment, index, isWordLike } of segmenter.segment(node.data))
          if (isWordLike && segment.length > 1) cuts.push([segment, index]);
      for (const [word, index] of cuts) {
        if (lines(node, index, index + word.length) > 1)
          found.push(
            `${box.localName} 「${box.localName === "table" ? node.data : box.textContent}」の ${word}`,
          );
      }
    }
  }
  return [...new Set(found)];
};

/* 畳まれたコードも含めて、枠線からはみ出したコード。 */
const overflowing = () => {
  for (const fold of document.querySelectorAll("main details")) {
    fold.removeAttribute("name");
    fold.open = true;
  }
  return [...document.querySelectorAll("main .wraps")].map((pre) => [
    pre.textContent.trim().slice(0, 30),
    pre.scrollWidth - pre.clientWidth,
  ]);
};

// ページを開くのに時間がかかるので、一度開いて、3 つのことを続けて測る。
for (const width of WIDTHS) {
  test(`幅 ${width}`, async (t) => {
    const page = await book.page(t, { viewport: { width, height: 800 } });
    const found = { sideways: [], words: [], codes: [] };
    let count = 0;
    for (const name of usual(await pages())) {
      await page.goto(book.url(name));
      if (
        await page.evaluate(
          () => document.documentElement.scrollWidth > document.documentElement.clientWidth,
        )
      )
        found.sideways.push(`${name}: ページが横に動く`);
      found.sideways.push(
        ...(await page.evaluate(measure, { smallest: SMALLEST })).map((one) => `${name} ${one}`),
      );
      found.words.push(...(await page.evaluate(broken)).map((one) => `${name} ${one}`));
      const codes = await page.evaluate(overflowing);
      count += codes.length;
      found.codes.push(
        ...codes
          .filter(([, over]) => over > 1)
          .map(([code, over]) => `${name}: ${code} が ${over} px はみ出す`),
      );
    }
    await t.test("表も絵も、横に送らずに読める", () => assert.deepEqual(found.sideways, []));
    await t.test("表と見出しの語は、途中で折れない", () => assert.deepEqual(found.words, []));
    await t.test("コードは、横に送らずに読める", () => {
      assert.ok(count > 10, `コードが ${count} 個しかない`);
      assert.deepEqual(found.codes, []);
    });
  });
}

/* 最後の行が 1 字か 2 字だけの段落。終わりの 3 字が、同じ行にあるかを見る。 */
const lonely = () =>
  [...document.querySelectorAll("main :is(p, li):not(.pl *)")]
    .filter((box) => box.checkVisibility() && !box.querySelector("p, ul, ol"))
    .flatMap((box) => {
      const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
      const letters = [];
      while (walker.nextNode())
        for (let at = 0; at < walker.currentNode.length; at += 1)
          if (walker.currentNode.data[at].trim()) letters.push([walker.currentNode, at]);
      const [first, last] = [letters.at(-3), letters.at(-1)].map((letter) => {
        if (!letter) return 0;
        const range = new Range();
        range.setStart(letter[0], letter[1]);
        range.setEnd(letter[0], letter[1] + 1);
        return range.getBoundingClientRect();
      });
      return letters.length > 3 && last.top > first.bottom - 2
        ? [box.textContent.trim().slice(-15)]
        : [];
    });

test("段落の最後の行に、1 字や 2 字だけが残らない", async (t) => {
  const found = [];
  for (const width of [390, 1280]) {
    const page = await book.page(t, { viewport: { width, height: 800 } });
    for (const name of ["lease.html", "fencing.html", "explore.html"]) {
      await page.goto(book.url(name));
      found.push(...(await page.evaluate(lonely)).map((end) => `${name}(幅 ${width}): …${end}`));
    }
  }
  assert.deepEqual(found, []);
});

test("指で押すところは、44 px より小さくない", async (t) => {
  const page = await book.page(t, {
    viewport: { width: 390, height: 800 },
    isMobile: true,
    hasTouch: true,
  });
  const found = [];
  for (const name of new Set(["fencing.html", ...usual(await pages())])) {
    await page.goto(book.url(name));
    const small = (selector) =>
      page.locator(selector).evaluateAll((all) =>
        all
          .filter((one) => one.checkVisibility())
          .map((one) => [
            one.textContent.trim().slice(0, 20),
            Math.round(one.getBoundingClientRect().height),
          ])
          .filter(([, height]) => height < 44),
      );
    const where = [".bar button, main button, main summary, .turn a, .fig-no"];
    if (name === "fencing.html") await page.locator("#toc-toggle").click();
    if (name === "fencing.html")
      where.push("#toc :is(a, summary, button), .bar .print, #theme-select");
    for (const selector of where)
      found.push(
        ...(await small(selector)).map(([text, height]) => `${name}: 「${text}」が ${height} px`),
      );
  }
  assert.deepEqual([...new Set(found)], []);
});

// 課題の答えは、スクリプトのないページにしかないので比べない。
test("スクリプトがなくても、狭い画面の表と絵は同じ形になる", async (t) => {
  const shape = () =>
    [
      ...document.querySelectorAll(
        "main :is(figure.data table, .table-wrapper table, figure.drawing svg):not(.level-answer *)",
      ),
    ].map((whole) => {
      const { width, height } = whole.getBoundingClientRect();
      return [getComputedStyle(whole).display, Math.round(width), Math.round(height)];
    });
  const shapes = [];
  for (const javaScriptEnabled of [true, false]) {
    const page = await book.page(t, { javaScriptEnabled, viewport: { width: 390, height: 800 } });
    shapes.push([]);
    for (const name of ["explore.html", "systems.html"]) {
      await page.goto(book.url(name));
      shapes.at(-1).push(await page.evaluate(shape));
    }
  }
  assert.deepEqual(shapes[1], shapes[0]);
});

test("紙では、表は表のまま、絵は 1 つの形だけで、紙の幅に収まる", async (t) => {
  const page = await book.page(t, { viewport: { width: PAPER, height: 1000 } });
  await page.emulateMedia({ media: "print" });
  const found = [];
  for (const name of usual(await pages())) {
    await page.goto(book.url(name));
    found.push(...(await page.evaluate(measure, { smallest: 0 })).map((one) => `${name} ${one}`));
    found.push(
      ...(await page.evaluate(() =>
        [...document.querySelectorAll("main .table-wrapper")]
          .filter((box) => {
            const parts = [...box.querySelectorAll("table, tr, th, td")].map(
              (part) => getComputedStyle(part).display,
            );
            return (
              parts.some((display) => !display.startsWith("table")) ||
              [...box.querySelectorAll(".head")].some((head) => head.checkVisibility())
            );
          })
          .map((box) => `表でない: ${box.textContent.slice(0, 20)}`),
      )),
    );
    found.push(
      ...(await page.evaluate(() =>
        [...document.querySelectorAll("figure.drawing")]
          .filter(
            (figure) =>
              [...figure.querySelectorAll("svg")].filter((svg) => svg.checkVisibility()).length !==
              1,
          )
          .map(({ id }) => `${id}: 絵が 1 つでない`),
      )),
    );
  }
  assert.deepEqual(found, []);
});

test("組み替えても、表は行と列の見出しのある表として読み上げられる", async (t) => {
  const seen = { wide: [], narrow: [] };
  for (const [kind, width] of [
    ["wide", 1280],
    ["narrow", 390],
  ]) {
    const page = await book.page(t, { viewport: { width, height: 800 } });
    for (const id of ["explore.html#tbl-explore-claims", "comparison.html#tbl-comparison-whole"]) {
      const [name, anchor] = id.split("#");
      await page.goto(book.url(name));
      seen[kind].push(await page.locator(`#${anchor} table`).ariaSnapshot());
    }
  }
  assert.match(seen.narrow[0], /columnheader "二重取得なし"/);
  assert.match(seen.narrow[0], /rowheader "フェンシング"/);
  // 見えている列の見出しは、読み上げには重ねない。読み上げる言葉は、どの幅でも同じである。
  assert.deepEqual(seen.narrow, seen.wide);
});
