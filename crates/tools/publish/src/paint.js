// ページの図を、スタイルシートなしで描ける SVG にする。figure.rs が、Chromium で動かす。
//
// 電子書籍のリーダーには、CSS の変数や color-mix() を読めないものがある。ブラウザの求めた値を
// 属性に書けば、色の定義をテーマの 1 か所に置いたまま、どのリーダーでも同じ図になる。

/** 図形に効くプロパティと、文字に効くプロパティ。どれも子に継承される。 */
const SHAPE = [
  "fill",
  "fill-opacity",
  "stroke",
  "stroke-width",
  "stroke-opacity",
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
];
const TEXT = ["font-size", "font-weight", "text-anchor"];

function shape(tag, attributes = {}) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  return made;
}

/** CSS の値を、SVG 1.1 の書き方にする。color-mix() の結果は、color(srgb 赤 緑 青) の形をしている。 */
function plain(value) {
  if (!value.startsWith("color(")) return value.replaceAll("px", "");
  const channels = value.split(" ").slice(1);
  return `rgb(${channels.map((share) => Math.round(255 * parseFloat(share)))})`;
}

/** `element` に効く値。書体はリーダーに任せ、文字の縁取りは `backdrop` で代える。 */
function paintOf(element) {
  const style = getComputedStyle(element);
  // EPUB では、図形に文字の属性を書けない。
  const holdsText = element.matches("svg, g, text, tspan");
  const names = holdsText ? [...SHAPE, ...TEXT] : SHAPE;
  const paint = Object.fromEntries(names.map((name) => [name, plain(style[name])]));
  if (holdsText && style.fontFamily.endsWith("monospace")) paint["font-family"] = "monospace";
  if (element.closest("text")) paint.stroke = "none";
  return paint;
}

/**
 * 文字の 1 行の後ろを通る線を隠す、白い下地。縁取りは、paint-order を知らないリーダーでは
 * 文字を塗りつぶし、PDF では 1 文字ずつの図形になって重い。
 */
function backdrop(line) {
  const style = getComputedStyle(line);
  const size = parseFloat(style.fontSize);
  // 書体はリーダーが決めるので、半角を 0.5 em、全角を 1 em と見積もり、左右に 1 px ずつ足す。
  const ems = [...line.textContent].reduce((sum, letter) => sum + (letter > "~" ? 1 : 0.5), 0);
  const width = ems * size + 2;
  const overhang = { start: 1, middle: width / 2, end: width - 1 }[style.textAnchor];
  const x = (line.getAttribute("x") - overhang).toFixed(1);
  // 文字の y はベースラインで、全角の文字の上端は、その 0.88 em 上にある。
  const y = (line.getAttribute("y") - size * 0.88).toFixed(1);
  const white = { fill: "#fff", "fill-opacity": 0.8, stroke: "none" };
  return shape("rect", { x, y, width, height: size, rx: 2, ...white });
}

/** `node` を描いて、`parent` に足す。属性には、親の値 `inherited` と違うものだけを書く。 */
function draw(node, parent, inherited) {
  if (node.nodeType !== Node.ELEMENT_NODE) return parent.append(node.cloneNode());
  // 手を送るときのカーソルは、ページでしか使わない。
  if (node.matches(".pl-cursor")) return;

  const { stroke, rx } = getComputedStyle(node);
  if (node.matches("text") && stroke !== "none") {
    const lines = [node, ...node.children].filter((line) => line.hasAttribute("x"));
    parent.append(...lines.map(backdrop));
  }
  const copy = parent.appendChild(node.cloneNode());
  copy.removeAttribute("class");
  copy.removeAttribute("data-step");
  if (node.matches("rect") && rx !== "auto") copy.setAttribute("rx", plain(rx));
  const paint = paintOf(node);
  for (const [name, value] of Object.entries(paint)) {
    if (value !== inherited[name]) copy.setAttribute(name, value);
  }
  for (const child of node.childNodes) draw(child, copy, paint);
}

/** 描き終えた `svg` の中身を、XML の文字として持つ要素。 */
function painted(svg) {
  // 題と説明は、<svg> の先頭になければならない。
  const words = svg.querySelectorAll(":scope > :is(title, desc)");
  // 暗い配色のリーダーでも読めるように、白い背景を敷く。
  const [width, height] = ["width", "height"].map((name) => svg.getAttribute(name));
  const ground = shape("rect", { width, height, fill: "#fff" });
  const paint = paintOf(svg);
  const group = shape("g", paint);
  for (const child of svg.querySelectorAll(":scope > :not(title, desc)")) draw(child, group, paint);

  const result = document.createElement("output");
  const parts = [...words, ground, group];
  result.textContent = parts.map((part) => new XMLSerializer().serializeToString(part)).join("");
  const sizes = [...svg.querySelectorAll("text, tspan")].map((text) => paintOf(text)["font-size"]);
  result.dataset.smallest = Math.min(...sizes);
  return result;
}

document.body.replaceChildren(...[...document.querySelectorAll("svg")].map(painted));
