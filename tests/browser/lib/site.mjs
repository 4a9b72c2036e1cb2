// ビルドした本。ファイルとして読むことも、手元だけに配ることもできる。
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

/** リポジトリのルートと、ビルドした本のディレクトリ。 */
export const root = fileURLToPath(new URL("../../../", import.meta.url));
export const folder = process.env.BOOK ?? join(root, "target/book");
assert.ok(existsSync(folder), `${folder} がない。cargo run -- build でビルドする。`);

// `name` はビルドした本の中の名前で、`path` はリポジトリのルートからのパスである。
export const fileUrl = (name) => pathToFileURL(join(folder, name)).href;
export const readBuilt = (name) => readFileSync(join(folder, name), "utf8");
export const readSource = (path) => readFileSync(join(root, path), "utf8");
export const manuscriptOf = (name) => readSource(`book/${name.replace(".html", ".md")}`);

/** 目次に並ぶページ。本の順。 */
export const chapters = Array.from(
  readBuilt("toc.html").matchAll(/href="([^"#]+\.html)"/g),
  ([, name]) => decodeURI(name),
);

/** 表のセルだけが指す実行を載せたページ。 */
export const runPages = readdirSync(join(folder, "runs"))
  .filter((name) => name.endsWith(".html"))
  .map((name) => `runs/${name}`);

/** HTML に `text` のあるページ。見たいものがどのページにあるかを、テストに書かずに済む。 */
export function chaptersWith(text) {
  const found = chapters.filter((name) => readBuilt(name).includes(text));
  assert.ok(found.length > 0, `${text} のあるページがない`);
  return found;
}

/** 拡張子ごとの Content-Type。 */
const CONTENT_TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

/** アドレスの指すファイル。本のほかに、ページの中で動かす検査と axe も配る。 */
function locate(url) {
  const { pathname } = new URL(url, "http://localhost");
  if (pathname === "/probes/axe.min.js") {
    return join(root, "target/browser/node_modules/axe-core/axe.min.js");
  }
  if (pathname.startsWith("/probes/")) return join(root, "tests/browser", pathname);
  return join(folder, pathname === "/" ? "index.html" : pathname);
}

/** 127.0.0.1 の空いているポートで配る。GitHub Pages などと同じく、圧縮し、キャッシュを許す。 */
export async function serve() {
  // 検索の索引は圧縮に 0.2 秒かかるので、同じファイルは一度しか圧縮しない。
  const compressed = new Map();
  const server = createServer((request, response) => {
    const path = locate(request.url);
    if (!existsSync(path)) return response.writeHead(404).end();
    if (!compressed.has(path)) compressed.set(path, gzipSync(readFileSync(path)));
    response.writeHead(200, {
      "content-type": CONTENT_TYPES[extname(path)] ?? "application/octet-stream",
      "content-encoding": "gzip",
      "cache-control": "max-age=600",
    });
    response.end(compressed.get(path));
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    base: `http://127.0.0.1:${server.address().port}/`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
