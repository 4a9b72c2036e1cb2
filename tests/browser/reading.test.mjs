// 読む。配色、コードのコピー、ページめくり、演習と解答の番号。
import assert from "node:assert/strict";
import { focusedId, focusedText, pressKeys } from "./lib/page.mjs";
import { scenario } from "./lib/scenario.mjs";
import { chapters, readSource } from "./lib/site.mjs";

/** 配色ごとの背景色。theme/book.css の --ground に合わせる。 */
const GROUNDS = { light: "rgb(255, 255, 255)", dark: "rgb(22, 25, 29)" };

/** ページが、配色 `scheme` で描かれていること。 */
async function assertScheme(page, scheme) {
  assert.equal(
    await page.evaluate(() => getComputedStyle(document.body).backgroundColor),
    GROUNDS[scheme],
  );
}

scenario("配色は、マシンの設定に従い、選べば変わり、次のページでも覚えている", async (page) => {
  await page.goto("usage.html");
  const select = page.getByLabel("配色");
  // マシンの設定とは逆の配色を選び、選んだ配色が優先されることを確かめる。
  for (const [system, chosen] of Object.entries({ dark: "light", light: "dark" })) {
    await page.emulateMedia({ colorScheme: system });
    await assertScheme(page, system);
    await select.selectOption(chosen);
    await assertScheme(page, chosen);
    await page.goto("checklist.html");
    await assertScheme(page, chosen);
    assert.equal(await select.inputValue(), chosen);
    await select.selectOption("auto");
  }
  // 最後に選んだのは暗い配色だが、「自動」に戻したので、マシンの設定に従う。
  await assertScheme(page, "light");
});

/**
 * ページの中で動かす。`button` の文字が次に替わったら、その文字と読み上げ用の通知を
 * `window.notice` に残す。どちらもタイマーで消えるので、あとから読むと間に合わないことがある。
 */
function recordNotice(button) {
  const announcer = document.querySelector('body > [role="status"]');
  window.notice = null;
  const observer = new MutationObserver(() => {
    observer.disconnect();
    window.notice = [button.textContent, announcer.textContent];
  });
  observer.observe(button, { childList: true });
}

/**
 * `selector` の中のコピーのボタンを押し、コピーされた文字列を返す。
 * クリップボードを読めなくても、貼れば分かる。
 */
async function copyFrom(page, selector) {
  const button = page.locator(`${selector} .copy`).first();
  await button.evaluate(recordNotice);
  await button.click();
  const notice = await page.waitForFunction(() => window.notice);
  assert.deepEqual(await notice.jsonValue(), ["コピーした", "コピーした"]);

  const field = await page.evaluateHandle(() =>
    document.body.appendChild(document.createElement("textarea")),
  );
  await field.press("Control+V");
  return field.inputValue();
}

for (const hasClipboard of [true, false]) {
  scenario(
    `コマンドとコードは、押すとコピーできる(クリップボード${hasClipboard ? "有" : "無"})`,
    { permissions: ["clipboard-write"] },
    async (page) => {
      if (!hasClipboard) await page.addInitScript(() => delete Navigator.prototype.clipboard);

      // コマンドは、プロンプトと出力を除いてコピーされる。
      await page.goto("lease.html");
      assert.equal(await copyFrom(page, ".exercise"), "cargo run -- exercise lease/predict");
      assert.equal(await page.textContent(".exercise .file"), "本のフォルダーで実行");
      await page.goto("fencing.html#solution");
      assert.equal(await copyFrom(page, ".code:has(.command)"), "cargo accident 4");

      // 解答の変更は、印も消した行もない、新しいコードになる。
      const copied = await copyFrom(page, '.code:has(.change del):has-text("fn write")');
      const source = readSource("crates/chapters/04-fencing/src/store.rs").split("\n");
      assert.match(copied, /token < self\.max/);
      // 本では、ソースの字下げを 1 段除いて見せている。
      for (const line of copied.trimEnd().split("\n").filter(Boolean)) {
        assert.ok(source.includes(`    ${line}`), line);
      }
    },
  );
}

scenario("解答の残りは畳んであり、そこへのリンクと、紙では開く", async (page) => {
  const code = page.locator(".solution p").first();
  await page.goto("lease.html");
  assert.ok(await code.isHidden());
  await page.emulateMedia({ media: "print" });
  assert.ok(await code.evaluate((it) => it.checkVisibility()));
  await page.emulateMedia({ media: "screen" });

  await page.goto("postgres-lease.html#solution");
  assert.ok(await code.isVisible());
});

scenario("←/→ でページをめくり、端では動かない", async (page) => {
  // 端で外向きに押しても動かないので、続く内向きの 1 回で隣のページに着く。
  await page.goto(chapters[0]);
  await pressKeys(page, "ArrowLeft", "ArrowRight");
  await page.waitForURL(chapters[1]);

  await page.goto(chapters.at(-1));
  await pressKeys(page, "ArrowRight", "ArrowLeft");
  await page.waitForURL(chapters.at(-2));
});

/** ページの中で動かす。ほかのページへの移動を止め、その回数を `window.turns` に数える。 */
function countTurns() {
  window.turns = 0;
  window.navigation.addEventListener("navigate", (event) => {
    // デモの上の矢印は、アドレスの手の番号だけを書き換える。
    if (event.destination.sameDocument) return;
    event.preventDefault();
    window.turns += 1;
  });
}

/** ←/→ でページをめくってはならない、操作するもの。 */
const CONTROLS = [
  "#search-input",
  "#search-toggle",
  "#theme-select",
  "main summary",
  "pre[tabindex]",
  ".copy",
  ".tl-scroll",
  "main a",
  ".turn a",
];

scenario("←/→ は、修飾キーつきや、操作するものの上ではページをめくらない", async (page) => {
  await page.goto("fencing.html#solution");
  await page.evaluate(countTurns);
  const turns = () => page.evaluate(() => window.turns);

  // 修飾キーつきでめくられたら、下のループの最初の検査で分かる。
  await page.locator("main").focus();
  await pressKeys(page, "Alt+ArrowRight", "Control+ArrowRight", "Shift+ArrowRight");

  // 検索の欄にもフォーカスを置けるように、検索を開いておく。
  await page.click("#search-toggle");
  for (const control of CONTROLS) {
    await page.locator(`${control}:visible`).first().focus();
    await pressKeys(page, "ArrowRight", "ArrowLeft");
    assert.equal(await turns(), 0, control);
  }

  // 本文の上ではめくられる。数え方そのものが働いていることも、これで分かる。
  await page.locator("main").press("ArrowRight");
  assert.equal(await turns(), 1);
});

scenario("初めの Tab で、本文へ飛べる", async (page) => {
  await page.goto("fencing.html");
  await page.keyboard.press("Tab");
  assert.equal(await focusedText(page), "本文へ");
  await page.keyboard.press("Enter");
  assert.equal(await focusedId(page), "content");
});

scenario("演習には章ごとの番号があり、解答も同じ番号で並ぶ", async (page) => {
  await page.goto("lease.html");
  const exercise = page.locator(".exercise").first();
  assert.match(await exercise.locator(".exercise-no").textContent(), /^演習 2-1・穴埋め/);
  const title = await exercise.locator("h3").textContent();
  const hash = await exercise.locator('a[href^="solutions"]').evaluate((link) => link.hash);

  // 演習のリンクの先に、同じ番号と題の解答がある。
  await page.goto("solutions.html");
  assert.equal(await page.locator(`${hash} > summary`).textContent(), `演習 2-1 ${title}`);

  // どの解答にも、ほかと重ならない番号がある。
  const numbers = new Set(await page.locator("summary .exercise-no").allTextContents());
  assert.equal(
    numbers.size,
    await page.locator("main > details").count(),
    "番号のない解答か、同じ番号の解答がある",
  );
});
