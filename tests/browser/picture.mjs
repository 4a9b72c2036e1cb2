// README に載せる、本のページの写真を撮り直す(tests/browser/run --picture)。
import { join } from "node:path";
import { launch } from "./lib/browser.mjs";
import { fileUrl, root } from "./lib/site.mjs";

const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(fileUrl("double-acquisition.html"));
  // 最初の時系列の図を、その前の段落から写す。
  const figure = page.locator("figure:has(.tl-across)").first();
  await figure.evaluate((element) => {
    element.previousElementSibling.scrollIntoView({ behavior: "instant" });
  });
  await page.screenshot({ path: join(root, ".github/page.png") });
} finally {
  await browser.close();
}
