// 書きながら読む。原稿を変えれば読み直され、ビルドできないときは通知が出る。
import assert from "node:assert/strict";
import { copyTree, save, startServer } from "./lib/copy.mjs";
import { button } from "./lib/page.mjs";
import { scenario } from "./lib/scenario.mjs";
import { readSource } from "./lib/site.mjs";

const MANUSCRIPT = "book/fencing.md";

scenario("原稿を変えると読み直され、ビルドできないと通知が出る", async (page, t) => {
  const copy = copyTree();
  const server = await startServer(copy);
  t.after(server.stop);
  const append = (path, text) => save(copy, path, `${readSource(path)}\n${text}\n`);
  // 混んだマシンでは、本のビルドが既定の 30 秒で終わらない。
  page.setDefaultTimeout(120_000);
  await page.goto(`${server.address}fencing.html`);

  append(MANUSCRIPT, "書き足した文。");
  const added = page.locator("main").getByText("書き足した文");
  await added.waitFor();

  append(MANUSCRIPT, "{{#timeline 章::ない 図}}");
  const failure = page.getByText("本をビルドし直せなかった。理由は端末にある");
  await failure.waitFor();
  assert.ok(await added.isVisible(), "ビルドできないときに、前の本が消えた");

  // append は毎回、元の原稿に書き足すので、ビルドできない行は消える。
  append(MANUSCRIPT, "直したあとの文。");
  await page.locator("main").getByText("直したあとの文").waitFor();
  assert.equal(await failure.count(), 0);

  append(MANUSCRIPT, "{{#timeline 章::ない 図}}");
  await failure.waitFor();
  await page.goto(`${server.address}lease.html`);
  await button(page, "閉じる").click();
  await failure.waitFor({ state: "detached" });
});
