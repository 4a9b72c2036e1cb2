// 作業木のコピー。テストが原稿を書き換えても、本物には触れない。
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { cp, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { root } from "./site.mjs";

const parts = ["book.toml", "book", "theme", "crates", "tests/tests"];

/** 本をビルドするツール。 */
export const workbook =
  process.env.WORKBOOK ??
  join(process.env.CARGO_TARGET_DIR ?? join(root, "target"), "debug/workbook");

const remove = (folder) => rm(folder, { recursive: true, force: true });

async function copyToTemporary() {
  if (!existsSync(workbook))
    throw new Error(`${workbook} がない。cargo build --bin workbook で作る。`);
  const folder = await mkdtemp(join(tmpdir(), "workbook-"));
  for (const part of parts) await cp(join(root, part), join(folder, part), { recursive: true });
  return folder;
}

/** 一時ディレクトリにコピーする。テストの終わりに消える。 */
export async function copy(t) {
  const copied = await copyToTemporary();
  t.after(() => remove(copied));
  return copied;
}

/** コピーを作って `workbook serve` で配り、ディレクトリと URL を返す。テストの終わりに、どちらも片づける。 */
export async function serveCopy(t) {
  const copied = await copyToTemporary();
  const started = start(workbook, [], copied);
  // 動いているサーバーはコピーの中に本を書くので、止めてから消す。t.after は登録した順に動き、1 つ失敗すると
  // 残りを飛ばすため、2 つには分けない。
  t.after(() => started.then(({ stop }) => stop()).finally(() => remove(copied)));
  return { copied, address: (await started).address };
}

/** コピー `copied` の中の `path` を、アトミックに書き換える。書いている途中が見えると、空のページで一度ビルドされてしまう。 */
export async function save(copied, path, text) {
  const beside = `${copied}.saving`;
  await writeFile(beside, text);
  await rename(beside, join(copied, path));
}

/** `program` に `args` と `serve` を渡し、空いているポートで本を配る。URL が表示されるまで待つ。 */
export async function start(program, args, cwd) {
  const server = spawn(program, [...args, "serve", "--port", "0"], {
    cwd,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(server, "exit");
  const stop = () => {
    server.kill("SIGINT");
    return exited;
  };
  for await (const line of createInterface(server.stdout)) {
    const [address] = line.match(/http:\/\/127\.0\.0\.1:\d+\//) ?? [];
    if (address) return { address, stop };
  }
  throw new Error("workbook serve が URL を表示せずに終了した");
}
