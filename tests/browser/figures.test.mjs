// 時系列の図の 2 つの形。狭い欄では縦の形になり、横に送らなくても、帯も判定も見える。
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { pagesWith, session, watch } from "./lib/browser.mjs";

const book = session();
const src = new URL("../../book/", import.meta.url);
/* 時系列の図の置かれたページ。 */
const PAGES = readdirSync(src)
  .filter((name) => name.endsWith(".md"))
  .filter((name) => /\{\{#(timeline|demo) /.test(readFileSync(new URL(name, src), "utf8")))
  .map((name) => name.replace(".md", ".html"));

const scenario = (name, options, act) =>
  test(name, async (t) => {
    const page = await book.page(t, options);
    const heard = watch(page);
    await act(page);
    assert.deepEqual(heard, [], "コンソールに何か出た");
  });

/* 折り畳んだ図も、調べる対象にする。 */
const unfold = (page) =>
  page.evaluate(() =>
    document.querySelectorAll("details:has(> figure.timeline)").forEach((fold) => {
      fold.open = true;
    }),
  );

/* 見えている図ごとに、欄からはみ出した言葉と、言葉の大きさと、横に送れる幅を調べる。 */
const survey = (page) =>
  page.evaluate(() => {
    const seen = (element) => element.checkVisibility();
    return [...document.querySelectorAll(".tl-forms")].filter(seen).map((forms) => {
      const figure = forms.closest("figure");
      const shown = [...forms.querySelectorAll("svg.tl")].filter(seen);
      const [svg] = shown;
      // 表紙のデモは、再生が進むと図を送り、レーンの名前の帯をその上にかぶせる。どの手で調べても同じ結果になるよう、帯を元の位置に戻す。
      svg.querySelector(".tl-names").style.transform = "";
      const room = { left: 0, right: document.documentElement.clientWidth };
      const words = [...svg.querySelectorAll("text")];
      const outside = words.filter((word) => {
        const { left, right } = word.getBoundingClientRect();
        return left < room.left - 0.5 || right > room.right + 0.5;
      });
      const scroll = svg.closest(".tl-scroll");
      // 文字の箱は行の高さを含むので、上下を削って字面に近づける。
      const boxes = words.map((word) => {
        const { left, right, top, height } = word.getBoundingClientRect();
        return {
          words: word.textContent,
          left,
          right,
          top: top + height * 0.2,
          bottom: top + height * 0.85,
        };
      });
      const meets = (one, other) =>
        one.left < other.right &&
        other.left < one.right &&
        one.top < other.bottom &&
        other.top < one.bottom;
      return {
        id: figure.id,
        forms: shown.length,
        down: svg.classList.contains("tl-down"),
        outside: outside.map((word) => word.textContent),
        scrolls: scroll ? scroll.scrollWidth - scroll.clientWidth : 0,
        verdicts: svg.querySelectorAll(".tl-head").length,
        barriers: svg.querySelectorAll(".tl-barrier").length,
        signs: words.filter((word) => word.textContent.startsWith("⊘")).length,
        // 届かないものには、何が届かなかったかを言葉で添える。
        losses: svg.querySelectorAll(".tl-arrow.tl-lost").length,
        lost: words.filter((word) => word.matches(".tl-lost")).length,
        overlaps: boxes.flatMap((one, at) =>
          boxes
            .slice(at + 1)
            .filter((other) => meets(one, other))
            .map((other) => `${one.words} と ${other.words}`),
        ),
        bands: svg.querySelectorAll(".tl-ground .tl-band").length,
        // 折った名前の 2 行目は、数えない。
        names: svg.querySelectorAll(".tl-band-name:not(.tl-down .tl-band-name + *)").length,
        size: Math.min(
          ...words.map((word) => {
            const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
            return Number.parseFloat(getComputedStyle(word).fontSize) * scale;
          }),
        ),
      };
    });
  });

/* 紙面の形が替わる境の幅。 */
const WIDTHS = [360, 768, 1279, 1535];

// 図の形は CSS だけが選ぶので、ページは一度だけ開き、幅を変えていく。
scenario(
  `幅 ${WIDTHS.join("、")}: どの図も横に送らずに読め、帯と判定がすべて見える`,
  {},
  async (page) => {
    const counts = new Map(WIDTHS.map((width) => [width, { downs: 0, verdicts: 0, bands: 0 }]));
    for (const name of PAGES) {
      await page.goto(book.url(name));
      await unfold(page);
      for (const [width, count] of counts) {
        await page.setViewportSize({ width, height: 844 });
        const figures = await survey(page);
        assert.equal(
          new Set(figures.map(({ down }) => down)).size,
          1,
          `幅 ${width} ${name}: 図の向きがそろっていない`,
        );
        for (const figure of figures) {
          const where = `幅 ${width} ${name} ${figure.id}`;
          assert.equal(figure.forms, 1, `${where}: 形がちょうど 1 つではない`);
          assert.deepEqual(figure.outside, [], `${where}: 画面の外の言葉`);
          assert.ok(figure.scrolls <= 0, `${where}: 横に ${figure.scrolls}px 送れる`);
          assert.deepEqual(figure.overlaps, [], `${where}: 言葉が重なる`);
          assert.equal(figure.signs, figure.barriers, `${where}: 拒否の記号が足りない`);
          assert.equal(figure.lost, figure.losses, `${where}: 届かないものの言葉が足りない`);
          assert.equal(figure.names, figure.bands, `${where}: 帯の名前が足りない`);
          assert.ok(figure.size >= 11, `${where}: 文字が ${figure.size}px`);
          count.downs += figure.down;
          count.verdicts += figure.verdicts;
          count.bands += figure.bands;
        }
        assert.ok(
          await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
          `幅 ${width} ${name}`,
        );
      }
    }
    for (const [width, { downs, verdicts, bands }] of counts) {
      assert.ok(
        (width > 640 || downs > 0) && verdicts > 0 && bands > 0,
        `幅 ${width}: ${downs} ${verdicts} ${bands}`,
      );
    }
  },
);

scenario(
  "広い画面では横の形で、欄より広い図は左右の余白を使い、それでも収まらない図のあるページだけが縦になる",
  {},
  async (page) => {
    let [wide, downs] = [0, 0];
    // 画面の幅と、図に使える幅。余白を使うのは幅 1280 からで、文字は 12 px から 11 px まで縮められる。
    const screens = [
      [1024, 680],
      [1280, 1280 - 304],
    ];
    for (const [width, room, name] of PAGES.flatMap((name) =>
      screens.map((screen) => [...screen, name]),
    )) {
      await page.setViewportSize({ width, height: 900 });
      if (!page.url().startsWith(book.url(name))) await page.goto(book.url(name));
      await unfold(page);
      const boxes = await page.evaluate(() =>
        [...document.querySelectorAll(".tl-forms")]
          .filter((one) => one.checkVisibility())
          .map((forms) => {
            const shown = [...forms.querySelectorAll("svg.tl")].find((svg) =>
              svg.checkVisibility(),
            );
            const { left, right } = shown.getBoundingClientRect();
            const across = Number.parseFloat(forms.style.getPropertyValue("--w"));
            const { id } = forms.closest("figure");
            const column = forms.closest("figure").getBoundingClientRect().width;
            return { id, left, right, across, column, down: shown.classList.contains("tl-down") };
          }),
      );
      const widest = Math.max(...boxes.map(({ across }) => across));
      for (const { id, left, right, across, column, down } of boxes) {
        assert.equal(
          down,
          (widest * 11) / 12 > room,
          `${id}: ページでいちばん広い図の幅 ${widest}`,
        );
        assert.ok(left >= 256 && right <= width, `${id}: 余白の外に出る ${left} ${right}`);
        downs += down;
        if (!down && across > column) wide += 1;
      }
      assert.ok(
        await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
        name,
      );
    }
    assert.ok(wide > 0 && downs > 0, `余白を使う図 ${wide}、縦の図 ${downs}`);
  },
);

scenario(
  "欄の幅を変えると形が替わり、手は保たれる",
  { viewport: { width: 1280, height: 900 }, reducedMotion: "reduce" },
  async (page) => {
    await page.goto(book.url("fencing.html#fig-fencing-delayed_packet:6"));
    const figure = page.locator("#fig-fencing-delayed_packet");
    for (const [width, shown, hidden] of [
      [1280, ".tl-across", ".tl-down"],
      [390, ".tl-down", ".tl-across"],
      [1280, ".tl-across", ".tl-down"],
    ]) {
      await page.setViewportSize({ width, height: 900 });
      assert.ok(await figure.locator(shown).isVisible());
      assert.ok(!(await figure.locator(hidden).isVisible()));
      const later = await figure
        .locator(`${shown} .tl-words > .pl-later`)
        .evaluateAll((parts) => parts.map((part) => part.dataset.step));
      assert.deepEqual(later, ["7"]);
    }
  },
);

scenario(
  "スクリプトがなくても、狭い欄では縦の形になる",
  { viewport: { width: 360, height: 844 }, javaScriptEnabled: false },
  async (page) => {
    await page.goto(book.url("fencing.html"));
    assert.ok(await page.locator("#fig-fencing-delayed_packet .tl-down").isVisible());
    assert.ok(!(await page.locator("#fig-fencing-delayed_packet .tl-across").isVisible()));
  },
);

scenario(
  "紙には、画面の幅によらず横の形が出て、紙に収まらない図だけが縦になる",
  { viewport: { width: 390, height: 844 } },
  async (page) => {
    await page.goto(book.url("fencing.html"));
    await page.emulateMedia({ media: "print" });
    assert.ok(await page.locator("#fig-fencing-delayed_packet .tl-across").isVisible());
    assert.ok(!(await page.locator("#fig-fencing-delayed_packet .tl-down").isVisible()));
    await page.goto(book.url((await pagesWith("tl-forms tl-long"))[0]));
    await unfold(page);
    assert.ok(await page.locator(".tl-long .tl-down").first().isVisible());
    assert.ok(!(await page.locator(".tl-long .tl-across").first().isVisible()));
  },
);

scenario(
  "見えている形に、題と説明がある",
  { viewport: { width: 390, height: 844 } },
  async (page) => {
    await page.goto(book.url("fencing.html"));
    const image = page.locator("#fig-fencing-delayed_packet").getByRole("img", { name: /\S/ });
    assert.equal(await image.count(), 1);
    assert.ok(await image.locator("desc").textContent());
  },
);

test("予想の答えを決める図は、その予想より前に置かれていない", () => {
  let asked = 0;
  for (const name of PAGES) {
    const text = readFileSync(new URL(name.replace(".html", ".md"), src), "utf8");
    const full = (story) => (story.includes("::") ? story : `${name.split(/[_.]/)[0]}::${story}`);
    for (const claim of text.matchAll(/^もし: (\S+)/gm)) {
      const before = [...text.slice(0, claim.index).matchAll(/\{\{#timeline (\S+)/g)].map(
        ([, story]) => full(story),
      );
      assert.ok(
        !before.includes(full(claim[1])),
        `${name}: ${claim[1]} の害の印と結末が、予想より先に見える。図を予想のあとに移す`,
      );
      asked += 1;
    }
  }
  assert.ok(asked > 0);
});

for (const colorScheme of ["light", "dark"]) {
  scenario(
    `${colorScheme}: 赤と緑は害と保護だけで、その言葉と停止の縞は下の色から見分けられる`,
    { colorScheme },
    async (page) => {
      // デモは害を伏せて始まるので、害も保護も初めから見えているページで測る。
      await page.goto(book.url("read-modify-write.html"));
      const { strays, words, stripes } = await page.evaluate(() => {
        const style = (selector) => getComputedStyle(document.querySelector(selector));
        const resolved = (name) => {
          document.body.style.outlineColor = `var(${name})`;
          return style("body").outlineColor;
        };
        const luminance = (colour) =>
          colour
            .match(/[\d.]+/g)
            .slice(0, 3)
            .map((part) => part / 255)
            .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
            .reduce((sum, part, at) => sum + part * [0.2126, 0.7152, 0.0722][at], 0.05);
        const contrast = (...pair) =>
          Math.max(...pair.map(luminance)) / Math.min(...pair.map(luminance));
        const results = ["--harm", "--safe"].map(resolved);
        const lanes = [..."abcde"].map((tone) => resolved(`--tl-${tone}`));
        const others = [
          ...document.querySelectorAll("svg.tl *:not(.tl-harm, .tl-safe, .tl-effect *)"),
        ];
        const colours = others.flatMap((part) => [
          getComputedStyle(part).fill,
          getComputedStyle(part).stroke,
        ]);
        return {
          strays: [...colours, ...lanes].filter((colour) => results.includes(colour)),
          words: [
            contrast(style("text.tl-harm").fill, style("circle.tl-badge").fill),
            ...[".tl-harm", ".tl-safe"].flatMap((impact) => [
              contrast(
                style(`${impact} .tl-badge-word`).fill,
                style(`${impact} rect.tl-badge`).fill,
              ),
              contrast(
                style(`.outcome${impact}`).color,
                style(`.outcome${impact}`).backgroundColor,
              ),
            ]),
          ],
          stripes: lanes.map((lane) => contrast(lane, style(".tl-paused").stroke)),
        };
      });
      assert.deepEqual(strays, []);
      assert.ok(
        Math.min(...words) >= 4.5 && Math.min(...stripes) >= 3,
        `言葉 ${words}、縞 ${stripes}`,
      );
    },
  );
}
