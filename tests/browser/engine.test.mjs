// ページから WebAssembly を呼ぶところ(theme/engine.js)。
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import {
  TRANSCRIPT,
  instantiate,
  line,
  requestOf,
} from "../../crates/tools/playground-wasm/transcript.mjs";
import { scenarios, session } from "./lib/browser.mjs";
import { file } from "./lib/site.mjs";

const book = session();
const scenario = scenarios(book);
/* 課題のないページ。ページの中の課題が、先に WebAssembly を読み込まないようにする。 */
const PAGE = "usage.html";
const recorded = readFileSync(TRANSCRIPT, "utf8").trimEnd().split("\n").slice(1);

/** `engine` の関数 `name` を呼び、答えか、失敗の名前と文を返す。 */
const call = (page, name, request) =>
  page.evaluate(
    ([name, request]) =>
      window.engine[name](request).catch((error) => `${error.name}: ${error.message}`),
    [name, request],
  );

scenario(
  "配る WebAssembly は、記録したすべての要求に、1 バイトも違わずに答える",
  {},
  async (page) => {
    await page.goto(book.url(PAGE));
    const answers = await page.evaluate(async (requests) => {
      // engine は読んだあとの値を返すので、読む前の文字列は、ここで受け取る。
      const { parse } = JSON;
      let text;
      JSON.parse = (given) => parse((text = given));
      const all = [];
      for (const request of requests) {
        text = "{}";
        await window.engine[/^(advise|judge) /.test(request) ? "search" : "ask"](request).catch(
          () => {},
        );
        all.push([request, text]);
      }
      JSON.parse = parse;
      return all;
    }, recorded.map(requestOf));
    assert.deepEqual(
      answers.map((entry) => line(...entry)),
      recorded,
    );
  },
);

// ネイティブのテストは、32 ビットの桁あふれや、スタックの不足を見つけられない。FULL=1 では 1 万回打つ。
test("配る WebAssembly は、でたらめに打ってもトラップせず、どの手でも図が変わる", () => {
  const script = readFileSync(new URL("../../theme/engine-wasm.js", import.meta.url), "utf8");
  const answer = instantiate(gunzipSync(Buffer.from(script.split('"')[1], "base64")));
  const view = (address) => {
    let reply;
    assert.doesNotThrow(() => {
      reply = JSON.parse(answer(`view ${address}`));
    }, address);
    assert.equal(reply.error ?? reply.notice, null, address);
    return reply;
  };
  let seed = 37;
  const pick = (from) => from[(seed = (seed * 48271) % 0x7fffffff) % from.length];
  const levels = recorded.flatMap((it) => requestOf(it).match(/^view ([a-z\d-]+)$/)?.[1] ?? []);
  assert.ok(levels.includes("zombie"));
  for (let game = 0; game < (process.env.FULL === "1" ? 10_000 : levels.length); game++) {
    let now = view(levels[game % levels.length]);
    for (const at of now.settings.keys()) now = view(pick(now.settings[at].choices)[1]);
    while (now.moves.length && now.played.length < 25) {
      const next = view(now.next + pick(now.moves).key);
      assert.ok(next.across !== now.across && next.down !== now.down, next.address);
      now = next;
    }
  }
});

scenario("初めて使うときに 1 回だけ読み込み、ファイルとして開いても動く", {}, async (page) => {
  let loads = 0;
  page.on("request", (request) => {
    loads += request.url().includes("engine-wasm");
  });
  await page.goto(file(PAGE));
  assert.equal(loads, 0);
  const [view, verdict] = await Promise.all([
    call(page, "ask", "view zombie"),
    call(page, "search", "judge zombie"),
  ]);
  assert.ok(view.moves.length > 0 && verdict.par > 0);
  assert.equal(loads, 1);
  assert.match(await call(page, "ask", "view <b>"), /^Error: このアドレスの課題は/);
});

scenario("次の探索は、終わっていない探索を取り消す", {}, async (page) => {
  await page.goto(book.url(PAGE));
  // 1 回目は読み込みを待つ間に、2 回目は Worker に渡したあとで取り消す。
  for (let round = 0; round < 2; round++) {
    const [first, second] = await page.evaluate(async () => {
      const first = window.engine.search("judge zombie").catch((error) => error.name);
      await null;
      return Promise.all([first, window.engine.search("advise zombie")]);
    });
    assert.equal(first, "AbortError");
    assert.equal(second.hints.length, 3);
  }
});

test("読み込めなければ文で知らせ、次に呼ばれたときに読み直す", async (t) => {
  const page = await book.page(t);
  const faults = [
    (route) => route.abort(),
    (route) =>
      route.fulfill({ contentType: "text/javascript", body: "window.engineWasm = 'H4sI';" }),
  ];
  await page.route("**/engine-wasm*", (route) =>
    faults.length ? faults.shift()(route) : route.continue(),
  );
  await page.goto(book.url(PAGE));
  assert.match(
    await call(page, "ask", "view zombie"),
    /^Error: プレイグラウンドを読み込めなかった。/,
  );
  assert.match(
    await call(page, "search", "judge zombie"),
    /^Error: プレイグラウンドを読み込めなかった。/,
  );
  assert.equal((await call(page, "ask", "view zombie")).address, "zombie");
});

scenario("計算が途中で止まれば文で知らせ、次は新しいインスタンスで答える", {}, async (page) => {
  await page.goto(book.url(PAGE));
  // メモリに収まらない長さを渡すと、WebAssembly はトラップする。
  await page.evaluate(() => {
    const sabotage = () => {
      const { encode } = TextEncoder.prototype;
      TextEncoder.prototype.encode = function (text) {
        return text === "trap" ? { length: 2 ** 31 } : encode.call(this, text);
      };
    };
    sabotage();
    window.Blob = class extends Blob {
      constructor(parts, options) {
        super(
          options?.type === "text/javascript" ? [`(${sabotage})();`, ...parts] : parts,
          options,
        );
      }
    };
  });
  for (const [name, request] of [
    ["ask", "view zombie"],
    ["search", "judge zombie"],
  ]) {
    const answer = await call(page, name, request);
    assert.match(await call(page, name, "trap"), /^Error: 計算が途中で止まった。/);
    assert.deepEqual(await call(page, name, request), answer);
  }
});

scenario("小さな探索では Worker を使い回し、大きな探索のあとは終わらせる", {}, async (page) => {
  await page.goto(book.url(PAGE));
  const workers = [];
  page.on("worker", (worker) => workers.push(worker));
  for (const request of ["judge zombie", "advise zombie"]) await call(page, "search", request);
  assert.equal(workers.length, 1);
  const closed = new Promise((done) => workers[0].once("close", done));
  // 長い要求でも、大きな探索と同じようにメモリが増える。
  await page.evaluate(() => window.engine.search(`judge zombie/${"x".repeat(20 << 20)}`));
  await closed;
  assert.ok((await call(page, "search", "judge zombie")).par > 0);
});
