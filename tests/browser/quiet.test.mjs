// 静かさと重さ。どのページも、誤りを出さず、ほかへつながず、軽い。
import assert from "node:assert/strict";
import { test } from "node:test";
import { pages, session, usual, watch } from "./lib/browser.mjs";
import { pathToFileURL } from "node:url";
import { file, folder } from "./lib/site.mjs";

const book = session();
/* 初めて開いたときの重さの上限。 */
const BYTES = 120_000;
const REQUESTS = 12;

/* 開いて、検索と配色を触るまでに、誤りが出ず、`start` の外へつながないこと。`opened` は、触る前に呼ばれる。 */
async function visit(page, address, start, opened = () => {}) {
  const heard = watch(page);
  page.on("request", (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(start))
      heard.push(`外へ: ${request.url()}`);
  });
  // 大きいページでは、読み終わる前に通信がやむ。鍵を聞く部品は、読み終わってから動く。
  await page.goto(address, { waitUntil: "load" });
  await page.networkIdle();
  await opened();
  await page.keyboard.press("/");
  await page.waitForFunction(() => window.searchData);
  await page.locator("#theme-select").selectOption("dark");
  assert.deepEqual(heard, [], address);
}

test(`どのページも、誤りを出さず、ほかへつながず、初めて開くときは ${BYTES / 1000} KB と ${REQUESTS} 回に収まる`, async (t) => {
  for (const name of usual(await pages())) {
    const page = await book.page(t);
    const responses = [];
    page.on("response", (response) => responses.push(response));
    await visit(page, book.url(name), book.url(""), async () => {
      const sizes = await Promise.all(
        responses.map(async (response) => {
          const { responseBodySize } = await response.request().sizes();
          return [responseBodySize, new URL(response.url()).pathname];
        }),
      );
      const sum = sizes.reduce((sum, [size]) => sum + size, 0);
      t.diagnostic(`${name}: ${(sum / 1000).toFixed(1)} KB、${sizes.length} 回`);
      assert.ok(sum <= BYTES, `${name}: ${sum} バイト\n${sizes.join("\n")}`);
      assert.ok(sizes.length <= REQUESTS, `${name}: ${sizes.length} 回`);
    });
    await page.context().close();
  }
});

test("ファイルとして開いても、誤りを出さず、ほかへつながない", async (t) => {
  // ファイルとして開くときの違いは、どのページでも同じである。404.html は、本を配信するパスのルートから数えたリンクを持つので、開けない。
  for (const name of usual(await pages()).filter((name) => name !== "404.html")) {
    const page = await book.page(t);
    await visit(page, file(name), pathToFileURL(folder).href);
    await page.context().close();
  }
});

// ページは少しずつ届く。届くたびに全体を計算し直すと、開く時間がページの長さの 2 乗で増える。
test("本文に要素が増えても、スタイルを計算し直すのは一部だけである", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("fencing.html"));
  const browser = page.context().browser();
  const all = await page
    .locator("main *")
    .evaluateAll((all) => all.filter((one) => one.checkVisibility()).length);
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page
    .locator("main")
    .evaluate(
      (main) =>
        main.appendChild(document.createElement("table")).insertRow().insertCell().offsetTop,
    );
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const restyled = Math.max(...traceEvents.map(({ args }) => args?.elementCount ?? 0));
  assert.ok(restyled > 0 && restyled < all / 2, `${all} 個のうち ${restyled} 個`);
});
