// プレイグラウンドのテストが固定した課題。
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "./site.mjs";

const folder = join(root, "crates/tools/playground/tests/snapshots");
const manuscripts = readdirSync(join(root, "book"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => [name.replace(/md$/, "html"), readFileSync(join(root, "book", name), "utf8")]);

function read(name) {
  const level = JSON.parse(readFileSync(join(folder, name), "utf8").split("\n---\n")[1]);
  const [home] = manuscripts.find(([, text]) => text.includes(`{{#level ${level.id}}}`)) ?? [
    "playground.html",
  ];
  const designs = level.designs.map((design) => {
    const [start, keys] = design.address.split("/");
    return { ...design, start, keys: keys?.split(".") ?? [] };
  });
  return { ...level, home, designs };
}

/** すべての課題。`home` は置かれたページで、設計の `start` は初期状態のアドレス、`keys` は最短の手順である。 */
export const levels = readdirSync(folder)
  .filter((name) => /^levels__.*\.snap$/.test(name))
  .map(read);
