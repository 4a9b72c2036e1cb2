// プレイグラウンドのテストが固定したパズル。
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { chapters, manuscriptOf, readSource, root } from "./site.mjs";

const SNAPSHOTS = "crates/tools/playground/tests/snapshots";

function readLevel(file) {
  // スナップショットの本体は、ヘッダーを閉じる「---」の後ろにある。
  const [, json] = readSource(`${SNAPSHOTS}/${file}`).split("\n---\n");
  const level = JSON.parse(json);
  const home = chapters.find((name) => manuscriptOf(name).includes(`{{#level ${level.id}}}`));
  const designs = level.designs.map((design) => {
    const [start, keys] = design.address.split("/");
    return { ...design, start, keys: keys?.split(".") ?? [] };
  });
  return { ...level, home: home ?? "playground.html", designs };
}

/**
 * すべてのパズル。`home` は置かれたページで、設計の `start` は初期状態のアドレス、
 * `keys` は最短の手順である。
 */
export const levels = readdirSync(join(root, SNAPSHOTS))
  .filter((file) => /^levels__.*\.snap$/.test(file))
  .map(readLevel);
