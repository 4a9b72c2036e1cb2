// 概念図。座標を人が決めるので、文字の大きさ、はみ出し、重なり、コントラストを、描かれたとおりに測る。
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { session, usual } from "./lib/browser.mjs";

const book = session();
const src = new URL("../../book/", import.meta.url);
/* 概念図のあるページと、その数。 */
const PAGES = readdirSync(src)
  .filter((name) => name.endsWith(".md"))
  .map((name) => [
    name.replace(".md", ".html"),
    readFileSync(new URL(name, src), "utf8").match(/^\{\{#diagram /gm)?.length,
  ])
  .filter(([, count]) => count);

/* ページの中で動かす。図ごとの、誤りの一覧を返す。 */
const survey = () => {
  const SMALLEST = 12;
  /* 本文の文字の大きさ。 */
  const LARGEST = 17;
  /* WCAG 2.2 の AA。 */
  const CONTRAST = 4.5;

  const { color, backgroundColor } = getComputedStyle(document.body);
  const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const luminance = (colour) => {
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
    const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data]
      .map((byte) => byte / 255)
      .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const contrast = (...colours) => {
    const [one, other] = colours.map((colour) => luminance(colour) + 0.05);
    return Math.max(one / other, other / one);
  };
  const meets = (a, b) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const inside = (a, b) =>
    a.left >= b.left - 0.5 &&
    a.right <= b.right + 0.5 &&
    a.top >= b.top - 0.5 &&
    a.bottom <= b.bottom + 0.5;

  /* 文字の矩形は行の高さを含むので、字の高さまで詰める。 */
  const letters = (text) => {
    const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
    const { left, right, top, bottom } = text.getBoundingClientRect();
    return {
      text,
      size,
      left,
      right,
      top: (top + bottom - size) / 2,
      bottom: (top + bottom + size) / 2,
    };
  };
  function* points({ left, right, top, bottom }) {
    for (let x = left + 0.5; x < right; x += 1)
      for (let y = top + 0.5; y < bottom; y += 1) yield new DOMPoint(x, y);
  }

  /* 文字の下に見えている色と、文字を横切るか隠す図形があるか。 */
  const behind = (box, shapes) => {
    const colours = new Map([...points(box)].map((point) => [point, backgroundColor]));
    const crossed = new Set();
    const around = {
      left: box.left - 8,
      right: box.right + 8,
      top: box.top - 8,
      bottom: box.bottom + 8,
    };
    for (const shape of shapes.filter((one) => meets(one.getBoundingClientRect(), around))) {
      const { fill, stroke } = getComputedStyle(shape);
      const toShape = shape.getScreenCTM().inverse();
      const isAbove = box.text.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING;
      for (const point of colours.keys()) {
        const at = point.matrixTransform(toShape);
        if (fill !== "none" && shape.isPointInFill(at)) {
          colours.set(point, fill);
          if (isAbove) crossed.add(point);
          else crossed.delete(point);
        }
        if (stroke !== "none" && shape.isPointInStroke(at)) crossed.add(point);
      }
    }
    return { colours: new Set(colours.values()), isCrossed: crossed.size > 0 };
  };

  return [...document.querySelectorAll("main svg.dg")].map((svg) => {
    const frame = svg.getBoundingClientRect();
    const shapes = [...svg.querySelectorAll("*")].filter(
      (one) => one instanceof SVGGeometryElement,
    );
    const boxes = [...svg.querySelectorAll("text")].map(letters);
    const found = shapes
      .filter((one) => !inside(one.getBoundingClientRect(), frame))
      .map((one) => `${one.outerHTML} が切れる`);
    if (frame.left < 0 || frame.right > document.documentElement.clientWidth)
      found.push("画面から出る");
    for (const [index, box] of boxes.entries()) {
      const say = (problem) => found.push(`「${box.text.textContent}」${problem}`);
      if (box.size < SMALLEST - 0.01 || box.size > LARGEST)
        say(`の文字が ${box.size.toFixed(1)} px`);
      if (!inside(box, frame)) say("が切れる");
      for (const other of boxes.slice(index + 1))
        if (meets(box, other)) say(`が「${other.text.textContent}」と重なる`);
      const { colours, isCrossed } = behind(box, shapes);
      if (isCrossed) say("に図形が重なる");
      const { fill } = getComputedStyle(box.text);
      const least = Math.min(...[...colours].map((colour) => contrast(colour, fill)));
      if (least < CONTRAST) say(`のコントラストが ${least.toFixed(1)}`);
      const isChosen = [color, backgroundColor].some((chosen) => contrast(chosen, fill) === 1);
      if (matchMedia("(forced-colors: active)").matches && !isChosen)
        say("が、読者の選んだ色でない");
    }
    return found.map((problem) => `${svg.closest("figure").id}: ${problem}`);
  });
};

/* 画面の幅と配色。 */
const LOOKS = [
  ["狭く明るい画面", 360, { colorScheme: "light" }],
  ["広く暗い画面", 1280, { colorScheme: "dark" }],
  ["強制カラー", 360, { colorScheme: "dark", forcedColors: "active" }],
  ["紙", 658, { colorScheme: "dark", media: "print" }],
];

test("概念図は、どの画面でも紙でも、切れず、重ならず、読める", async (t) => {
  assert.ok(PAGES.length > 0, "概念図がない");
  const page = await book.page(t);
  const found = [];
  const sampled = usual(PAGES).map(([name]) => name);
  for (const [name, count] of PAGES) {
    await page.goto(book.url(name));
    // 文字がいちばん小さくなる狭い画面は、どのページでも見る。ほかは、ふだんは一部のページで見る。
    for (const [look, width, media] of sampled.includes(name) ? LOOKS : LOOKS.slice(0, 1)) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ forcedColors: "none", media: "screen", ...media });
      const figures = await page.evaluate(survey);
      assert.equal(figures.length, count, name);
      found.push(...figures.flat().map((problem) => `${look} ${problem}`));
    }
  }
  assert.deepEqual(found, []);
});
