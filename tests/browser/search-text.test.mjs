// 検索が、原稿の改行、字の幅、要素の切れ目、絵、埋め込んだ値をどう扱うか。
// lib/trial.md を足した本で試す。
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { copyTree, save, workbook } from "./lib/copy.mjs";
import { scenario } from "./lib/scenario.mjs";
import { readSource } from "./lib/site.mjs";

/** 試しのページで見つかる言葉。 */
const PRESENT = [
  // 原稿の改行と、文の中の要素をまたぐ。
  "言葉の続きを探す",
  "言葉の 続きを 探す",
  "wild goose",
  "強調とinlinecodeとリンクをまたぐ",
  // 全角と半角は、区別しない。
  "(カッコ)",
  "（カッコ）",
  "半角カナ",
  "カナの資源",
  // 語や文の切れ目をまたいでも、同じ段落の中なら当たる。
  "キーと",
  "終わり末尾",
  "資源。キーとキャッシュ。blockと",
  // 表、キャプション、畳んだ文、差し込んだコードも探す。
  "乙の欄",
  "キャプションの言葉",
  "畳んだ題",
  "畳んだ中の言葉",
  "return Reply::Stale",
];

/** 試しのページで見つからない言葉。 */
const ABSENT = [
  // セル、コードの行、畳んだ題の境はまたがない。
  "甲の欄乙の欄",
  "左端右端",
  "上の行下の行",
  "題畳んだ中",
  // 絵の中の文字と、埋め込んだ値は探さない。
  "絵の題",
  "絵の説明",
  "絵の字",
  "値だけ",
  // どちらの語もあるが、この順には並んでいない。
  "キャッシュキー",
  "goose wild",
];

/** 打つ言葉と、試しのページで印のつく文字列。 */
const MARKED = {
  "キー lock 言葉の続き": ["言葉の\n続き", "キー", "Lock"],
  "左端右端 上の行下の行": [],
  "コンピューター trialName": [
    "コンピューター",
    "コンピュータ",
    "コンピュータ",
    "trial_name",
    "trialName",
  ],
  "ｺﾝﾋﾟｭｰﾀ trial_name": [
    "コンピューター",
    "コンピュータ",
    "コンピュータ",
    "trial_name",
    "trialName",
  ],
};

/** 試しのページを足した本をビルドし、そのページのアドレスを返す。 */
function buildTrial() {
  const copy = copyTree();
  save(copy, "book/trial.md", readSource("tests/browser/lib/trial.md"));
  save(copy, "book/SUMMARY.md", `${readSource("book/SUMMARY.md")}\n[試し](trial.md)\n`);
  execFileSync(workbook, ["build"], { cwd: copy });
  return pathToFileURL(join(copy, "target/book/trial.html")).href;
}

scenario("ファイルとして開いた本で、探して飛べ、原稿の書き方によらずに当たる", async (page, t) => {
  const trial = buildTrial();
  await page.goto(trial);
  // 試しのページにしかない言葉を打ち、索引が届くまで待つ。
  await page.keyboard.press("/");
  await page.fill("#search-input", "甲乙丙");
  const found = page.locator('#search-results a[href^="trial.html"]');
  await found.waitFor();

  // 索引を読んだあとは、打てばすぐに結果が替わる。
  const assertCount = async (words, count) => {
    await page.fill("#search-input", words);
    assert.equal(await found.count(), count, words);
  };

  await t.test("ある言葉だけが見つかる", async () => {
    // 囲めば、見つからなくても、直して探さない。
    for (const words of ABSENT) await assertCount(`「${words}」`, 0);
    for (const words of PRESENT) {
      // そのまま打っても、囲んでも、引用符を閉じ忘れても見つかる。
      for (const typed of [words, `「${words}」`, `"${words}`]) await assertCount(typed, 1);
    }
  });

  await t.test("言葉がいくつもあれば、そろっている段落までスクロールする", async () => {
    // 「甲乙丙」だけの段落が先にあり、2 語のそろう段落は、ずっと下のページの終わりにある。
    await assertCount("甲乙丙 丁戊己", 1);
    await found.click();
    await page.waitForFunction(() => {
      const last = [...document.querySelectorAll("mark.hit")].at(-1)?.getBoundingClientRect();
      return last?.top > 0 && last.bottom < innerHeight;
    });

    // 印は、Esc で消える。
    await page.keyboard.press("Escape");
    assert.equal(await page.locator("mark.hit").count(), 0);
  });

  await t.test("飛んだ先では、書き方の違う言葉にも印がつく", async () => {
    for (const [words, marked] of Object.entries(MARKED)) {
      await page.goto(`${trial}?q=${words}`);
      assert.deepEqual(await page.locator("mark.hit").allTextContents(), marked, words);
    }
  });
});
