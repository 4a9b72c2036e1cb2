// Chromium を起動する。
import { createRequire } from "node:module";
import { join } from "node:path";
import { root } from "./site.mjs";

// ツールは run が target の下に入れる。
// tests に node_modules があると、Rust のテストがたどってしまう。
const { chromium } = createRequire(join(root, "target/browser/package.json"))("playwright-core");

const args = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  // 描画と通信のプロセスを分けず、ページを移るたびのフレームの作り直しをやめる。
  // 表示は変わらず、CPU 時間が減る。
  "--in-process-gpu",
  "--enable-features=NetworkServiceInProcess2",
  "--disable-features=RenderDocument,PaintHolding",
];

/**
 * 既定は、ウィンドウのない Chromium である。
 * 描き方は同じで、タブやアドレスバーを作らない分だけ軽い。
 */
export function launch(program = "chromium-headless-shell") {
  return chromium.launch({ executablePath: process.env.CHROMIUM ?? `/usr/bin/${program}`, args });
}
