// 作業ツリーのコピー。テストが原稿を書き換えても、本物には触れない。
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { root } from "./site.mjs";

const target = process.env.CARGO_TARGET_DIR ?? join(root, "target");
/** 本をビルドするツール。 */
export const workbook = join(target, "debug/workbook");

/**
 * 本のビルドに要るものを、一時ディレクトリにコピーする。コピーは、このプロセスの終わりに消える。
 */
export function copyTree() {
  const copy = mkdtempSync(join(tmpdir(), "workbook-"));
  process.on("exit", () => rmSync(copy, { recursive: true, force: true }));
  for (const part of ["book.toml", "book", "theme", "crates", "tests/snapshots"]) {
    cpSync(join(root, part), join(copy, part), { recursive: true });
  }
  return copy;
}

/**
 * `copy` の中の `path` を、アトミックに書き換える。
 * 書いている途中が見えると、空のページで一度ビルドされてしまう。
 */
export function save(copy, path, text) {
  const temporary = `${copy}.saving`;
  writeFileSync(temporary, text);
  renameSync(temporary, join(copy, path));
}

/** `cwd` の本を、`program` の `serve` で空いているポートに配る。URL が表示されるまで待つ。 */
export async function startServer(cwd, program = workbook, args = []) {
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
    const address = line.match(/http:\/\/127\.0\.0\.1:\d+\//)?.[0];
    if (address) return { address, stop };
  }
  throw new Error("workbook serve が URL を表示せずに終了した");
}
