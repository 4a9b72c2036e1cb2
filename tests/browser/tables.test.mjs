// 表。狭い画面で組み替えても、結果が読み取れ、読み上げは変わらない。
import assert from "node:assert/strict";
import { assertAccessible } from "./lib/page.mjs";
import { NO_SCRIPT, scenario, screenOf } from "./lib/scenario.mjs";
import { fileUrl } from "./lib/site.mjs";

/** 方式と故障の行列(comparison.html)と、セルが実行へのリンクになる表(explore.html)。 */
const MATRIX = "#tbl-comparison-whole";
const CLAIMS = "#tbl-explore-claims";

/** ページの中で動かす。行ごとに、結果のセルの位置と大きさと見え方を返す。 */
function measureResults(rows) {
  // 押せるセルの大きさと、読める文字の大きさの下限。単位は px。
  const SMALLEST_CELL = 24;
  const SMALLEST_FONT = 11;
  const measure = (cell) => {
    const { left, top, width, height } = cell.getBoundingClientRect();
    const { backgroundColor, fontSize } = getComputedStyle(cell);
    const sign = cell.firstChild;
    return {
      left: Math.round(left),
      top: Math.round(top),
      isLegible: Math.min(width, height) >= SMALLEST_CELL && parseFloat(fontSize) >= SMALLEST_FONT,
      look: { sign: sign.textContent, label: sign.ariaLabel, backgroundColor },
    };
  };
  return rows.map((row) => Array.from(row.querySelectorAll(".result"), measure));
}

/** 測った行 `rows` のセルが、縦にも横にもそろい、読める大きさであること。 */
function assertAligned(rows) {
  const lefts = (row) => row.map(({ left }) => left);
  for (const row of rows) {
    assert.deepEqual(lefts(row), lefts(rows[0]), "列がそろっていない");
    assert.ok(
      row.every(({ top }) => top === row[0].top),
      "行が折れている",
    );
    assert.ok(
      row.every(({ isLegible }) => isLegible),
      "セルか文字が小さい",
    );
  }
}

/** セルの見え方が「害なし」と「害あり」の 2 通りだけで、背景色が互いに違うこと。 */
function assertTwoLooks(cells) {
  const looks = cells.map(({ look }) => look);
  const safe = looks.find(({ sign }) => sign === "✓");
  const harm = looks.find(({ sign }) => sign === "✗");
  assert.equal(safe?.label, "害なし", "✓ のセルがないか、読み上げが違う");
  assert.equal(harm?.label, "害あり", "✗ のセルがないか、読み上げが違う");
  assert.notEqual(safe.backgroundColor, harm.backgroundColor, "背景色が同じである");
  for (const look of looks) {
    assert.deepEqual(look, look.sign === "✓" ? safe : harm, "見え方が 3 通り以上ある");
    // 透明な背景は、rgba(…) になる。
    assert.match(look.backgroundColor, /^rgb\(/, "背景色が不透明でない");
  }
}

scenario(
  "方式と故障の表は、どの幅でも行列のままで、結果を記号と言葉と背景色で示す",
  async (page) => {
    await page.goto("comparison.html");
    for (const [width, colorScheme] of [
      [360, "light"],
      [1280, "dark"],
    ]) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      const rows = await page.locator(`${MATRIX} tbody tr`).evaluateAll(measureResults);
      assertAligned(rows);
      assertTwoLooks(rows.flat());
    }
    await assertAccessible(page, MATRIX);
  },
);

scenario("組み替えても、表は行と列の見出しのある同じ表として読み上げられる", async (page) => {
  for (const [name, id] of [
    ["explore.html", CLAIMS],
    ["comparison.html", MATRIX],
  ]) {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(name);
    const table = page.locator(`${id} table`);
    const wide = await table.ariaSnapshot();
    assert.match(wide, /columnheader "[^]*rowheader "/);
    await page.setViewportSize({ width: 390, height: 800 });
    assert.equal(await table.ariaSnapshot(), wide);
  }
});

scenario(
  "スクリプトなしでファイルとして開いても、表は組み替わり、セルからその実行へ移って戻れる",
  { ...NO_SCRIPT, ...screenOf(360) },
  async (page) => {
    // 狭い画面の表は、grid で組み替える。
    await page.goto(fileUrl("explore.html"));
    assert.equal(
      await page.locator(`${CLAIMS} table`).evaluate((table) => getComputedStyle(table).display),
      "grid",
    );

    // セルから、その実行の図へ移る。狭い画面なので、図は縦の形である。
    await page.locator(`${CLAIMS} a.harm`).last().click();
    await page.waitForURL(/runs\/.*#fig-explore-/);
    assert.ok(await page.locator("figure:target .tl-down").isVisible());

    // 戻る先は、元の表である。
    await page.locator(".run:has(:target)").getByRole("link", { name: "に戻る" }).click();
    await page.waitForURL(fileUrl("explore.html") + CLAIMS);
  },
);

scenario(
  "用語集は、狭い画面でも値が見出しの右に並び、用語を説明したところへ飛べる",
  screenOf(360),
  async (page) => {
    await page.goto("glossary.html#lease");
    // 組み替えたセルは、列の見出し(.head)で始まり、値で終わる。その間の隙間を測る。
    const gaps = await page.locator(".told td:has(> .head)").evaluateAll((cells) =>
      cells.map((cell) => {
        const head = cell.firstChild.getBoundingClientRect();
        return cell.lastChild.getBoundingClientRect().left - head.right;
      }),
    );
    assert.ok(gaps.length > 0 && gaps.every((gap) => gap > 0), String(gaps));

    await page.locator("tr:has(#lease) a[href]").click();
    await page.waitForURL("lease.html#dfn-lease");
    assert.equal(await page.locator("#dfn-lease").innerText(), "リース");
  },
);

scenario("積んだ表にも、最初の列の見出しが残る", screenOf(390), async (page) => {
  await page.goto("comparison.html");
  await page.locator(".told:has(td:nth-child(3)) thead th").first().hover({ timeout: 10_000 });
});

scenario("第 I 部のまとめの行列は、本文の幅に収まる", async (page) => {
  await page.goto("read-modify-write_summary.html");
  const table = await page.locator(".matrix table").boundingBox();
  const text = await page.locator("main > p").last().boundingBox();
  assert.ok(table.width <= text.width, `${table.width} px ある`);
});
