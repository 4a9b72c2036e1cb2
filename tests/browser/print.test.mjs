// 紙に刷ったときの、ページ番号、リンク、解答、チェックリスト。
import assert from "node:assert/strict";
import { sample, scenario } from "./lib/scenario.mjs";
import { chapters } from "./lib/site.mjs";

/** スタイルシートが `link` の後ろに添える文字列。CSS の値なので、引用符がつく。 */
const textAfter = (link) =>
  link.evaluate((element) => getComputedStyle(element, "::after").content);

scenario("ページに番号があり、畳んだ解答が読める", async (page) => {
  await page.emulateMedia({ media: "print" });
  await page.goto("solutions.html");
  // ブラウザの読めなかった規則は、ここに出てこない。
  const rules = await page.evaluate(() =>
    [...document.styleSheets].flatMap((sheet) =>
      Array.from(sheet.cssRules, (rule) => rule.cssText),
    ),
  );
  assert.match(rules.join(), /@bottom-center \{[^}]*counter\(page\)/);

  // 解答は、開かなくても数行分の高さを持つ。コピーのボタンは刷らない。
  const code = await page.locator("main > details pre").first().boundingBox();
  assert.ok(code.height > 50, "解答が畳まれたままである");
  assert.ok(await page.locator(".copy").first().isHidden());
});

/** ページの中で動かす。見えているボタン、開けない題、それだけで段落になるリンクの言葉を返す。 */
function findControls() {
  const isShown = (element) => element.checkVisibility();
  const isShut = (summary) => ![...summary.parentElement.children].slice(1).some(isShown);
  const isAlone = (link) => link.parentElement.textContent === link.textContent;
  return [
    ...document.querySelectorAll("button, select, textarea, [type=range]"),
    ...[...document.querySelectorAll("summary")].filter(isShut),
    ...[...document.querySelectorAll("p:not(.part-title) > a")].filter(isAlone),
  ]
    .filter((element) => isShown(element) && element.offsetHeight > 2)
    .map((element) => element.textContent);
}

scenario("押さないと先のないものは、刷らない", async (page) => {
  await page.emulateMedia({ media: "print" });
  for (const path of sample(chapters, ["index.html", "double-acquisition.html", "fencing.html"])) {
    await page.goto(path);
    assert.deepEqual(await page.evaluate(findControls), [], path);
  }
});

scenario("外へのリンクには、アドレスを一度だけ添える", async (page) => {
  await page.emulateMedia({ media: "print" });
  await page.goto("solutions.html");

  // 本文の内容に左右されないように、試すリンクを自分で足す。
  await page.locator("main").evaluate((main) => {
    main.insertAdjacentHTML(
      "beforeend",
      '<p><a class="outside" href="https://example.com/a">例</a></p>',
    );
  });
  assert.equal(await textAfter(page.locator(".outside")), '"(https://example.com/a)"');

  // 参考文献はアドレスを本文に書いてあるので、空白だけを添える。
  await page.goto("references.html");
  assert.equal(
    await textAfter(page.locator('main a[href^="http"]').first()),
    '" "',
    "アドレスが二度出る",
  );
});

/** ページの中で動かす。行ごとに、頭に印の欄があるかと、右に証拠を書く欄があるかを返す。 */
function findBlanks(lines) {
  const hasBlank = (line, pseudo, leastWidth) => {
    const { content, width, borderBottomWidth } = getComputedStyle(line, pseudo);
    return (
      content !== "none" && parseFloat(width) > leastWidth && parseFloat(borderBottomWidth) > 0
    );
  };
  // 幅の下限の単位は px である。印の欄は ::before で、証拠の欄は ::after で描いてある。
  return lines.flatMap((line) => [hasBlank(line, "::before", 8), hasBlank(line, "::after", 80)]);
}

scenario(
  "チェックリストは A4 の 1 枚に収まり、印の欄と証拠を書く欄は、紙にだけある",
  async (page) => {
    await page.goto("checklist.html");
    // 集合にすると、すべての欄があるか、1 つもないかを、行の数によらずに比べられる。
    const blanks = async () => new Set(await page.locator(".checklist li").evaluateAll(findBlanks));
    assert.deepEqual(await blanks(), new Set([false]), "画面に、書き込めそうな欄が出ている");
    await page.emulateMedia({ media: "print" });
    assert.deepEqual(await blanks(), new Set([true]), "欄のない行がある");
    assert.ok(await page.locator(".screen-only").isHidden(), "画面のための文が刷られる");

    // 書体の幅はマシンによって違う。
    // あふれる手前で気づけるように、少し大きくしても収まることを見る。
    for (const scale of [1, 1.05]) {
      const pdf = await page.pdf({ format: "A4", preferCSSPageSize: true, scale });
      // PDF は、1 ページごとに /Type /Page のオブジェクトを持つ。
      const sheets = pdf.toString("latin1").match(/\/Type\s*\/Page\b/g);
      assert.equal(sheets.length, 1, `倍率 ${scale}: 1 枚に収まらない。問いを短くするか、減らす`);
    }
  },
);

scenario("HTTP で配った本でも、本の中へのリンクにはアドレスを添えない", async (page) => {
  await page.emulateMedia({ media: "print" });
  await page.goto("lease.html");
  const printed = await page
    .locator("main a")
    .evaluateAll((links) => links.map((link) => getComputedStyle(link, "::after").content));
  assert.deepEqual(
    printed.filter((text) => text.includes(new URL(page.url()).host)),
    [],
  );
});

scenario("ファイルの名前と解答の題は、そのあとでページを変えない", async (page) => {
  await page.emulateMedia({ media: "print" });
  await page.goto("fencing.html");
  const breaks = await page
    .locator("main :is(.file, summary)")
    .evaluateAll((all) => all.map((it) => getComputedStyle(it).breakAfter));
  assert.deepEqual(new Set(breaks), new Set(["avoid"]));
});
