// チェックリスト。A4 の 1 枚に刷れ、紙では行ごとに印の欄がつく。
import assert from "node:assert/strict";
import { test } from "node:test";
import { session } from "./lib/browser.mjs";

const book = session();

/* 書体の幅はマシンによって違う。あふれる手前で気づけるように、少し大きくしても収まることを見る。 */
const SCALES = [1, 1.05];

/** PDF のページの数。ページの木の頭(/Pages)は数えない。 */
const pagesOf = (pdf) => [...pdf.toString("latin1").matchAll(/\/Type\s*\/Page\b/g)].length;

test("刷ると A4 の 1 枚に収まる", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("checklist.html"));
  for (const scale of SCALES) {
    const pdf = await page.pdf({ format: "A4", preferCSSPageSize: true, scale });
    assert.equal(pagesOf(pdf), 1, `倍率 ${scale}: 1 枚に収まらない。問いを短くするか、減らす`);
  }
});

test("印の欄と、証拠を書く欄は、紙にだけある", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("checklist.html"));
  /* 行ごとの、2 つの欄があるか。印の欄は行の頭に、証拠の欄は行の右にある。 */
  const blanks = () =>
    page.locator(".checklist li").evaluateAll((all) =>
      all.map((line) =>
        [
          ["::before", 8],
          ["::after", 80],
        ].map(([place, least]) => {
          const { content, width, borderBottomWidth } = getComputedStyle(line, place);
          return (
            content !== "none" && parseFloat(width) > least && parseFloat(borderBottomWidth) > 0
          );
        }),
      ),
    );
  assert.ok(
    (await blanks()).flat().every((blank) => !blank),
    "画面に、書き込めそうな欄が出ている",
  );
  await page.emulateMedia({ media: "print" });
  const printed = await blanks();
  assert.ok(printed.length > 0 && printed.flat().every(Boolean), "欄のない行がある");
  assert.ok(await page.locator(".screen-only").isHidden(), "画面のための文が刷られる");
});
