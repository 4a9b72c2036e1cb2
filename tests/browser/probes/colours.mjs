// 時系列の図の色。赤と緑は害と保護だけに使い、その言葉と停止の縞は、下の色から見分けられる。
import { all, contrast } from "./dom.mjs";

const styleOf = (selector) => getComputedStyle(document.querySelector(selector));

/** CSS の変数 `name` の、今の配色での色。 */
function colourOf(name) {
  // 変数の値は書かれたままの文字列なので、色のプロパティに通して、ほかの色と同じ表記にする。
  document.body.style.outlineColor = `var(${name})`;
  return styleOf("body").outlineColor;
}

/** 赤と緑は、レーンの色 `lanes` にも、害や保護でない部分にも使わない。 */
function* inspectReserved(lanes) {
  const reserved = ["--harm", "--safe"].map(colourOf);
  const neutral = all("svg.tl *:not(.tl-harm, .tl-safe, .tl-effect *)").map((part) =>
    getComputedStyle(part),
  );
  const used = [...lanes, ...neutral.flatMap(({ fill, stroke }) => [fill, stroke])];
  if (used.some((colour) => reserved.includes(colour))) {
    yield "害でも保護でもないものが、赤か緑である";
  }
}

/** WCAG 2.2 の AA は、文字に 4.5 の、図形に 3 のコントラスト比を求める。 */
function* inspectContrast(lanes) {
  // 印の言葉のセレクターから、その下の図形のセレクターを引く。
  const badges = { "text.tl-harm": "circle.tl-badge" };
  for (const impact of [".tl-harm", ".tl-safe"]) {
    badges[`${impact} .tl-badge-word`] = `${impact} rect.tl-badge`;
    const { color, backgroundColor } = styleOf(`.outcome${impact}`);
    if (contrast(color, backgroundColor) < 4.5) yield `${impact} の結末が読みにくい`;
  }
  for (const [word, ground] of Object.entries(badges)) {
    if (contrast(styleOf(word).fill, styleOf(ground).fill) < 4.5) yield `${word} が読みにくい`;
  }
  for (const lane of lanes) {
    if (contrast(lane, styleOf(".tl-paused").stroke) < 3) yield `${lane} の上の縞が見えにくい`;
  }
}

export default function findColourProblems() {
  const lanes = [..."abcde"].map((lane) => colourOf(`--tl-${lane}`));
  return [...inspectReserved(lanes), ...inspectContrast(lanes)];
}
