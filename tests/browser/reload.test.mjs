// 書きながら読む。原稿を変えればすぐに読み直され、コードを変えればそう知らされる。
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { session } from "./lib/browser.mjs";
import { save, serveCopy } from "./lib/copy.mjs";

const book = session();

/* 終わりに書き足す。 */
async function append(copied, path, text) {
  await save(copied, path, (await readFile(join(copied, path), "utf8")) + text);
}

test("原稿を変えると読み直され、コードを変えると通知が出る", async (t) => {
  const { copied, address } = await serveCopy(t);
  const page = await book.page(t);
  // 見た目やコードを変えると、本の全体をビルドし直す。混んだマシンでは、30 秒で終わらない。
  page.setDefaultTimeout(120_000);
  await page.goto(`${address}fencing.html`);
  const text = "book/fencing.md";
  const original = await readFile(join(copied, text), "utf8");

  for (let count = 1; count <= 3; count += 1) {
    const words = `書き足した文、その ${count}`;
    await save(copied, text, `${original}\n${words}。\n`);
    await page.getByText(words).waitFor();
  }

  await append(copied, "theme/book.css", "\nh1 { letter-spacing: 3px; }\n");
  // 読み直しの途中には、見出しがまだない。
  await page.waitForFunction(() =>
    [...document.querySelectorAll("h1")].some(
      (heading) => getComputedStyle(heading).letterSpacing === "3px",
    ),
  );

  // 全体をビルドし直したあとは、書き足した文が検索でも見つかる。
  await page.waitForLoadState();
  await page.keyboard.press("/");
  await page.fill("#search-input", "書き足した文");
  await page.waitForSelector("#search-results a");
  await page.keyboard.press("Escape");

  await save(copied, text, `${original}\n{{#timeline 章::ない 図}}\n`);
  await page.getByText("本をビルドし直せなかった。理由は端末にある").waitFor();
  assert.ok(
    await page.locator("main").getByText("書き足した文、その 3").isVisible(),
    "ビルドできないときに、前の本が消えた",
  );
  await save(copied, text, original);
  await page.getByText("本をビルドし直せなかった").waitFor({ state: "detached" });

  await append(copied, "crates/chapters/lease/src/lib.rs", "// 変えた\n");
  await page.getByText("今のコードでの結果は cargo test -p lease で確かめる").waitFor();
  await page.goto(`${address}lease.html`);
  await page.getByText("今のコードでの結果は cargo test -p lease で確かめる").waitFor();
  await page.getByRole("button", { name: "閉じる" }).click();
  await page.getByText("のコードが変わっている").waitFor({ state: "detached" });
});
