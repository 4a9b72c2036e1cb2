// つまみで動かす図。境目の位置は Rust のテストが調べるので、ここでは操作が図と文に届くことを確かめる。
import assert from "node:assert/strict";
import { test } from "node:test";
import { axe, scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);
const WASM = /engine-wasm/;

/* ページと、動かすつまみと、初めの値から右へ動かしていったときの (押す回数, 値, 結末の言葉)。 */
const SLIDERS = [
  [
    "double-acquisition.html",
    "リース期間",
    [
      [10, "30 秒", "消失"],
      [1, "31 秒", "無事"],
    ],
  ],
  [
    "clocks.html",
    "マージン",
    [
      [2, "3.5 秒", "重なる"],
      [1, "4 秒", "重ならない"],
    ],
  ],
];

async function open(page, name, knob) {
  await page.goto(book.url(name));
  const figure = page.locator("figure.slider");
  await figure.scrollIntoViewIfNeeded();
  return [figure, figure.getByRole("slider", { name: knob })];
}
const told = (figure, word) =>
  figure
    .getByRole("status")
    .filter({ hasText: `${word}:` })
    .waitFor();
const picture = (figure) => figure.locator(".sheet").innerHTML();
/* 図とつまみの、ページの中での位置と大きさ。 */
const boxes = (figure) =>
  figure.locator("svg, input").evaluateAll((all) =>
    all.map((one) => {
      const { left, top, width, height } = one.getBoundingClientRect();
      return [left, top + scrollY, width, height].map(Math.round);
    }),
  );

/* ページの中で動かす。つまみの両端と中ほどの組ごとに、切れる言葉、重なる言葉、小さすぎる言葉を挙げる。 */
async function illegible(figure) {
  const stops = ({ min, max, step }) => [
    +min,
    +min + +step,
    +min + Math.round((max - min) / step / 2) * step,
    +max,
  ];
  const [firsts, seconds] = [...figure.querySelectorAll("input")].map(stops);
  const meets = (a, b) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const [sheet, found] = [figure.querySelector(".sheet"), []];
  for (const values of firsts.flatMap((first) => seconds.map((second) => `${first} ${second}`))) {
    sheet.innerHTML = (await window.engine.ask(`slide ${figure.dataset.slider} ${values}`)).svg;
    const frame = sheet.firstChild.getBoundingClientRect();
    const words = [...sheet.querySelectorAll("text")].map((text) => {
      const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
      const { left, right, top, bottom } = text.getBoundingClientRect();
      return {
        text: text.textContent,
        size,
        left,
        right,
        top: (top + bottom - size) / 2,
        bottom: (top + bottom + size) / 2,
      };
    });
    const isWrong = (one, at) =>
      one.size < 11.99 ||
      one.left < frame.left ||
      one.right > frame.right ||
      words.slice(at + 1).some((other) => meets(one, other));
    found.push(...words.filter(isWrong).map(({ text }) => `${values}: ${text}`));
  }
  return found;
}

for (const [name, knob, stops] of SLIDERS) {
  scenario(
    `${name}: 幅 360 で、キーで境目を越えると結末が変わり、図もつまみも動かない`,
    { viewport: { width: 360, height: 740 }, colorScheme: "dark" },
    async (page) => {
      const [figure, input] = await open(page, name, knob);
      const still = await boxes(figure);
      for (const [presses, value, word] of stops) {
        const before = await picture(figure);
        for (let count = 0; count < presses; count += 1) await input.press("ArrowRight");
        await page.waitForFunction(
          (old) => document.querySelector(".slider .sheet").innerHTML !== old,
          before,
        );
        await told(figure, word);
        assert.equal(await input.getAttribute("aria-valuetext"), value);
        assert.equal(await input.locator("..").innerText(), `${knob} ${value}`);
        assert.deepEqual(await boxes(figure), still, value);
        assert.deepEqual(await axe(page, "figure.slider"), [], value);
      }
      assert.deepEqual(await figure.evaluate(illegible), []);
    },
  );
}

scenario(
  "触れるまで WebAssembly を読まず、ドラッグすると、放す前に結末と言葉が変わる",
  {},
  async (page) => {
    const loaded = [];
    page.on("request", (request) => {
      if (WASM.test(request.url())) loaded.push(request.url());
    });
    const [figure, input] = await open(page, "double-acquisition.html", "停止の長さ");
    await page.networkIdle();
    assert.deepEqual(loaded, []);
    const { x, y, width, height } = await input.boundingBox();
    const isExpired = async () =>
      (await figure.locator("details").textContent()).includes("失効した");
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    for (const [to, word, sign, expires] of [
      [0.1, "無事", "tl-safe", false],
      [0.9, "消失", "tl-harm", true],
    ]) {
      await page.mouse.move(x + width * to, y + height / 2, { steps: 5 });
      await told(figure, word);
      assert.equal(await figure.locator(".outcome").getAttribute("class"), `outcome ${sign}`);
      assert.equal(await isExpired(), expires);
    }
    await page.mouse.up();
    assert.equal(loaded.length, 1);
    assert.deepEqual(await axe(page, "figure.slider"), []);
  },
);

test("読み込めなければ、文で伝えて図と値を元のままにし、つながれば動く", async (t) => {
  const page = await book.page(t);
  let isDown = true;
  await page.route(WASM, (route) => (isDown ? route.abort() : route.continue()));
  const [figure, input] = await open(page, "clocks.html", "マージン");
  const [drawn, value] = [await picture(figure), await input.inputValue()];
  await input.press("End");
  await figure.getByRole("status").filter({ hasText: "読み込めなかった" }).waitFor();
  await page.waitForFunction(
    ([input, value]) => input.value === value,
    [await input.elementHandle(), value],
  );
  assert.equal(await picture(figure), drawn);
  assert.deepEqual(await axe(page, "figure.slider"), []);
  isDown = false;
  await input.press("End");
  await told(figure, "重ならない");
  assert.equal(await figure.getByText("読み込めなかった").count(), 0);
});

test("スクリプトがないときと紙では、つまみのない図になり、値は残る", async (t) => {
  for (const [javaScriptEnabled, media] of [
    [false, "screen"],
    [true, "print"],
  ]) {
    const page = await book.page(t, { javaScriptEnabled });
    await page.emulateMedia({ media });
    await page.goto(book.url("clocks.html"));
    const figure = page.locator("figure.slider");
    assert.ok(await figure.locator("svg").isVisible(), media);
    assert.equal(await figure.locator("input:visible").count(), 0, media);
    assert.match(await figure.innerText(), /重なる.*ドリフト \d.*マージン [\d.]+ 秒.*モデル/s);
  }
});
