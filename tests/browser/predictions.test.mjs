// 予想。選んで、決めて、理由を読む。決めたことは残り、消せる。スクリプトがなくても、紙でも、答えは先に見えない。
import assert from "node:assert/strict";
import { test } from "node:test";
import { axe, chapters, scenarios, session, usual } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);

const NAME = "lease.html";
const first = (page) => page.locator(".predict").first();
const decide = (page) => first(page).getByRole("button", { name: "答えを決める" });
const reasons = (page) => first(page).locator("strong:visible").allInnerTexts();
const mark = (page) =>
  page
    .locator("#toc li", { has: page.locator(`a[href="${NAME}"]`) })
    .locator(".toc-predicted")
    .innerText();

scenario(
  "決めるまで答えは見えず、決めると、選んだものと当たりとすべての理由が見える",
  {},
  async (page) => {
    await page.goto(book.url(NAME));
    const radios = first(page).getByRole("radio");
    assert.deepEqual(await reasons(page), []);
    await decide(page).click();
    assert.equal(await first(page).getByRole("status").innerText(), "1 つ選んでから決める。");
    assert.deepEqual(await reasons(page), []);

    await radios.first().check();
    assert.deepEqual(await reasons(page), []);
    await decide(page).click();
    assert.equal(await first(page).getByRole("status").innerText(), "予想とは違った。");
    const told = await reasons(page);
    assert.equal(told.length, await radios.count());
    assert.equal(told.filter((one) => one === "そのとおり。").length, 1);
    const notes = await first(page).locator(".predict-note").allInnerTexts();
    assert.equal(notes[0], "あなたの答え");
    assert.equal(notes[told.indexOf("そのとおり。")], "当たり");
    assert.ok((await radios.first().isChecked()) && (await radios.last().isDisabled()));
  },
);

scenario("決めた答えは、読み直しても、ほかのページの目次にも残り、消せる", {}, async (page) => {
  await page.goto(book.url(NAME));
  const all = await page.locator(".predict").count();
  assert.equal(await mark(page), "");
  await first(page).getByRole("radio").nth(1).check();
  await decide(page).click();
  assert.equal(await mark(page), `予想 1/${all}`);
  await page.reload();
  assert.equal(await mark(page), `予想 1/${all}`);
  assert.ok(await first(page).getByRole("radio").nth(1).isChecked());
  assert.ok((await reasons(page)).length > 1);
  await page.goto(book.url("fencing.html"));
  assert.equal(await mark(page), `予想 1/${all}`);
  await page.goto(book.url(NAME));
  await first(page).getByRole("button", { name: "もう一度考える" }).click();
  assert.deepEqual(await reasons(page), []);
  assert.equal(await first(page).getByRole("radio", { checked: true }).count(), 0);
  assert.equal(await mark(page), "");
  await page.reload();
  assert.deepEqual(await reasons(page), []);
});

scenario("キーボードだけで答えられ、矢印でページをめくらない", {}, async (page) => {
  await page.goto(book.url(NAME));
  await first(page).getByRole("radio").first().focus();
  await page.keyboard.press("Space");
  for (const pressed of ["ArrowRight", "ArrowRight", "ArrowLeft"])
    await page.keyboard.press(pressed);
  assert.ok(await first(page).getByRole("radio").nth(1).isChecked());
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.ok((await reasons(page)).length > 1);
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "もう一度考える");
  assert.equal(page.url(), book.url(NAME));
});

scenario("当たりの説明は、図を結果の分かる手へ動かす", {}, async (page) => {
  await page.goto(book.url(NAME));
  await first(page).getByRole("radio").first().check();
  await decide(page).click();
  const link = first(page).getByRole("link", { name: /の手 \d+$/ });
  const [, step] = (await link.innerText()).match(/の手 (\d+)$/);
  await link.click();
  const figure = page.locator(new URL(page.url()).hash.replace(/:.*/, ""));
  assert.ok((await figure.locator(".pl-count").innerText()).startsWith(`手 ${step} /`));
});

test("覚えられないブラウザでも、このページの間は働く", async (t) => {
  const page = await book.page(t);
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new Error("使えない");
      },
    }),
  );
  await page.goto(book.url(NAME));
  await first(page).getByRole("radio").first().check();
  await decide(page).click();
  assert.ok((await reasons(page)).length > 1);
  assert.match(await mark(page), /^予想 1\//);
});

scenario(
  "スクリプトがなければ、選択を開いて答えを見る。終わりの答えは画面に出ない",
  { javaScriptEnabled: false },
  async (page) => {
    await page.goto(book.url(NAME));
    assert.deepEqual(await reasons(page), []);
    await first(page).locator("summary").first().click();
    assert.equal((await reasons(page)).length, 1);
    assert.equal(await page.getByRole("radio").count(), 0);
    assert.ok(await page.locator(".answers").isHidden());
  },
);

for (const javaScriptEnabled of [true, false]) {
  scenario(
    `紙では、答えは問いの下になく、章の終わりにまとまる(スクリプト${javaScriptEnabled ? "有" : "無"})`,
    { javaScriptEnabled },
    async (page) => {
      for (const name of usual(await chapters())) {
        await page.goto(book.url(name));
        const boxes = page.locator(".predict");
        if (!(await boxes.count())) continue;
        if (javaScriptEnabled) {
          await boxes.first().getByRole("radio").first().check();
          await boxes.first().getByRole("button").click();
        } else {
          await boxes.first().locator("summary").first().click();
        }
        await page.emulateMedia({ media: "print" });
        assert.deepEqual(await boxes.locator("strong:visible").allInnerTexts(), [], name);
        assert.deepEqual(
          await boxes.locator(":is(.predict-note, button):visible").allInnerTexts(),
          [],
          name,
        );
        assert.equal(
          await page.locator(".answers li strong:visible").count(),
          await boxes.locator("strong").count(),
          name,
        );
        assert.ok(
          await page.locator("main > :last-child").evaluate((last) => last.matches(".answers")),
          `${name}: 答えが終わりにない`,
        );
        await page.emulateMedia({ media: "screen" });
      }
    },
  );
}

scenario(
  "指で押すものは 44px 以上の高さがある",
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  async (page) => {
    await page.goto(book.url(NAME));
    for (const target of await first(page).locator("label, button:visible").all()) {
      const { height } = await target.boundingBox();
      assert.ok(height >= 44, `${await target.textContent()}: ${height}`);
    }
  },
);

for (const colorScheme of ["light", "dark"]) {
  for (const width of [1280, 390]) {
    if ((colorScheme === "light") !== (width === 1280)) continue;
    scenario(
      `axe: ${colorScheme} ${width}`,
      { colorScheme, viewport: { width, height: 844 } },
      async (page) => {
        await page.goto(book.url(NAME));
        assert.deepEqual(await axe(page, ".predict"), []);
        await first(page).getByRole("radio").first().check();
        await decide(page).click();
        assert.deepEqual(await axe(page, ".predict"), []);
      },
    );
  }
}
