// 読者を待たせる時間のベンチマーク。上限を超えたら落ちる。経過時間を測るので、ほかの処理が動いていないマシンで動かす。
//   tests/browser/run --speed             測って表示する
import { readFile } from "node:fs/promises";
import { cpus } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { launch } from "./lib/browser.mjs";
import { save, serveCopy, start } from "./lib/copy.mjs";
import { levels } from "./lib/levels.mjs";
import { ABSENT, FOUND, QUESTIONS, REPORTS } from "./lib/queries.mjs";
import { root, serve } from "./lib/site.mjs";

/* 上限。単位はミリ秒。 */
const LIMITS = { firstPage: 2000, save: 3000, openSearch: 300, query: 20, move: 50, hint: 2000 };
/* 保存の間隔。単位は秒。前の保存のビルドと重なる間隔も、重ならない間隔も試す。 */
const INTERVALS = [0.5, 2, 6, 20];
const REPEATS = 3;

const cleanups = [];
const after = (cleanup) => cleanups.push(cleanup);

/* `cargo run` を起動してから、最初のページの見出しが見えるまで。 */
async function firstPage(page) {
  const began = performance.now();
  const server = await start("cargo", ["run", "--quiet", "--"], root);
  try {
    await page.goto(server.address, { waitUntil: "domcontentloaded" });
    await page.locator("main h1").waitFor();
    return performance.now() - began;
  } finally {
    await page.goto("about:blank");
    await server.stop();
  }
}

/* 1 回目は、何も変わっていない状態を作るためのもので、数えない。 */
async function firstPages(page) {
  const times = [];
  for (let count = 0; count <= REPEATS; count += 1) times.push(await firstPage(page));
  return times.slice(1);
}

/* 間隔ごとの、保存してからブラウザに表示されるまでの時間。前の保存の表示を待たずに次を保存する。 */
async function saves(page) {
  const { copied, address } = await serveCopy({ after });
  const original = await readFile(join(copied, "book/fencing.md"), "utf8");
  // 文字列をポーリングすると、その間隔の分だけ遅く見えるので、読み込んだページの側から知らせる。
  const shown = [];
  await page.exposeFunction("report", (number) => shown.push({ number, at: performance.now() }));
  await page.addInitScript(() =>
    addEventListener("DOMContentLoaded", () => {
      window.report(
        Number(document.body.textContent.match(/ベンチマークの保存\D*(\d+)/)?.[1] ?? 0),
      );
    }),
  );
  await page.goto(`${address}fencing.html`);

  const saved = [];
  for (const interval of INTERVALS.flatMap((interval) => Array(REPEATS).fill(interval))) {
    await sleep(interval * 1000);
    saved.push({ interval, number: saved.length + 1, at: performance.now() });
    await save(copied, "book/fencing.md", `${original}\nベンチマークの保存 ${saved.length}。\n`);
  }
  const shownAt = (number) => shown.find((one) => one.number >= number)?.at ?? Infinity;
  for (let waited = 0; waited < 30 && shownAt(saved.length) === Infinity; waited += 1)
    await sleep(1000);
  await page.close();
  const delays = (interval) =>
    saved.filter((one) => one.interval === interval).map(({ number, at }) => shownAt(number) - at);
  return INTERVALS.map((interval) => [interval, delays(interval)]);
}

/* 検索を初めて開いて、結果が出るまで。索引の読み込みを含む。 */
async function openSearch(page, address) {
  await page.goto(address);
  return page.evaluate(
    () =>
      new Promise((done) => {
        const began = performance.now();
        new MutationObserver(() => done(performance.now() - began)).observe(
          document.getElementById("search-results"),
          { childList: true },
        );
        document.getElementById("search-toggle").click();
        const input = document.getElementById("search-input");
        input.value = "トークン";
        input.dispatchEvent(new Event("input"));
      }),
  );
}

/* 開いた検索に `words` を入力して、結果のレイアウトが済むまで。 */
const query = (page, words) =>
  page.evaluate(async (words) => {
    const input = document.getElementById("search-input");
    const began = performance.now();
    input.value = words;
    input.dispatchEvent(new Event("input"));
    await Promise.resolve().then().then().then();
    void document.getElementById("search-results").offsetHeight;
    return performance.now() - began;
  }, words);

/* ミリ秒の単位の処理は、ほかのプロセスの割り込みで何倍にもなるので、いちばん速い回を採る。 */
async function fastest(measure) {
  const times = [];
  for (let count = 0; count < REPEATS; count += 1) times.push(await measure());
  return Math.min(...times);
}

async function searches(page) {
  const site = await serve();
  after(site.close);
  const opened = await fastest(() => openSearch(page, `${site.base}fencing.html`));
  const queries = [];
  for (const words of [
    ...FOUND.map(([words]) => words),
    ...ABSENT,
    ...Object.keys({ ...QUESTIONS, ...REPORTS }),
  ])
    queries.push(await fastest(() => query(page, words)));
  return [
    ["検索を初めて開く", [opened], LIMITS.openSearch],
    [`検索 ${queries.length} 語のうち、いちばん遅いもの`, [Math.max(...queries)], LIMITS.query],
  ];
}

/* 課題を `address` の局面で開き、`selector` のボタンを押してから、`changed` の中身が `words` を含んで配置されるまで。 */
async function press(page, address, selector, changed, words) {
  await page.goto("about:blank");
  await page.goto(address);
  const box = page.locator(".level:has(.level-stage)");
  return box.evaluate(
    (box, [selector, changed, words]) =>
      new Promise((done) => {
        const [began, target] = [performance.now(), box.querySelector(changed)];
        new MutationObserver(() => {
          if (target.innerText.includes(words)) done(performance.now() - began);
        }).observe(target, { childList: true });
        box.querySelector(selector).click();
      }),
    [selector, changed, words],
  );
}

/* 手は、どれも初期状態から実行し直すので、図のいちばん長い局面で測る。ヒントは、探索のいちばん広い初期状態で測る。 */
async function plays(page) {
  const site = await serve();
  after(site.close);
  const [moves, hints] = [[], []];
  for (const {
    home,
    designs: [{ start, address, keys }],
  } of levels.filter(({ role }) => role === "attack")) {
    const at = (address) => `${site.base}${home}#play=${address}`;
    if (keys.length)
      moves.push(
        await fastest(() =>
          press(page, at(address), ".level-undo", ".level-count", `手数 ${keys.length - 1}`),
        ),
      );
    hints.push(await press(page, at(start), ".level-hint", ".level-note", "壊せ"));
  }
  return [
    [`課題 ${moves.length} 題の 1 手のうち、いちばん遅いもの`, [Math.max(...moves)], LIMITS.move],
    [`課題 ${hints.length} 題のヒントのうち、いちばん遅いもの`, [Math.max(...hints)], LIMITS.hint],
  ];
}

/* 名前、測った時間、上限の組。 */
async function measure() {
  const browser = await launch("chromium");
  after(() => browser.close());
  return [
    ...(await searches(await browser.newPage())),
    ...(await plays(await browser.newPage())),
    [
      "何も変えずに cargo run を動かしてから、最初のページまで",
      await firstPages(await browser.newPage()),
      LIMITS.firstPage,
    ],
    ...(await saves(await browser.newPage())).map(([interval, times]) => [
      `${interval} 秒おきの保存から、表示まで`,
      times,
      LIMITS.save,
    ]),
  ];
}

try {
  const rows = await measure();
  const lines = rows.map(
    ([name, times, limit]) =>
      `${name}: ${times.map((time) => time.toFixed(0)).join("、")} ミリ秒(上限は ${limit})`,
  );
  const report = [
    `測った日: ${new Date().toISOString().slice(0, 10)}`,
    `CPU: ${cpus()[0].model}`,
    ...lines,
    "",
  ].join("\n");
  process.stdout.write(report);
  for (const [name] of rows.filter(([, times, limit]) => Math.max(...times) > limit)) {
    console.error(`上限を超えた: ${name}`);
    process.exitCode = 1;
  }
} finally {
  for (const cleanup of cleanups.reverse()) await cleanup();
}
