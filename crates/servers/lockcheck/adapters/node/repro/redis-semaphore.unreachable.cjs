#!/usr/bin/env -S NODE_PATH=target/lockcheck/node/node_modules node
// Redis が応答しない間は、lockTimeout を過ぎても isAcquired が真のままで、onLockLost も呼ばれない。
const assert = require("node:assert");
const { spawn } = require("node:child_process");
const { existsSync, mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { setTimeout: sleep } = require("node:timers/promises");
const Redis = require("ioredis");
const { Mutex } = require("redis-semaphore");

const lockTimeout = 1000;

async function main() {
  const cwd = mkdtempSync(`${tmpdir()}/repro-`);
  const socket = `${cwd}/redis.sock`;
  const server = spawn("redis-server", ["--port", "0", "--unixsocket", socket, "--save", ""], {
    cwd,
    stdio: "ignore",
  });
  const client = new Redis(socket, { lazyConnect: true });
  try {
    while (!existsSync(socket) && server.exitCode === null) await sleep(10);
    let told = false;
    const onLockLost = () => {
      told = true;
    };
    const mutex = new Mutex(client, "job", { lockTimeout, onLockLost });
    await mutex.acquire();

    server.kill("SIGSTOP");
    await sleep(4 * lockTimeout);
    assert(mutex.isAcquired && !told, "再現しなかった: 応答がない間に知らせた");
    server.kill("SIGCONT");
    assert.equal(await client.get("mutex:job"), null);
    // 止まっていた延長が終わる前に切断すると、その例外で落ちる。終われば onLockLost が呼ばれる。
    for (let tries = 0; tries < 500 && !told; tries++) await sleep(10);
    console.log(
      "再現した: キーが失効していても、lockTimeout の 4 倍の間、isAcquired は真のままだった",
    );
  } finally {
    client.disconnect();
    server.kill("SIGKILL");
    rmSync(cwd, { recursive: true });
  }
}

main();
