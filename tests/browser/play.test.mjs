// プレイグラウンドの画面。ヒント、アドレス、クリアの記録と、遊べないときの答え。
import assert from "node:assert/strict";
import { levels } from "./lib/levels.mjs";
import {
  addressOf,
  attack,
  keyboard,
  move,
  openLevel,
  play,
  waitForStep,
  waitForText,
} from "./lib/playing.mjs";
import {
  assertAccessible,
  assertOnScreen,
  attributes,
  button,
  countRequests,
  denyStorage,
  historyLength,
  settle,
} from "./lib/page.mjs";
import { FRESH, NO_SCRIPT, sample, scenario, screenOf } from "./lib/scenario.mjs";
import { fileUrl } from "./lib/site.mjs";

const SCREENS = {
  狭い画面: { ...screenOf(390, 664), hasTouch: true, colorScheme: "dark" },
  広い画面: screenOf(1280),
};

const levelNamed = (name) => levels.find(({ id }) => id === name);
/** ほとんどのテストで使う、攻めるパズル。 */
const zombie = levelNamed("zombie");
const ZOMBIE_BOX = '.level[data-level="zombie"]';
/** zombie の最短の手順。 */
const PAR = zombie.designs[0].keys;

/** 最短の手順を、`count` 手まで打った局面のアドレス。-1 なら、最後の 1 手だけを残す。 */
const addressAfter = (count) => `zombie/${PAR.slice(0, count).join(".")}`;

/** パズルの部分 `parts` が、上端から下端まで画面の中にあり、何にも覆われていないこと。 */
async function assertInSight(box, ...parts) {
  for (const part of parts) {
    const isInSight = await box
      .locator(`.level-${part}`)
      .first()
      .evaluate((element) => {
        const { left, top, bottom } = element.getBoundingClientRect();
        // 縁の上の点は隣の要素に当たることがあるので、少し内側を調べる。
        return [top + 2, bottom - 2].every((y) =>
          element.contains(document.elementFromPoint(left + 4, y)),
        );
      });
    assert.ok(isInSight, part);
  }
}

scenario(
  "始めるまでは WebAssembly も答えも出さず、クリアしても題と図は画面に残り、記録は一覧に残る",
  SCREENS.広い画面,
  async (page) => {
    // 始める前は、WebAssembly を読まない。
    const loads = countRequests(page, "wasm");
    await page.goto(zombie.home);
    const box = page.locator(ZOMBIE_BOX);
    await button(box, "挑戦する").waitFor();
    await settle(page);
    assert.equal(loads.count, 0);

    // 始めると読むが、最短の手数と教訓はまだ伏せてある。
    await button(box, "挑戦する").click();
    await waitForStep(box, 0);
    assert.equal(loads.count, 1);
    const shown = await box.innerText();
    assert.ok(!shown.includes("最短") && !shown.includes(zombie.lesson));

    // クリアしたあとも、スクロールせずに結果を読める。
    await attack(box, zombie);
    await assertInSight(box, "title", "goal", "figure", "verdict");

    // 一覧には、クリアしたパズルだけに印がつく。壊れた記録は、「まだ」として扱う。
    await page.evaluate(() => localStorage.setItem("level:stuck", "<img src=x>"));
    await page.goto("playground.html");
    assert.match(await page.locator('li[data-level="stuck"] .level-mark').innerText(), /まだ/);
    assert.match(await page.locator(".levels-count").first().innerText(), /記録を読めない/);
    assert.deepEqual(await attributes(page.locator("li:has(.cleared)"), "data-level"), ["zombie"]);
  },
);

scenario(
  "ワーカーのコードは、それぞれがどの行の前にいるかを、読み上げにも伝える",
  SCREENS.狭い画面,
  async (page) => {
    const box = await openLevel(page, zombie);
    // A は書き込みの手前で止め、B は動かさずにおく。
    await play(box, ["acquire-A", "read-A", "pause-A"], keyboard);
    const lines = box.getByRole("list", { name: "ワーカーのコード" }).getByRole("listitem");
    assert.deepEqual(await lines.filter({ hasText: /^[AB] が/ }).allTextContents(), [
      "B が次に実行する行: ロックを取得する",
      "A がこの行の前で停止中: n − 注文数 を書く",
    ]);

    // 名前の印は、図の中のそのワーカーと同じ色である。
    const styleOf = (selector, name) =>
      box
        .locator(selector)
        .first()
        .evaluate((element, name) => getComputedStyle(element)[name], name);
    assert.equal(
      await styleOf(".level-cursor.paused", "color"),
      await styleOf(".tl-act", "stroke"),
    );
    assert.notEqual(
      await styleOf(".level-cursor:not(.paused)", "backgroundColor"),
      await styleOf(".tl-act", "stroke"),
    );

    // 停止していることは、A の列にも出る。
    assert.ok(
      await box
        .getByRole("group", { name: "A", exact: true })
        .getByText("停止中", { exact: true })
        .isVisible(),
    );

    // 狭い画面でも A のいる行が見え、コードは横にスクロールしない。
    await assertInSight(box, "cursor.paused");
    assert.ok(
      await box.locator(".level-code").evaluate((code) => code.scrollWidth <= code.clientWidth),
    );
  },
);

for (const [name, screen] of Object.entries(SCREENS)) {
  scenario(
    `${name}: クリアすると本文の続きを先に勧め、次のパズルには章を添える`,
    screen,
    async (page) => {
      const box = await openLevel(page, zombie);
      await attack(box, zombie);
      const offers = await box.locator(".level-onward > *").allTextContents();
      assert.equal(offers[0], "本文の続きへ");
      assert.match(offers.at(-1), /^次のパズル\(第 \d+ 章\)$/);

      await keyboard(button(box, "本文の続きへ"));
      await assertOnScreen(page.locator(`${ZOMBIE_BOX} + :focus`));
      assert.equal(await addressOf(page), addressAfter(PAR.length));
    },
  );
}

scenario("ヒントは 3 段で出る", async (page) => {
  const box = await openLevel(page, zombie);
  const hints = [`あと ${PAR.length} 手`, "次の手は", "残りの手順は"];
  for (const [index, words] of hints.entries()) {
    await button(box, "ヒント").click();
    await waitForText(box, "note", words);
    // 2 段目からは、次の手のボタンに印がつく。
    assert.deepEqual(
      await attributes(box.locator("[aria-current]"), "data-keys"),
      index > 0 ? [PAR[0]] : [],
    );
  }
});

scenario("目標とは別の害を起こすと、そう伝えて章へ案内する", SCREENS.狭い画面, async (page) => {
  const address =
    "forgetful/acquire-A.read-A.pause-A.wait.acquire-B.read-B.restart-store.resume-A.write-A";
  const box = await openLevel(page, levelNamed("forgetful"), address);
  await move(box, "write-B");
  await waitForText(box, "discovery", /別の壊し方を見つけた。.*A の 3 個が消えた/);
  await assertInSight(box, "discovery");
  await assertAccessible(page, '.level[data-level="forgetful"]');

  await box.getByRole("link", { name: "第 5 章" }).click();
  await page.waitForURL(/read-modify-write\.html/);
});

scenario("最短の手順を開いただけでは、クリアにならない", async (page) => {
  const box = await openLevel(page, zombie, `zombie/${PAR.join(".")}`);
  await waitForText(box, "score", "これより短い手順はない");
  assert.equal(await box.locator(".level-mark").count(), 0);
});

scenario("プレイグラウンドのページは、最初の画面から遊べる", SCREENS.狭い画面, async (page) => {
  await page.goto("playground.html");
  await assertInSight(page.locator('.level[data-level="sandbox"]'), "start");
});

/** ページの中で動かす。最短の手順 `keys` を 1 手だけ外れて、壊せなくなる手順を返す。 */
async function findDeadEnd(keys) {
  for (const count of keys.keys()) {
    const played = keys.slice(0, count);
    // `next` に手の名前をつなぐと、その手を打った局面のアドレスになる。
    const { next, moves } = await window.engine.ask(`view zombie/${played.join(".")}`);
    for (const { key } of moves) {
      const advice = await window.engine.ask(`advise ${next}${key}`);
      if (advice.dead_end) return [...played, key];
    }
  }
}

for (const [name, screen] of sample(Object.entries(SCREENS), ["狭い画面"], ([name]) => name)) {
  scenario(
    `${name}: 壊せなくなるとすぐに知らせ、戻ればクリアできる。どの場面でも axe の誤りがない`,
    screen,
    async (page) => {
      const box = await openLevel(page, zombie);
      // 壊せなくなる手を打つ。
      const astray = await page.evaluate(findDeadEnd, PAR);
      await play(box, astray);
      await waitForText(box, "note", "もう目標には届かない");
      await assertAccessible(page, ZOMBIE_BOX);

      // 外れたのは最後の 1 手だけなので、その手前に戻る。2 段目のヒントは、ボタンに印をつける。
      await button(box, "壊せる局面まで戻す").click();
      await waitForStep(box, astray.length - 1);
      for (const number of [1, 2]) {
        await button(box, "ヒント").click();
        await waitForText(box, "note", `ヒント ${number}`);
      }
      await assertAccessible(page, ZOMBIE_BOX);

      // attack は初期状態から打つ。最初の手で外れた場合は、もう初期状態に戻っている。
      if (astray.length > 1) await button(box, "最初から").click();
      await waitForStep(box, 0);
      await attack(box, zombie);
      await assertAccessible(page, ZOMBIE_BOX);
    },
  );

  scenario(
    `${name}: サンドボックスは、その局面から探索して図と結果を 1 画面に出し、設定を選べる`,
    screen,
    async (page) => {
      const box = await openLevel(page, levelNamed("sandbox"));
      await box.locator(".level-move").first().click();
      await waitForStep(box, 1);
      const played = await addressOf(page);

      // 探索は、読者の打った手の続きを探す。
      await button(box, "探索させる").click();
      await waitForText(box, "verdict", "性質が破れた");
      assert.ok((await addressOf(page)).startsWith(`${played}.`));
      await assertInSight(box, "figure", "verdict");
      await assertAccessible(page, '.level[data-level="sandbox"]');

      // 設定を変えると、初期状態に戻る。
      await box.getByText("設定を変える").click();
      await box.getByRole("radio", { checked: false }).first().click();
      await waitForStep(box, 0);
    },
  );
}

scenario(
  "アドレスは局面を覚え、履歴を増やさない。コピーしたリンクで同じ図が開く",
  { permissions: ["clipboard-read", "clipboard-write"] },
  async (page) => {
    const box = await openLevel(page, zombie);
    const length = await historyLength(page);
    // 進めても戻しても、今の履歴の項目を書き換えるだけである。
    await play(box, PAR.slice(0, 4));
    await button(box, "1 手戻す").click();
    await waitForStep(box, 3);
    assert.equal(await addressOf(page), addressAfter(3));
    assert.equal(await historyLength(page), length);

    // 図が同じかは、図の説明(desc)で比べる。
    const drawn = await box.locator("desc").textContent();
    await button(box, "この局面のリンクをコピー").click();
    await waitForText(box, "status", "コピーした");
    const link = await page.evaluate(() => navigator.clipboard.readText());
    // 同じアドレスへ移っても読み直されないので、空のページを挟む。
    await page.goto("about:blank");
    await page.goto(link);
    assert.equal(await box.locator("desc").textContent(), drawn);
  },
);

scenario(
  "ファイルとして開いても遊べる。ほかのページのアドレスは、パズルのページへ移る",
  async (page) => {
    const box = await openLevel(page, { ...zombie, home: fileUrl("index.html") }, addressAfter(-1));
    assert.ok(page.url().startsWith(fileUrl(zombie.home)));
    await move(box, PAR.at(-1));
    await waitForText(box, "mark", "最短でクリア");
  },
);

/** アドレスに混ぜる HTML。ページに要素として入ってはならない。 */
const MARKUP = "<img src=x onerror=alert(1)>";

scenario("壊れたアドレスは、文を添えて、読めるところまで開く", async (page) => {
  const head = addressAfter(2);
  // 「~」に続く設定が読めなければ、初期状態を開く。
  const box = await openLevel(page, zombie, `zombie~old=${MARKUP}`);
  const assertOpened = async (address) => {
    await waitForText(box, "note", "アドレス");
    assert.equal(await addressOf(page), address);
    assert.doesNotMatch(await box.innerHTML(), /onerror/);
  };
  await assertOpened("zombie");

  // 手の並びが読めなければ、その手前の `head` までを開く。
  // 試すのは順に、途中で切れたもの、長すぎるもの、HTML、古い本にだけあった手である。
  // 読めない手のあとは、今も打てる手でも捨てる。
  for (const tail of [
    `${PAR[2][0]}%E3%8`,
    "x.".repeat(20_000),
    encodeURIComponent(MARKUP),
    `retired-A.${PAR[2]}`,
  ]) {
    // 前のアドレスに添えた文を、消しておく。
    await openLevel(page, zombie, addressAfter(1));
    await waitForStep(box, 1);
    await openLevel(page, zombie, `${head}.${tail}`);
    await assertOpened(head);
  }
});

scenario("ないパズルを指すアドレスには、今の本にはないと伝える", async (page) => {
  for (const address of [
    `${zombie.home}#play=retired/${PAR[0]}`,
    `playground.html#play=${MARKUP}`,
  ]) {
    await page.goto(address);
    assert.match(await page.getByRole("alert").innerText(), /今の本にはない/);
    assert.equal(await page.locator("main img").count(), 0);
  }
});

scenario("打てる手ばかりでも、長すぎるアドレスは、文を添えて上限の手数まで開く", async (page) => {
  // この手は、何度でも続けて打てる。
  const keys = "send-N1-N2-0-answered.".repeat(2000);
  const box = await openLevel(page, levelNamed("raft-stale-log"), `raft-stale-log/${keys}`);
  await waitForText(box, "note", /アドレス.*\d+ 手まで/);
  // 開いた手の並びは、渡した並びの先頭部分である。数手で打ち切られてはいないことも確かめる。
  const [, opened] = (await addressOf(page)).split("/");
  assert.ok(keys.startsWith(`${opened}.`) && opened.split(".").length > 20, opened);
});

/** addInitScript に渡すと、localStorage の容量を使い切ったブラウザになる。 */
function fillStorage() {
  Storage.prototype.setItem = () => {
    throw new DOMException("", "QuotaExceededError");
  };
}

for (const [state, spoil] of Object.entries({ いっぱい: fillStorage, 無効: denyStorage })) {
  scenario(`ストレージが${state}でもクリアでき、残らないことを伝える`, FRESH, async (page) => {
    await page.addInitScript(spoil);
    const box = await openLevel(page, zombie, addressAfter(-1));
    await move(box, PAR.at(-1));
    await waitForText(box, "mark", "最短でクリア");
    await waitForText(box, "status", "保存できない");
  });
}

/** 畳んだ答えを開くと、図と目標と教訓が見えること。 */
async function assertAnswerUnfolds(box) {
  await box.locator(".level-answer > summary").click();
  assert.ok(await box.locator("figure svg:visible").isVisible());
  const shown = await box.innerText();
  assert.ok(shown.includes(zombie.goal) && shown.includes(zombie.lesson));
}

// キーは、その失敗を読者に伝える文に含まれる言葉である。
for (const [words, spoil] of Object.entries({
  読み込めなかった: (page) =>
    page.route(/wasm/, (route) => route.fulfill({ contentType: "text/javascript", body: "" })),
  使えない: (page) => page.addInitScript(() => delete window.WebAssembly),
})) {
  scenario(`WebAssembly を${words}ときは、文と、畳んだ答えを見せる`, FRESH, async (page) => {
    await spoil(page);
    await page.goto(`${zombie.home}#play=zombie`);
    const box = page.locator(ZOMBIE_BOX);
    await waitForText(box, "status", words);
    await assertAnswerUnfolds(box);
  });
}

scenario("スクリプトがなければ、目標と、畳んだ答えを見せる", NO_SCRIPT, async (page) => {
  await page.goto(`${zombie.home}#play=zombie`);
  await assertAnswerUnfolds(page.locator(".level:target"));
});

scenario("紙には、ボタンの代わりに答えを出す", async (page) => {
  const box = await openLevel(page, zombie);
  // emulateMedia は beforeprint を起こさないので、自分で送る。送っても、画面には答えが出ない。
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.ok(await box.locator(".level-answer").isHidden());
  await page.emulateMedia({ media: "print" });
  assert.equal(await box.locator("figure svg:visible").count(), 1);
  assert.equal(await box.locator("button:visible").count(), 0);
});
