// WebKitGTK と Firefox で、表紙、デモ、コード欄を動かす。run --engines が呼ぶ。
// 文字の並びは、Chromium を加えた 3 つで調べる。1 つのための修正が、ほかを崩すことがある。
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { launch } from "./lib/browser.mjs";
import { fileUrl, root, serve } from "./lib/site.mjs";

const require = createRequire(join(root, "target/browser/package.json"));
const { WebDriver } = require("selenium-webdriver");
const { Executor, HttpClient } = require("selenium-webdriver/http");
const { findFreePort } = require("selenium-webdriver/net/portprober");
const { DriverService } = require("selenium-webdriver/remote");

/** 要素が現れるのを待つミリ秒。 */
const PATIENCE = 60_000;

/** `css` に合う、見えていて `text` を含む要素。ページの処理が終わるのを待つ。 */
function find(driver, css, text = "") {
  const look = (css, text) => {
    if (document.querySelector("[aria-busy]")) return null;
    const matches = (it) => it.getClientRects().length && it.textContent.includes(text);
    const found = [...document.querySelectorAll(`${css}:not(:disabled)`)].find(matches);
    found?.scrollIntoView({ block: "center", behavior: "instant" });
    return found;
  };
  return driver.wait(() => driver.executeScript(look, css, text), PATIENCE, `${css} ${text}`);
}

const press = async (...target) => (await find(...target)).click();

async function playCover(driver, url) {
  await driver.get(url("index.html"));
  for (let scene = 0; scene < 8; scene += 1) await press(driver, ".game > .choices .main");
  await press(driver, ".editor [name=answer]");
  await press(driver, ".editor .main");
  await find(driver, ".board data", "92");
  await press(driver, ".game > .choices .main");
  for (const move of ["A を", "A を", "期限", "B を", "B を", "A を", "B を"]) {
    await press(driver, ".game .move", move);
  }
  await find(driver, ".game .say", "第 5 章");
}

async function playDemo(driver, url) {
  await driver.get(url("lease.html"));
  assert.equal(await (await find(driver, "a.at")).getCssValue("text-decoration-line"), "underline");
  await driver.get(url("fencing.html"));
  await press(driver, ".demo .pl-open");
  for (let step = 0; step < 7; step += 1) await press(driver, ".demo .pl-next");
  await find(driver, ".demo .pl-verdict", "拒否");
}

async function mistype(driver, url) {
  await driver.get(url("read-modify-write.html") + "#editor");
  for (const [line, sentence] of [
    ["max = token\uff1b", /4 行目の「\uff1b」が全角/],
    ["if (token < max return false;", /4 行目が、JavaScript として読めない/],
    ["if (token < max) {", /かっこの対応/],
    ["max = tokn;", /4 行目で、例外が起きた.*tokn/],
  ]) {
    const type = (field, line) => {
      field.value = field.defaultValue.replace("return stock;", line);
    };
    await driver.executeScript(type, await find(driver, "textarea"), line);
    await press(driver, ".editor .main");
    assert.match(await (await find(driver, ".verdict .lost")).getText(), sentence);
  }
}

/** 文字の並びを調べるページ。表紙、章、デモ、コード欄、表、タブ、パズルの一覧を含む。 */
const SAMPLES = [
  "index.html",
  "lease.html",
  "fencing.html#demo-fencing:7:both",
  "read-modify-write.html",
  "comparison.html",
  "recipes_lease.html",
  "playground.html",
];

/** ページの中で動かす。窓はスマートフォンの幅まで縮まないので、その幅のフレームに開いて調べる。 */
async function probeInFrame([src, width]) {
  const frame = Object.assign(document.createElement("iframe"), { src, width, height: 844 });
  await new Promise((resolve) => {
    frame.onload = resolve;
    document.body.replaceChildren(frame);
  });
  const probe = await frame.contentWindow.eval('import("/probes/flow.mjs")');
  return probe.default();
}

/** `evaluate` は、配った本のページを開いてあるブラウザで、関数を動かす。 */
async function readSamples(t, evaluate) {
  for (const name of SAMPLES) {
    for (const width of [390, 1280]) {
      await t.test(`文字の並び ${name} 幅 ${width}`, async () => {
        assert.deepEqual(await evaluate(probeInFrame, [name, width]), []);
      });
    }
  }
}

test("Chromium", async (t) => {
  const browser = await launch();
  const site = await serve();
  t.after(() => Promise.all([browser.close(), site.close()]));
  const page = await browser.newPage();
  await page.goto(`${site.base}toc.html`);
  await readSamples(t, (...call) => page.evaluate(...call));
});

for (const program of ["WebKitWebDriver", "geckodriver"]) {
  test(program, async (t) => {
    const site = await serve();
    const port = await findFreePort();
    const args = ["--host=127.0.0.1", `--port=${port}`];
    const service = new DriverService(program, { hostname: "127.0.0.1", port, args });
    t.after(() => Promise.all([service.kill(), site.close()]));
    const driver = WebDriver.createSession(new Executor(new HttpClient(await service.start())), {});
    await driver.get(`${site.base}toc.html`);
    await readSamples(t, (...call) => driver.executeScript(...call));
    for (const url of [(name) => site.base + name, fileUrl]) {
      for (const act of [playCover, playDemo, mistype]) {
        await t.test(`${act.name} ${new URL(url("")).protocol}`, () => act(driver, url));
      }
    }
    await driver.quit();
  });
}
