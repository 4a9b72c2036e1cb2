// 時系列の図の、横と縦の形の選ばれ方と、色。
// 重なりやはみ出しは、pages.test.mjs がすべてのページで調べる。
import assert from "node:assert/strict";
import { attributes, probe } from "./lib/page.mjs";
import { NO_SCRIPT, scenario, screenOf } from "./lib/scenario.mjs";
import { chaptersWith } from "./lib/site.mjs";

/** 第 I 部の 7 手の図と、そのページ。 */
const PAGE = "double-acquisition.html";
const FIGURE = "#fig-double-acquisition-gc_pause";

/** `figure` の中で見えている形が、`form` だけであること。across は横、down は縦である。 */
async function assertForm(figure, form) {
  const shown = await attributes(figure.locator("svg.tl:visible"), "class");
  assert.deepEqual(
    shown.map((classes) => classes.match(/across|down/)[0]),
    [form],
  );
}

scenario("幅を変えると形が替わり、手は保たれ、見えている形に題と説明がある", async (page) => {
  await page.goto(`${PAGE}${FIGURE}:6`);
  const figure = page.locator(FIGURE);
  for (const [width, form] of [
    [390, "down"],
    [1280, "across"],
  ]) {
    await page.setViewportSize({ width, height: 900 });
    await assertForm(figure, form);
    const image = figure.getByRole("img", { name: /\S/ });
    assert.ok(await image.locator("desc").textContent());
    // 手 6 のままなら、まだ起きていない手(.pl-later)は、最後の手 7 だけである。
    assert.deepEqual(await attributes(image.locator(".tl-words > .pl-later"), "data-step"), ["7"]);
  }
});

scenario(
  "スクリプトがなくても、狭い画面では縦になり、紙では、見比べる図の向きがそろう",
  { ...NO_SCRIPT, ...screenOf(360) },
  async (page) => {
    await page.goto(PAGE);
    await assertForm(page.locator(FIGURE), "down");
    await page.emulateMedia({ media: "print" });
    // この図は紙に収まるが、第 I 部には収まらない図がある。
    await assertForm(page.locator(FIGURE), "down");

    // どの図も収まるページは、横のままである。
    await page.goto("ownership.html");
    await assertForm(page.locator(".tl-forms").first(), "across");

    // 紙の幅に収まらない図(.tl-long)を探す。折り畳みの中にあれば、開く。
    await page.goto("redlock.html");
    const long = page.locator(".tl-long").first();
    await long.evaluate((forms) => forms.closest("details")?.setAttribute("open", ""));
    await assertForm(long, "down");
  },
);

scenario("「はじめに」と第 I 部の図は、どの幅でも同じ向きになる", async (page) => {
  const chapters = chaptersWith('data-part="第 I 部"');
  assert.ok(chapters.includes(PAGE));
  for (const name of ["introduction.html", ...chapters]) {
    await page.goto(name);
    for (const width of [390, 1024, 1280]) {
      await page.setViewportSize({ width, height: 900 });
      const others = page.locator(`.tl-forms .tl-${width < 1280 ? "across" : "down"}:visible`);
      assert.equal(await others.count(), 0, `${name}、幅 ${width}`);
    }
  }
});

scenario(
  "縦の図をスクロールしても、レーンの名前は、上の帯のすぐ下の、同じ列に残る",
  { ...NO_SCRIPT, ...screenOf(390) },
  async (page) => {
    await page.goto(PAGE);
    const forms = page.locator(`${FIGURE} .tl-forms`);
    const { gap, drifts } = await forms.evaluate((element) => {
      const rectOf = (it) => it.getBoundingClientRect();
      scrollBy({ top: rectOf(element).top + 100, behavior: "instant" });
      const drawn = [...element.querySelectorAll(".tl-down .tl-names text")];
      const twinOf = (name) => drawn.find((text) => text.textContent === name.dataset.name);
      const names = [...element.querySelectorAll(".tl-pinned > b")];
      return {
        gap: rectOf(names[0].parentElement).top - rectOf(document.querySelector(".bar")).bottom,
        drifts: names.map((name) => Math.abs(rectOf(name).left - rectOf(twinOf(name)).left)),
      };
    });
    assert.ok(Math.abs(gap) <= 1, `帯から ${gap} px`);
    assert.ok(drifts.length === 3 && Math.max(...drifts) < 3, `ずれ ${drifts}`);

    await page.setViewportSize({ width: 1280, height: 900 });
    assert.ok(await forms.locator(".tl-pinned").isHidden());
  },
);

scenario("赤と緑は害と保護だけに使い、どちらの配色でも見分けられる", async (page) => {
  // 害も保護も初めから見えているページで測る。
  await page.goto("read-modify-write.html");
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await probe(page, "colours"), [], colorScheme);
  }
});
