// つまみで動かす図。境目の位置は Rust のテストが調べるので、
// ここでは操作が図と文に届くことを確かめる。
import assert from "node:assert/strict";
import { assertAccessible, countRequests, probe, settle } from "./lib/page.mjs";
import { FRESH, NO_SCRIPT, scenario, screenOf } from "./lib/scenario.mjs";

const FIGURE = "figure.slider";

/**
 * ページと、そこで動かすつまみ。`stops` は、結末の変わる境目の、すぐ手前とすぐ先である。
 * 前の位置から → を `presses` 回押すと、値は `value` に、結末の言葉は `word` になる。
 */
const SLIDERS = [
  {
    name: "double-acquisition.html",
    knob: "リース期間",
    stops: [
      { presses: 20, value: "30 秒", word: "消失" },
      { presses: 1, value: "31 秒", word: "無事" },
    ],
  },
  {
    name: "clocks.html",
    knob: "マージン",
    stops: [
      { presses: 2, value: "3.5 秒", word: "重なる" },
      { presses: 1, value: "4 秒", word: "重ならない" },
    ],
  },
];

/** ページ `name` を開いて図までスクロールし、図と、名前が `knob` のつまみを返す。 */
async function openSlider(page, name, knob) {
  await page.goto(name);
  const figure = page.locator(FIGURE);
  await figure.scrollIntoViewIfNeeded();
  return { figure, input: figure.getByRole("slider", { name: knob }) };
}

const waitForStatus = (figure, hasText) => figure.getByRole("status").filter({ hasText }).waitFor();
const pictureOf = (figure) => figure.locator(".sheet").innerHTML();

/** 図とつまみの、ページの中での位置と大きさ。 */
function layoutOf(figure) {
  return figure.locator("svg, input").evaluateAll((parts) =>
    parts.map((part) => {
      const { left, top, width, height } = part.getBoundingClientRect();
      return [left, top + scrollY, width, height].map(Math.round);
    }),
  );
}

for (const { name, knob, stops } of SLIDERS) {
  scenario(
    `${name}: キーで境目を越えると結末が変わり、図もつまみも動かない`,
    { ...screenOf(360, 740), colorScheme: "dark" },
    async (page) => {
      const { figure, input } = await openSlider(page, name, knob);
      const layout = await layoutOf(figure);
      for (const { presses, value, word } of stops) {
        const before = await pictureOf(figure);
        for (let count = 0; count < presses; count += 1) await input.press("ArrowRight");
        // 結末の言葉は押す前と同じことがあるので、まず図が替わるのを待つ。
        // WebAssembly が届けば、押すとその場で描かれる。替わった図は、最後の値のものである。
        await page.waitForFunction(
          (before) => document.querySelector(".slider .sheet").innerHTML !== before,
          before,
        );
        await waitForStatus(figure, `${word}:`);

        // 値は、読み上げにも、つまみのラベルにも出る。
        assert.equal(await input.getAttribute("aria-valuetext"), value);
        assert.equal(await input.locator("..").innerText(), `${knob} ${value}`);
        assert.deepEqual(await layoutOf(figure), layout, value);
        await assertAccessible(page, FIGURE);
      }
      assert.deepEqual(await probe(page, "slider"), []);
    },
  );
}

scenario(
  "触れるまで WebAssembly を読まず、ドラッグすると、放す前に結末と言葉が変わる",
  async (page) => {
    const loads = countRequests(page, "engine-wasm");
    // つまみのスクリプトが届いても、WebAssembly はまだ読まない。
    const script = page.waitForEvent("requestfinished", (request) =>
      request.url().includes("slider"),
    );
    const { figure, input } = await openSlider(page, "double-acquisition.html", "停止の長さ");
    await script;
    await settle(page);
    assert.equal(loads.count, 0);

    // つまみを中央でつかみ、放さずに左右へ動かす。`share` は、左端からの割合である。
    const { x, y, width, height } = await input.boundingBox();
    const dragTo = (share) => page.mouse.move(x + width * share, y + height / 2, { steps: 5 });
    await dragTo(0.5);
    await page.mouse.down();
    for (const [share, word, impact] of [
      [0.1, "無事", "safe"],
      [0.9, "消失", "harm"],
    ]) {
      await dragTo(share);
      await waitForStatus(figure, `${word}:`);
      assert.equal(await figure.locator(".outcome").getAttribute("class"), `outcome tl-${impact}`);
      // 図を言葉で読む欄も、一緒に替わる。
      const words = await figure.locator(".in-words").textContent();
      assert.equal(words.includes("失効した"), impact === "harm");
    }
    await page.mouse.up();
    assert.equal(loads.count, 1);
    await assertAccessible(page, FIGURE);
  },
);

scenario(
  "読み込めなければ、文で伝えて図と値を元のままにし、つながれば動く",
  { ...FRESH, tolerate: /engine-wasm/ },
  async (page) => {
    let isDown = true;
    await page.route(/engine-wasm/, (route) => (isDown ? route.abort() : route.continue()));
    const { figure, input } = await openSlider(page, "clocks.html", "マージン");
    const picture = await pictureOf(figure);

    // つながらない間は、動かしたつまみが元の値に戻る。
    await input.press("End");
    await waitForStatus(figure, "読み込めなかった");
    // この文は、フォーカスを置いたときの失敗でも出る。End の分の失敗は、値が戻るのを見て待つ。
    await page.waitForFunction(
      (input) => input.value === input.defaultValue,
      await input.elementHandle(),
    );
    assert.equal(await pictureOf(figure), picture);
    await assertAccessible(page, FIGURE);

    // つながれば、ページを読み直さなくても動く。
    isDown = false;
    await input.press("End");
    await waitForStatus(figure, "重ならない:");
    assert.equal(await figure.getByText("読み込めなかった").count(), 0);
  },
);

for (const [where, options, media] of [
  ["スクリプトがないとき", NO_SCRIPT, "screen"],
  ["紙で", {}, "print"],
]) {
  scenario(`${where}は、つまみのない図になり、値は残る`, options, async (page) => {
    await page.emulateMedia({ media });
    await page.goto("clocks.html");
    const figure = page.locator(FIGURE);
    assert.ok(await figure.locator("svg").isVisible());
    assert.equal(await figure.locator("input:visible").count(), 0);
    // 結末、2 つのつまみの値、図の出どころが、この順に読める。
    assert.match(await figure.innerText(), /重なる.*ドリフト \d.*マージン [\d.]+ 秒.*モデル/s);
  });
}
