// 言語とデータベースのタブ。同じ種類はそろって切り替わって選択を覚え、スクリプトがないときと紙では縦に並ぶ。
import assert from "node:assert/strict";
import { axe, scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);
const LANGUAGES = ["Python", "TypeScript", "Go", "Java"];

const open = (page) => page.goto(book.url("recipes_lease.html"));
const tab = (page, name) => page.getByRole("tab", { name, exact: true });
/** 種類が `kind` のタブのうち、中身の見えているものの名前。 */
const shown = async (page, kind) => [
  ...new Set(
    await page
      .locator(`[data-tabs="${kind}"] > [data-tab]:visible`)
      .evaluateAll((panels) => panels.map((panel) => panel.dataset.tab)),
  ),
];

scenario(
  "選ぶと同じ種類のタブだけが切り替わり、押したタブは動かず、開き直しても残る",
  {},
  async (page) => {
    await open(page);
    assert.deepEqual(await shown(page, "言語"), ["Python"]);
    // ブラウザ自身のスクロールの補正がない Safari と、条件をそろえる。
    await page.addStyleTag({
      content: "* { overflow-anchor: none; scroll-behavior: auto !important; }",
    });
    const lower = tab(page, "MySQL").nth(1);
    await lower.scrollIntoViewIfNeeded();
    const { y } = await lower.boundingBox();
    await lower.click();
    assert.ok(Math.abs((await lower.boundingBox()).y - y) <= 1, "押したタブが動いた");
    assert.deepEqual(
      [await shown(page, "言語"), await shown(page, "データベース")],
      [["Python"], ["MySQL"]],
    );
    await tab(page, "Go").click();
    await open(page);
    assert.deepEqual(
      [await shown(page, "言語"), await shown(page, "データベース")],
      [["Go"], ["MySQL"]],
    );
  },
);

scenario(
  "矢印、Home、End で選べ、Tab は選んだタブの中身へ進む",
  { viewport: { width: 360, height: 800 }, colorScheme: "dark" },
  async (page) => {
    await open(page);
    await tab(page, "Python").first().focus();
    for (const [key, name] of [
      ["ArrowLeft", "Java"],
      ["ArrowRight", "Python"],
      ["End", "Java"],
      ["Home", "Python"],
      ["ArrowRight", "TypeScript"],
    ]) {
      await page.keyboard.press(key);
      assert.deepEqual(
        [
          await page.locator('[aria-selected="true"]:focus').textContent(),
          await shown(page, "言語"),
        ],
        [name, [name]],
        key,
      );
    }
    await page.keyboard.press("Tab");
    assert.equal(
      await page.evaluate(() => document.activeElement.closest("[data-tab]")?.dataset.tab),
      "TypeScript",
    );
    assert.deepEqual(await axe(page, "[data-tabs]"), []);
  },
);

scenario(
  "解答は Rust から始まり、選んだ言語は、ほかの章とレシピと紙に引き継がれる",
  { viewport: { width: 390, height: 800 } },
  async (page) => {
    await page.goto(book.url("lease.html"));
    assert.deepEqual(await shown(page, "言語"), ["Rust"]);
    await tab(page, "Go").first().click();
    assert.deepEqual(await axe(page, "[data-tabs]"), []);
    await open(page);
    assert.deepEqual(await shown(page, "言語"), ["Go"]);
    await page.goto(book.url("ownership.html"));
    await page.emulateMedia({ media: "print" });
    assert.match(await page.locator(".change:visible").first().innerText(), /^\+ func .*isHeldBy/m);
    assert.deepEqual(await shown(page, "言語"), ["Go"]);
  },
);

scenario("紙では、すべて並ぶ", {}, async (page) => {
  await open(page);
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(
    [await shown(page, "言語"), await page.getByRole("tab").count()],
    [LANGUAGES, 0],
  );
});

scenario(
  "スクリプトがなければ、レシピはすべて並び、解答は Rust だけになる",
  { javaScriptEnabled: false },
  async (page) => {
    await open(page);
    assert.deepEqual(await shown(page, "言語"), LANGUAGES);
    await page.goto(book.url("lease.html"));
    assert.deepEqual(await shown(page, "言語"), ["Rust"]);
  },
);
