#!/usr/bin/env -S NODE_PATH=target/lockcheck/node/node_modules node
// イベントループが stale より長くふさがった直後に解放すると、その間に取得した別のプロセスのロックを消す。
const assert = require("node:assert");
const { spawn } = require("node:child_process");
const { existsSync, mkdtempSync, rmSync, writeFileSync } = require("node:fs");
const { tmpdir } = require("node:os");
const lockfile = require("proper-lockfile");

// README が認める最小の stale を使う。
const options = { stale: 5000 };

async function successor(file) {
  await lockfile.lock(file, { ...options, retries: { retries: 300, minTimeout: 100, factor: 1 } });
  writeFileSync(`${file}.held`, "");
  process.stdin.resume();
}

async function main() {
  const directory = mkdtempSync(`${tmpdir()}/repro-`);
  const file = `${directory}/data`;
  writeFileSync(file, "");
  const release = await lockfile.lock(file, options);
  const b = spawn(process.execPath, [__filename, file]);
  try {
    // 長い同期処理の代わりに、B が取得するまでイベントループをふさぐ。
    for (let tries = 0; !existsSync(`${file}.held`); tries++) {
      assert(tries < 3000, "B が取得しなかった");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
    await release();
    assert(!existsSync(`${file}.lock`), "再現しなかった: B のロックは残っている");
    await lockfile.lock(file, options);
    console.log(
      "再現した: A の release が B のロックを消し、B が解放していないのに、次の lock が成功した",
    );
  } finally {
    b.kill("SIGKILL");
    rmSync(directory, { recursive: true });
  }
}

// B は、このファイルに引数をつけて起動する。
if (process.argv[2]) successor(process.argv[2]);
else main();
