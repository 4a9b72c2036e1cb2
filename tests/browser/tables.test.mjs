// 結果の表と、セルが指す実行のページと、グラフのラベル。
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { axe, pagesWith, runPages, scenarios, session, usual } from "./lib/browser.mjs";
import { file, folder } from "./lib/site.mjs";

const book = session();
const scenario = scenarios(book);
const PHONE = { viewport: { width: 360, height: 800 } };

for (const [width, colorScheme] of [
  [360, "light"],
  [1280, "dark"],
]) {
  scenario(
    `幅 ${width}: 方式と故障の表は行列のままで、結果を記号と言葉と背景色で示す`,
    { viewport: { width, height: 800 }, colorScheme },
    async (page) => {
      await page.goto(book.url("comparison.html"));
      const figure = page.locator("#tbl-comparison-whole");
      const rows = await figure.locator("tbody tr").evaluateAll((all) =>
        all.map((row) =>
          [...row.querySelectorAll(".result")].map((cell) => {
            const { left, top, width, height } = cell.getBoundingClientRect();
            const { backgroundColor, fontSize } = getComputedStyle(cell);
            const look = [
              cell.firstChild.textContent,
              cell.firstChild.ariaLabel,
              backgroundColor,
            ].join(" ");
            return {
              left: Math.round(left),
              top: Math.round(top),
              side: Math.min(width, height),
              size: parseFloat(fontSize),
              look,
            };
          }),
        ),
      );
      assert.ok(rows.length > 1 && rows[0].length > 3);
      for (const row of rows) {
        assert.deepEqual(
          row.map(({ left }) => left),
          rows[0].map(({ left }) => left),
          "列がそろっていない",
        );
        assert.equal(new Set(row.map(({ top }) => top)).size, 1, "行が折れている");
        assert.ok(
          row.every(({ side, size }) => side >= 24 && size >= 11),
          JSON.stringify(row),
        );
      }
      const looks = [...new Set(rows.flat().map(({ look }) => look))].sort();
      assert.match(looks.join("、"), /^✓ 害なし (rgb\([^)]*\))、✗ 害あり (?!\1)rgb\([^)]*\)$/);
      assert.equal(
        await figure.locator(".table-wrapper").evaluate((box) => box.scrollWidth - box.clientWidth),
        0,
      );
      assert.deepEqual(await axe(page, "#tbl-comparison-whole"), []);
    },
  );
}

scenario(
  "スクリプトなしでファイルとして開いても、セルからその実行へ移り、表へ戻れる",
  { ...PHONE, javaScriptEnabled: false, reducedMotion: "reduce" },
  async (page) => {
    await page.goto(file("explore.html"));
    await page.locator("#tbl-explore-claims a.harm").last().click();
    await page.waitForURL(/runs\/.*#fig-explore-/);
    assert.ok(await page.locator("figure:target .tl-down").isVisible());
    await page.locator(".run:has(:target)").getByRole("link", { name: "に戻る" }).click();
    await page.waitForURL(/explore\.html#tbl-explore-claims$/);
  },
);

scenario("実行のページは幅 360 に収まり、axe に誤りが出ない", PHONE, async (page) => {
  for (const name of usual(await runPages())) {
    await page.goto(book.url(name));
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name);
    assert.deepEqual(await axe(page), [], name);
  }
});

test("実行のページは、どれも圧縮して 120 KB に収まる", async () => {
  const weigh = async (name) => gzipSync(await readFile(join(folder, name))).length;
  const shared = (await weigh("runs/runs.css")) + (await weigh("runs/runs.js"));
  for (const name of await runPages()) assert.ok(shared + (await weigh(name)) <= 120_000, name);
});

/* 見えているグラフごとの、線の数、ラベルの数、ラベルに重なったもの。 */
const charts = () =>
  [...document.querySelectorAll("svg.gr:has(.gr-line)")]
    .filter((svg) => svg.checkVisibility())
    .map((svg) => {
      const has = (box, { x, y }) =>
        x > box.x && x < box.x + box.width && y > box.y + 2 && y < box.y + box.height - 2;
      const dots = [...svg.querySelectorAll(".gr-line, .gr-leader")].flatMap((line) =>
        Array.from({ length: line.getTotalLength() / 3 }, (_, at) => line.getPointAtLength(at * 3)),
      );
      const texts = [...svg.querySelectorAll("text")].map((text) => ({
        text,
        box: text.getBBox(),
      }));
      const meets = (a, b) =>
        a.x < b.x + b.width &&
        b.x < a.x + a.width &&
        a.y + 4 < b.y + b.height &&
        b.y + 4 < a.y + a.height;
      const hit = texts
        .filter(({ text }) => text.closest(".gr-label"))
        .filter(
          ({ text, box }) =>
            dots.some((dot) => has(box, dot)) ||
            box.x < 0 ||
            box.x + box.width > svg.viewBox.baseVal.width ||
            texts.some((other) => other.text !== text && meets(box, other.box)),
        );
      const count = (selector) => svg.querySelectorAll(selector).length;
      return {
        id: svg.closest("figure").id,
        lines: count(".gr-line:not(.gr-0)"),
        names: count(".gr-label:not(.gr-note)"),
        notes: count(".gr-note"),
        hit: hit.map(({ text }) => text.textContent),
      };
    });

for (const width of [360, 1280]) {
  scenario(
    `幅 ${width}: グラフはどの線にも名前があり、見るべき点を示し、ラベルは何とも重ならない`,
    { viewport: { width, height: 800 } },
    async (page) => {
      for (const name of await pagesWith('class="gr-line')) {
        await page.goto(book.url(name));
        const found = await page.evaluate(charts);
        assert.ok(found.length > 0, name);
        for (const { id, lines, names, notes, hit } of found) {
          assert.deepEqual({ id, names, hit }, { id, names: lines, hit: [] });
          assert.ok(notes > 0, `${id}: 示す点がない`);
        }
      }
    },
  );
}

scenario("積んだ表の値は、折り返しても見出しの下に戻らない", PHONE, async (page) => {
  await page.goto(book.url("glossary.html"));
  const gaps = await page
    .locator(".told td:has(> .head)")
    .evaluateAll((all) =>
      all.map(
        ({ firstChild, lastChild }) =>
          lastChild.getBoundingClientRect().left - firstChild.getBoundingClientRect().right,
      ),
    );
  assert.ok(gaps.length > 0 && gaps.every((gap) => gap > 0), String(gaps));
});
