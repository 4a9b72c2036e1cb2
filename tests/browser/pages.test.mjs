// すべてのページを、毎回 1 度は開く。ほかのファイルの多くは、一部のページしか見ない。
import assert from "node:assert/strict";
import { axe, pages, scenarios, session } from "./lib/browser.mjs";
import { SMALLEST, measure } from "./lib/fit.mjs";

const book = session();
const scenario = scenarios(book);
/* 表や図が組み替わって崩れやすいのは狭い画面なので、そちらを見る。 */
const [width, colorScheme] = [390, "light"];

for (const name of await pages()) {
  const options = { viewport: { width, height: 800 }, colorScheme, reducedMotion: "reduce" };
  scenario(
    `${name} は図と表も幅 ${width} に収まり、コンソールにも axe にも誤りが出ない`,
    options,
    async (page) => {
      await page.goto(book.url(name));
      const overflow = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      assert.equal(overflow, 0, "ページが横にスクロールする");
      const hidden = await page
        .locator("main > :is(figure, h2, h3, pre):not(.print-only)")
        .filter({ visible: false })
        .count();
      assert.equal(hidden, 0, "初めて開いた読者に見えない図、見出し、コードがある");
      assert.deepEqual(await axe(page), []);
      assert.deepEqual(
        await page.evaluate(measure, { smallest: SMALLEST }),
        [],
        "横に送らないと読めない図か表がある",
      );
    },
  );
}
