// プレイグラウンド。固定した最短の手順を、本物の WebAssembly の上で、読者と同じ操作で打つ。
import assert from "node:assert/strict";
import { axe, scenarios, session } from "./lib/browser.mjs";
import { levels } from "./lib/levels.mjs";
import { file } from "./lib/site.mjs";

const book = session();
const scenario = (name, options, act) =>
  scenarios(book)(name, { reducedMotion: "reduce", ...options }, act);
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };

const attacks = levels.filter(({ role }) => role === "attack");
const zombie = attacks.find(({ id }) => id === "zombie");
const sandbox = levels.find(({ id }) => id === "sandbox");
const [{ keys: PAR, address: WON }] = zombie.designs;

const mouse = (target) => target.click();
/* フォーカスを直には移さず、Tab キーだけでたどる。 */
async function keyboard(target, key = "Enter") {
  const way = (one) =>
    one !== document.activeElement &&
    (one.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_PRECEDING
      ? "Tab"
      : "Shift+Tab");
  for (let count = 0, next; (next = await target.evaluate(way)); count += 1) {
    assert.ok(count < 60, "Tab キーで届かない");
    await target.page().keyboard.press(next);
  }
  await target.page().keyboard.press(key);
}

/* 課題を `address` の局面で開く。 */
async function open(page, { id, home }, address = id, url = book.url) {
  await page.goto(`${url(home)}#play=${address}`);
  const box = page.locator(`.level[data-level="${id}"]`);
  await box.locator(".level-figure svg").waitFor();
  return box;
}
const named = (box, name) => box.getByRole("button", { name, exact: true });
const told = (box, part, hasText) => box.locator(`.level-${part}`, { hasText }).waitFor();
const atStep = (box, step) => told(box, "count", new RegExp(`^手数 ${step}(?!\\d)`));
const addressOf = (page) => page.evaluate(() => location.hash.replace("#play=", ""));
/* `selector` の最初のものが、上端から下端まで画面の中にあり、何にも覆われていないか。 */
const inSight = (box, selector) =>
  box
    .locator(selector)
    .first()
    .evaluate((one) => {
      const { left, top, bottom } = one.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) =>
        one.contains(document.elementFromPoint(left + 4, y)),
      );
    });

/* 手 `key` のボタン。動くものを先に選ぶ画面では選び、畳まれていれば開く。 */
async function reach(box, key, press) {
  const target = box.locator(`[data-keys~="${key}"]:visible`);
  for (const tab of await box.locator(".level-tab").all())
    if (!(await target.count())) await press(tab);
  if ((await target.getAttribute("data-keys")) !== key) await press(target);
  return target;
}
async function play(box, keys, press = mouse, each = () => {}) {
  for (const [index, key] of keys.entries()) {
    await each();
    await press(await reach(box, key, press));
    await atStep(box, index + 1);
    assert.ok(
      await box.evaluate((box) => box.contains(document.activeElement)),
      `${key} のあと、フォーカスが失われた`,
    );
  }
}

async function attack(box, { designs: [{ keys, states }] }, press) {
  if (keys.length) {
    await play(box, keys, press);
    await told(box, "breach", `手 ${keys.length} で`);
    return told(box, "mark", "最短でクリア");
  }
  await press(named(box, "「壊せない」と答える"));
  await told(box, "result", `${states.toLocaleString("en")} 個の状態`);
}

async function defend(box, { designs }, press) {
  await press(named(box, "攻撃させる"));
  await told(box, "verdict", "壊された");
  assert.equal(await addressOf(box.page()), designs[0].address);
  assert.equal(await box.locator(".level-mark").count(), 0);
  // 設計は、設定の組み合わせの順に並んでいる。
  let number = designs.findIndex(({ par }) => !par);
  const { start } = designs[number];
  for (const group of (await box.getByRole("radiogroup").all()).reverse()) {
    const radios = await group.getByRole("radio").all();
    for (let index = 1; index <= number % radios.length; index += 1) {
      await (press === mouse ? radios[index].check() : keyboard(radios[index - 1], "ArrowDown"));
    }
    number = Math.floor(number / radios.length);
  }
  await box.page().waitForFunction((start) => location.hash === `#play=${start}`, start);
  await press(named(box, "攻撃させる"));
}

for (const level of levels.filter(({ role }) => role !== "sandbox")) {
  scenario(`${level.id} を、キーボードでクリアできる`, {}, async (page) => {
    const box = await open(page, level);
    await (level.role === "defend" ? defend : attack)(box, level, keyboard);
    await told(box, "verdict", "クリア");
    await told(box, "lesson", level.lesson);
    await told(box, "mark", "クリア");
  });
}

scenario(
  "始めるまでは WebAssembly を読まず、答えも見せない。クリアは一覧に残る",
  {},
  async (page) => {
    const asked = [];
    page.on("request", (request) => asked.push(request.url()));
    await page.goto(book.url(zombie.home));
    await page.networkIdle();
    const box = page.locator('.level[data-level="zombie"]');
    assert.ok(!asked.some((url) => url.includes("wasm")));
    await named(box, "挑戦する").click();
    await atStep(box, 0);
    assert.ok(asked.some((url) => url.includes("wasm")));
    assert.ok(
      !(await box.innerText()).includes("最短") && !(await box.innerText()).includes(zombie.lesson),
    );
    await attack(box, zombie, mouse);
    await page.goto(book.url("playground.html"));
    assert.deepEqual(
      await page
        .locator("li:has(.cleared)")
        .evaluateAll((rows) => rows.map(({ dataset }) => dataset.level)),
      ["zombie"],
    );
  },
);

scenario(
  "ワーカーのコードは、それぞれがどの行の前にいるかを、読み上げにも伝える",
  PHONE,
  async (page) => {
    const box = await open(page, zombie);
    const lines = box.getByRole("list", { name: "ワーカーのコード" }).getByRole("listitem");
    await play(box, ["acquire-A", "read-A", "pause-A"], keyboard);
    assert.deepEqual(await lines.filter({ hasText: /^[AB] が/ }).allTextContents(), [
      "B が次に実行する行: let token = acquire(io, name).await;",
      "A がこの行の前で停止中: io.ask(Request::Write { token, value }).await;",
    ]);
    assert.ok(
      await box
        .getByRole("group", { name: "A", exact: true })
        .getByText("停止中", { exact: true })
        .isVisible(),
    );
    assert.ok(await inSight(box, ".level-cursor.paused"));
    assert.ok(
      await box.locator(".level-code").evaluate((one) => one.scrollWidth <= one.clientWidth),
    );
  },
);

scenario("ヒントは、残りの手数、次の手、手順の順に出る", {}, async (page) => {
  const box = await open(page, zombie);
  const marked = () =>
    box.locator("[aria-current]").evaluateAll((all) => all.map(({ dataset }) => dataset.keys));
  for (const [words, keys] of [
    [`あと ${PAR.length} 手`, []],
    ["次の手は", [PAR[0]]],
    ["残りの手順は", [PAR[0]]],
  ]) {
    await named(box, "ヒント").click();
    await told(box, "note", words);
    assert.deepEqual(await marked(), keys);
  }
});

scenario(
  "壊せる課題に「壊せない」と答えると、最短の手数が分かる。手順を見てもクリアにはならない",
  {},
  async (page) => {
    const box = await open(page, zombie);
    await named(box, "「壊せない」と答える").click();
    await told(box, "note", `最短 ${PAR.length} 手`);
    await named(box, "最短の手順を見る").click();
    await told(box, "score", "これより短い手順はない");
    assert.equal(await box.locator(".level-mark").count(), 0);
  },
);

/* 最短の手順を 1 手だけ外れて、壊せなくなる局面の (それまでの手, 外れた手)。 */
const astray = (page) =>
  page.evaluate(async (keys) => {
    for (let count = 0; count < keys.length; count += 1) {
      const { next, moves } = await engine.ask(`view zombie/${keys.slice(0, count).join(".")}`);
      for (const { key } of moves)
        if ((await engine.ask(`advise ${next}${key}`)).dead_end) return [keys.slice(0, count), key];
    }
  }, PAR);

for (const [colorScheme, screen] of [
  ["light", {}],
  ["dark", PHONE],
]) {
  scenario(
    `${colorScheme}: 壊せなくなるとすぐに知らせ、戻ればクリアできる。どの場面でも axe の誤りがない`,
    { colorScheme, ...screen },
    async (page) => {
      const box = await open(page, zombie);
      const clean = async () =>
        assert.deepEqual(await axe(page, '.level[data-level="zombie"]'), []);
      const [before, wrong] = await astray(page);
      await play(box, [...before, wrong]);
      await told(box, "note", "もう壊せない");
      await clean();
      await named(box, "壊せる局面まで戻す").click();
      await atStep(box, before.length);
      for (const number of [1, 2]) {
        await named(box, "ヒント").click();
        await told(box, "note", `ヒント ${number}`);
      }
      await clean();
      if (before.length) await named(box, "最初から").click();
      await attack(box, zombie, mouse);
      await clean();
    },
  );
}

scenario(
  "アドレスは局面を覚え、履歴を増やさない。コピーしたリンクで同じ図が開く",
  { permissions: ["clipboard-read", "clipboard-write"] },
  async (page) => {
    const box = await open(page, zombie);
    const length = await page.evaluate(() => history.length);
    await play(box, PAR.slice(0, 4));
    await named(box, "1 手戻す").click();
    await atStep(box, 3);
    assert.deepEqual(
      [await addressOf(page), await page.evaluate(() => history.length)],
      [`zombie/${PAR.slice(0, 3).join(".")}`, length],
    );
    const drawn = await box.locator("desc").textContent();
    await named(box, "この局面のリンクをコピー").click();
    await told(box, "status", "コピーした");
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto("about:blank");
    await page.goto(link);
    assert.equal(await box.locator("desc").textContent(), drawn);
  },
);

scenario(
  "ファイルとして開いても遊べる。ほかのページのアドレスは課題のページへ移る",
  {},
  async (page) => {
    const box = await open(page, { ...zombie, home: "index.html" }, "zombie", file);
    assert.ok(page.url().startsWith(file(zombie.home)));
    await attack(box, zombie, mouse);
  },
);

scenario("壊れたアドレスは、文を添えて、読めるところまで開く", {}, async (page) => {
  const [head, markup] = [`zombie/${PAR.slice(0, 2).join(".")}`, "<img src=x onerror=alert(1)>"];
  for (const [address, opened] of [
    [`${head}.${PAR[2].slice(0, 1)}%E3%8`, head],
    [`${head}${".x".repeat(20_000)}`, head],
    [`${head}.${encodeURIComponent(markup)}`, head],
    [`zombie~old=${markup}`, "zombie"],
    // 古い本にだけあった手。そのあとの手は、今も打てるものでも捨てる。
    [`${head}.retired-A.${PAR[2]}`, head],
  ]) {
    await page.goto("about:blank");
    const box = await open(page, zombie, address);
    await told(box, "note", "アドレス");
    assert.equal(await addressOf(page), opened);
    assert.ok(!(await box.innerHTML()).includes("onerror"));
  }
  for (const path of [`playground.html#play=${markup}`, `${zombie.home}#play=retired/${PAR[0]}`]) {
    await page.goto(book.url(path));
    assert.match(await page.getByRole("alert").innerText(), /今の本にはない/);
    assert.equal(await page.locator("main img").count(), 0);
  }
});

scenario(
  "打てる手ばかりでも、長すぎるアドレスは、文を添えて上限の手数まで開く",
  {},
  async (page) => {
    const keys = "send-N1-N2-0-answered.".repeat(2000);
    const box = await open(
      page,
      attacks.find(({ id }) => id === "raft-stale-log"),
      `raft-stale-log/${keys}`,
    );
    await told(box, "note", /アドレス.*\d+ 手まで/);
    const [, opened] = (await addressOf(page)).split("/");
    assert.ok(keys.startsWith(`${opened}.`) && opened.split(".").length > 20, opened);
  },
);

for (const [name, spoil] of Object.entries({
  いっぱい: () => {
    Storage.prototype.setItem = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  },
  無効: () =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new DOMException("", "SecurityError");
      },
    }),
})) {
  scenario(`ストレージが${name}でもクリアでき、残らないことを伝える`, {}, async (page) => {
    await page.addInitScript(spoil);
    const box = await open(page, zombie, WON.replace(/\.[^.]*$/, ""));
    await mouse(await reach(box, PAR.at(-1), mouse));
    await told(box, "mark", "最短でクリア");
    await told(box, "status", "保存できない");
  });
}

scenario("読めない記録は「まだ」として扱う", {}, async (page) => {
  await page.addInitScript(() => localStorage.setItem("level:zombie", "<img src=x>"));
  await page.goto(book.url("playground.html"));
  assert.match(await page.locator('li[data-level="zombie"] .level-mark').innerText(), /まだ/);
  assert.match(await page.locator(".levels-count").first().innerText(), /記録を読めない/);
});

async function readAnswer(box) {
  await box.locator(".level-answer > summary").click();
  assert.ok(await box.locator("figure svg:visible").isVisible());
  assert.ok(
    (await box.innerText()).includes(zombie.goal) &&
      (await box.innerText()).includes(zombie.lesson),
  );
}

for (const [words, spoil] of Object.entries({
  読み込めなかった: (page) =>
    page.route(/wasm/, (route) => route.fulfill({ contentType: "text/javascript", body: "" })),
  使えない: (page) =>
    page.addInitScript(() => {
      delete window.WebAssembly;
    }),
})) {
  scenario(`WebAssembly を${words}ときは、文と、畳んだ答えを見せる`, {}, async (page) => {
    await spoil(page);
    await page.goto(book.url(`${zombie.home}#play=zombie`));
    const box = page.locator('.level[data-level="zombie"]');
    await told(box, "status", words);
    await readAnswer(box);
  });
}

scenario(
  "スクリプトがなければ、目標と、畳んだ答えを見せる",
  { javaScriptEnabled: false },
  async (page) => {
    await page.goto(book.url(`${zombie.home}#play=zombie`));
    await readAnswer(page.locator(".level:target"));
  },
);

scenario("紙には、ボタンの代わりに答えを出す", {}, async (page) => {
  const box = await open(page, zombie);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.ok(!(await box.locator(".level-answer").isVisible()));
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(
    [await box.locator("figure svg:visible").count(), await box.locator("button:visible").count()],
    [1, 0],
  );
});

scenario(
  "図が伸びてクリアしても、題、目標、図、結果が画面に残る",
  { viewport: { width: 1280, height: 800 } },
  async (page) => {
    const box = await open(page, zombie);
    await attack(box, zombie, mouse);
    for (const part of ["title", "goal", "figure", "verdict"])
      assert.ok(await inSight(box, `.level-${part}`), part);
  },
);

for (const [name, screen] of [
  ["広い画面", { viewport: { width: 1280, height: 800 } }],
  ["狭い画面", PHONE],
]) {
  scenario(
    `${name}で、サンドボックスに探索させると、図と結果が 1 画面に出る`,
    screen,
    async (page) => {
      const box = await open(page, sandbox);
      await named(box, "探索させる").click();
      await told(box, "verdict", "性質が破れた");
      for (const part of ["figure", "verdict"])
        assert.ok(await inSight(box, `.level-${part}`), part);
    },
  );
}

scenario("サンドボックスは、設定を選び、その局面から探索させられる", {}, async (page) => {
  const box = await open(page, sandbox);
  await box.locator(".level-move").first().click();
  await atStep(box, 1);
  const played = await addressOf(page);
  await named(box, "探索させる").click();
  await told(box, "verdict", "性質が破れた");
  assert.ok((await addressOf(page)).startsWith(`${played}.`));
  assert.deepEqual(await axe(page, '.level[data-level="sandbox"]'), []);
  await box.getByText("設定を変える").click();
  await box.getByRole("radio", { checked: false }).first().click();
  await atStep(box, 0);
});

for (const level of attacks.filter(
  ({ id, designs }) => designs[0].par && /^(zombie|check|raft|redlock)/.test(id),
)) {
  scenario(
    `${level.id} は、幅 390 の 1 画面に図と手が収まり、ボタンが指の下から動かない`,
    PHONE,
    async (page) => {
      const box = await open(page, level);
      // 設定のある課題は、設定を見せて始まる。
      if (level.designs.length > 1)
        await box.locator(".level-board").evaluate((board) => board.scrollIntoView());
      const tops = new Set();
      await play(box, level.designs[0].keys, mouse, async () => {
        const { figure, tools, bottom, overflow } = await box.evaluate((box) => ({
          figure:
            box.querySelector(".level-aim").getBoundingClientRect().top -
            document.querySelector(".bar").offsetHeight,
          tools: box.querySelector(".level-tools").getBoundingClientRect().top,
          bottom: Math.max(
            ...[...box.querySelectorAll(".level-move")].map(
              (move) => move.getBoundingClientRect().bottom,
            ),
          ),
          overflow: document.documentElement.scrollWidth - innerWidth,
        }));
        assert.ok(
          figure >= -1 && bottom <= PHONE.viewport.height && overflow <= 0,
          JSON.stringify({ figure, bottom, overflow }),
        );
        tops.add(tools);
      });
      assert.ok(Math.max(...tops) - Math.min(...tops) <= 2, [...tops].join());
    },
  );
}
