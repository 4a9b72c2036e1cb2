// 書きながら読む。原稿を変えれば読み直され、ビルドできないときと、コードを変えたときは通知が出る。
import assert from "node:assert/strict";
import { copyTree, save, startServer } from "./lib/copy.mjs";
import { button } from "./lib/page.mjs";
import { scenario } from "./lib/scenario.mjs";
import { readSource } from "./lib/site.mjs";

const MANUSCRIPT = "book/fencing.md";
const CODE = "crates/chapters/lease/src/lib.rs";

scenario("原稿を変えると読み直され、コードを変えると通知が出る", async (page, t) => {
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

  // append は毎回、元の原稿に書き足す。空の文字列を渡せば、ビルドできない行が消える。
  append(MANUSCRIPT, "");
  append(CODE, "// 変えた");
  const changed = page.getByText("今のコードでの結果は cargo test -p lease で確かめる");
  await changed.waitFor();
  assert.equal(await failure.count(), 0);
  await page.goto(`${server.address}lease.html`);
  await button(page, "閉じる").click();
  await changed.waitFor({ state: "detached" });
});
