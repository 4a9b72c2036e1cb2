// 検索や目次を開いた状態でも、axe の見つける誤りがない。開いた直後の状態は、pages.test.mjs が全ページで確かめる。
import assert from "node:assert/strict";
import { test } from "node:test";
import { axe, session } from "./lib/browser.mjs";

const book = session();

/* ひな形ごとに 1 つのページで、組み合わせのすべてを見る。 */
const TEMPLATES = [
  "introduction.html",
  "fencing.html",
  "systems.html",
  "references.html",
  "index.html",
];

/* ふだん見る組み合わせ。図のあるページは、明るく広い画面と、暗く狭い画面で見る。ほかは、どちらか 1 つで見る。 */
const isUsual = (name, colorScheme, width) => {
  const isWide = width === 1280;
  if ((colorScheme === "light") !== isWide) return false;
  return name === "fencing.html" || isWide === (TEMPLATES.indexOf(name) % 2 === 0);
};

for (const name of TEMPLATES) {
  for (const colorScheme of ["light", "dark"]) {
    for (const width of [1280, 390]) {
      if (!isUsual(name, colorScheme, width)) continue;
      test(`${name} ${colorScheme} ${width}`, async (t) => {
        const page = await book.page(t, {
          colorScheme,
          viewport: { width, height: 800 },
          reducedMotion: "reduce",
        });
        await page.goto(book.url(name));
        assert.deepEqual(await axe(page), [], "検索は閉じている");
        await page.keyboard.press("/");
        await page.fill("#search-input", "リース");
        await page.waitForSelector("#search-results a");
        assert.deepEqual(await axe(page), [], "検索は開いている");
        await page.fill("#search-input", "xyzzy");
        await page.waitForFunction(() =>
          document.getElementById("search-status").textContent.includes("出てこない"),
        );
        assert.deepEqual(await axe(page), [], "見つからない");
        await page.keyboard.press("Escape");
        if (width === 390) {
          await page.getByRole("button", { name: "目次" }).click();
          assert.deepEqual(await axe(page), [], "目次は開いている");
        }
        await page.goto(book.url(`${name}?q=リース`));
        await page.waitForSelector("#search-marks");
        assert.deepEqual(await axe(page), [], "印がついている");
      });
    }
  }
}
