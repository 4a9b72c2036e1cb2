// パズルは、固定した最短の手順でクリアできる。
// どのパズルの答えも engine.test.mjs が毎回調べるので、ふだんは見本だけを打つ。
import assert from "node:assert/strict";
import { levels } from "./lib/levels.mjs";
import { attack, defend, keyboard, mouse, openLevel, waitForText } from "./lib/playing.mjs";
import { sample, scenario, screenOf } from "./lib/scenario.mjs";

const SMALL_PHONE = { ...screenOf(390, 664), hasTouch: true };

/** 手のボタンが多く、スマートフォンの画面に収まりにくいパズル。壊せる(par がある)ものに限る。 */
const isCrowded = ({ id, role, designs }) =>
  role === "attack" && designs[0].par && /^(zombie|check|last|raft|redlock)/.test(id);

/** クリアの判定、学んだこと、クリアの印が出ること。 */
async function assertCleared(box, level) {
  await waitForText(box, "verdict", "クリア");
  await waitForText(box, "lesson", level.lesson);
  await waitForText(box, "mark", "クリア");
}

/**
 * ページの中で動かす。目標から手のボタンまでが画面に収まっているかと、
 * 「1 手戻す」などの行の位置を返す。
 */
function measureBoard(box) {
  const rectOf = (element) => element.getBoundingClientRect();
  const isAimShown =
    rectOf(box.querySelector(".level-aim")).top >= document.querySelector(".bar").offsetHeight - 1;
  const areMovesShown = [...box.querySelectorAll(".level-move")].every(
    (move) => rectOf(move).bottom <= innerHeight,
  );
  return {
    fits: isAimShown && areMovesShown && document.documentElement.scrollWidth <= innerWidth,
    toolsTop: rectOf(box.querySelector(".level-tools")).top,
  };
}

const crowded = levels.filter(isCrowded);
const idOf = (level) => level.id;

for (const level of sample(crowded, ["check-then-write", "redlock-restart"], idOf)) {
  scenario(
    `${level.id} は、スマートフォンの 1 画面でクリアでき、ボタンが指の下から動かない`,
    SMALL_PHONE,
    async (page) => {
      const box = await openLevel(page, level);
      // 設定のあるパズルは、設定を見せて始まる。
      if (level.designs.length > 1) {
        await box.locator(".level-board").evaluate((board) => board.scrollIntoView());
      }
      const first = await box.evaluate(measureBoard);
      // 押すたびに、その直前の配置を調べる。2 px までのずれは許す。
      await attack(box, level, async (target) => {
        const { fits, toolsTop } = await box.evaluate(measureBoard);
        assert.ok(fits, `${target} を押す前に、画面に収まっていない`);
        assert.ok(Math.abs(toolsTop - first.toolsTop) <= 2, `${target} を押す前に、ボタンが動いた`);
        await mouse(target);
      });
      await assertCleared(box, level);
    },
  );
}

const clearable = levels.filter(({ role }) => role === "attack" || role === "defend");

for (const level of sample(clearable, ["check-then-write", "raft-stale-log", "margin"], idOf)) {
  scenario(`${level.id} を、キーボードでクリアできる`, async (page) => {
    const box = await openLevel(page, level);
    if (level.role === "defend") await defend(box, level);
    else await attack(box, level, keyboard);
    await assertCleared(box, level);
  });
}
