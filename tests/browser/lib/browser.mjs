// ブラウザを起こす。要るものがなければ、何を入れるかを言って落ちる。
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, readdir } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { folder, root, serve } from "./site.mjs";

// ツールは run が target の下に入れる。tests に node_modules があると、本の見張りと Rust のテストがたどってしまう。
const tools = join(root, "target/browser");
const require = createRequire(join(tools, "package.json"));

const args = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

const missing = (what, how) => {
  throw new Error(`${what}がない。${how}`);
};

/** 時間のかかるテストがふだん見るページの数。すべてのページを毎回開くのは pages.test.mjs である。 */
const USUAL = 8;

/** ふだん見るページ。初めから終わりまで、同じ間をおいて選ぶ。 */
export const usual = (pages) =>
  pages.filter((_, index) => index % Math.ceil(pages.length / USUAL) === 0);

/** 既定は、窓のない Chromium である。描き方は同じで、ページを開くたびにタブやアドレスバーを作らない分だけ軽い。 */
export async function launch(program = "chromium-headless-shell") {
  const executablePath = process.env.CHROMIUM ?? `/usr/bin/${program}`;
  if (!existsSync(executablePath)) {
    missing(
      `ブラウザ ${executablePath} `,
      `Debian では apt-get install ${program} fonts-noto-cjk で入る。ほかの場所にあるなら、環境変数 CHROMIUM で指す。`,
    );
  }
  if (!existsSync(join(folder, "index.html")))
    missing(`ビルドした本 ${folder} `, "cargo run -- build でビルドする。");
  if (!existsSync(join(tools, "node_modules")))
    missing(`${tools} にツール`, "tests/browser/run が入れる。");
  return require("playwright-core").chromium.launch({ executablePath, args });
}

/**
 * `page` の通信がすべて終わり、新しい通信のないまま 0.5 秒たつまで待つ関数を返す。
 * Playwright 1.65 の networkidle は、大きいページの読み込みの途中で通信がいったんやむと、二度と起きないことがある。
 */
function networkIdle(page) {
  const open = new Set();
  let started = 0;
  page.on("request", (request) => {
    open.add(request);
    started += 1;
  });
  for (const end of ["requestfinished", "requestfailed"])
    page.on(end, (request) => open.delete(request));
  return async () => {
    for (let tries = 0; tries < 240; tries += 1) {
      const [before, wasIdle] = [started, open.size === 0];
      await page.waitForTimeout(500);
      if (wasIdle && started === before) return;
    }
    throw new Error(`通信がやまない: ${[...open].map((request) => request.url())}`);
  };
}

/** 1 つのファイルのテストが分け合う、ブラウザと配り手。 */
export function session() {
  const shared = {};
  before(async () => {
    shared.browser = await launch();
    shared.site = await serve();
  });
  after(async () => {
    await shared.browser?.close();
    await shared.site?.close();
  });
  return {
    url: (path) => shared.site.base + path,
    /** テストの終わりに閉じるページ。何も保存していない、初めての訪問として開く。 */
    async page(t, options = {}) {
      const context = await shared.browser.newContext({
        viewport: { width: 1280, height: 800 },
        ...options,
      });
      t.after(() => context.close());
      // 待つのは、終わらないテストを落とすためで、速さは speed.mjs が測る。
      context.setDefaultTimeout(30_000);
      const page = await context.newPage();
      page.networkIdle = networkIdle(page);
      // 開いたページに仕掛けた横取りは、すぐ後のリクエストに間に合わないことがある。
      const route = page.route.bind(page);
      page.route = (...given) => {
        if (page.url() !== "about:blank") throw new Error("page.route は、ページを開く前に呼ぶ。");
        return route(...given);
      };
      return page;
    },
  };
}

/** ページの出した誤りと、届かなかったもの。見つけるたびに増える。 */
export function watch(page) {
  const heard = [];
  page.on("console", (message) => {
    if (message.type() !== "info") heard.push(`${message.type()}: ${message.text()}`);
  });
  page.on("pageerror", (error) => heard.push(String(error)));
  page.on("requestfailed", (request) => {
    // 次のページへ移って取りやめたものは、誤りではない。
    if (request.failure().errorText !== "net::ERR_ABORTED")
      heard.push(`届かない: ${request.url()}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) heard.push(`${response.status()}: ${response.url()}`);
  });
  return heard;
}

/** `book` の 1 つのページを開いてする試験。終わるまでに、コンソールに何も出ないこと。 */
export const scenarios = (book) => (name, options, act) =>
  test(name, async (t) => {
    const page = await book.page(t, { viewport: { width: 1280, height: 900 }, ...options });
    const heard = watch(page);
    await act(page);
    assert.deepEqual(heard, [], "コンソールに何か出た");
  });

/** axe の見つけた誤り。`within` の中だけを見ることもできる。 */
export async function axe(page, within = ":root") {
  const script = await readFile(require.resolve("axe-core/axe.min.js"), "utf8");
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(script);
  // WCAG 2.2 の target-size(押せる要素の大きさ)は、指定しないと検査されない。
  const options = { resultTypes: ["violations"], rules: { "target-size": { enabled: true } } };
  const found = await page.evaluate(
    ([within, options]) => window.axe.run(within, options),
    [within, options],
  );
  return found.violations.map(({ id, nodes }) => ({
    id,
    nodes: nodes.map(({ html, failureSummary }) => `${html.slice(0, 200)} ${failureSummary}`),
  }));
}

/** ビルドした本の、すべてのページ。1 枚にまとめた print.html は、中身が同じで重いので、除く。 */
export async function pages() {
  const names = await readdir(folder);
  // toc.html は、mdBook が自分の紙面のために出すもので、この本では使わない。
  return names
    .filter((name) => name.endsWith(".html") && name !== "toc.html" && name !== "print.html")
    .sort();
}

/** HTML に `text` のあるページ。見たいものがどのページに置かれているかを、テストに書かずに済む。 */
export async function pagesWith(text) {
  const names = await pages();
  const sources = await Promise.all(names.map((name) => readFile(join(folder, name), "utf8")));
  const found = names.filter((_, at) => sources[at].includes(text));
  assert.ok(found.length > 0, `${text} のあるページがない`);
  return found;
}

/** 表のセルだけが指す実行を載せたページ。目次や検索を持たないので、tables.test.mjs が別に見る。 */
export async function runPages() {
  return (await readdir(join(folder, "runs")))
    .filter((name) => name.endsWith(".html"))
    .map((name) => `runs/${name}`)
    .sort();
}

/** 目次に並ぶページ。本の順。 */
export async function chapters() {
  const toc = await readFile(join(folder, "toc.html"), "utf8");
  return [...toc.matchAll(/href="([^"#]+\.html)"/g)].map(([, name]) => decodeURI(name));
}
