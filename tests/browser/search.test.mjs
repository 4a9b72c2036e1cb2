// 検索。あるものを見つけ、ないものを見つけない。
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { appendFile, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { chapters, session } from "./lib/browser.mjs";
import { copy, workbook } from "./lib/copy.mjs";
import {
  ABSENT,
  FOUND,
  LOOKALIKES,
  MENDED,
  QUESTIONS,
  REPORTS,
  UNRELATED,
} from "./lib/queries.mjs";
import { file, folder } from "./lib/site.mjs";

const book = session();
const GLOSSARY = "glossary.html";

/* ビルドした HTML から、検索とは別の書き方で、見出しごとの文を取り出す。 */
async function sections(page) {
  const all = [];
  for (const name of await chapters()) {
    const html = await readFile(join(folder, name), "utf8");
    const found = await page.evaluate((html) => {
      const main = new DOMParser().parseFromString(html, "text/html").querySelector("main");
      for (const out of main.querySelectorAll(
        "svg, script, style, template, button, [hidden], [data-unsearched]",
      ))
        out.remove();
      const inline =
        "a, abbr, b, code, dfn, em, i, input, kbd, label, q, small, span, strong, sub, sup, time, var, wbr";
      for (const element of main.querySelectorAll("*")) {
        if (!element.closest("pre") && !element.children.length)
          element.textContent = element.textContent.replace(/\n/g, " ");
      }
      for (const element of main.querySelectorAll(`:not(${inline})`)) {
        element.before("\u0001");
        element.after("\u0001");
      }
      for (const term of main.querySelectorAll("dfn")) {
        term.prepend("\u0005");
        term.append("\u0006");
      }
      for (const heading of main.querySelectorAll("h1, h2, h3, h4, h5, h6")) {
        heading.before(`\u0002${heading.id}\u0003`);
        heading.append("\u0004");
      }
      return main.textContent.split("\u0002").map((text) => {
        const [id, rest] = text.includes("\u0003") ? text.split("\u0003") : ["", text];
        const [heading, body] = rest.includes("\u0004") ? rest.split("\u0004") : ["", rest];
        return { id, heading, body };
      });
    }, html);
    all.push(...found.map((section) => ({ path: name, ...section })));
  }
  const CJK = "[\\p{scx=Han}\\p{scx=Hira}\\p{scx=Kana}]";
  const squeeze = (text) =>
    text
      .normalize("NFKC")
      .replace(/[ \t]+/g, " ")
      .replace(new RegExp(`(?<=${CJK}) | (?=${CJK})`, "gu"), "");
  return all.map(({ path, id, heading, body }) => ({
    path,
    id,
    heading: squeeze(heading),
    body: squeeze(body.replace(/[\u0005\u0006]/g, "")),
    defined: [...body.matchAll(/\u0005(.*?)\u0006/g)].map(([, term]) => term),
  }));
}

/* 用語集の 1 行ずつ。 */
async function terms(page) {
  const html = await readFile(join(folder, GLOSSARY), "utf8");
  return page.evaluate(
    (html) =>
      [...new DOMParser().parseFromString(html, "text/html").querySelectorAll("main tbody tr")].map(
        (row) => {
          for (const label of row.querySelectorAll("[hidden]")) label.remove();
          // 組版は、数と助数詞の間の空白を、改行されない空白に替える。
          const [term, english, text] = [...row.cells].map((cell) =>
            cell.textContent.trim().replaceAll("\u00a0", " "),
          );
          return { id: row.id || (row.querySelector("[id]")?.id ?? ""), term, english, text };
        },
      ),
    html,
  );
}

const open = async (page, url = book.url("fencing.html")) => {
  await page.goto(url);
  await page.keyboard.press("/");
};
const status = (page) => page.textContent("#search-status");
const type = async (page, words) => {
  await page.fill("#search-input", words);
  await page.waitForFunction(() => document.getElementById("search-status").textContent);
};
const counted = async (page) => Number((await status(page)).match(/(\d+) 件/)?.[1] ?? 0);
const clear = async (page) => {
  await page.fill("#search-input", "");
  await page.waitForFunction(() => !document.getElementById("search-status").textContent);
};
const shown = (page) =>
  page.locator("#search-results a").evaluateAll((links) =>
    links.map((link) => {
      const url = new URL(link.href);
      return {
        path: url.pathname.split("/").at(-1),
        id: decodeURIComponent(url.hash.slice(1)),
        marks: link.querySelectorAll("mark").length,
        chapter: link.querySelector(".chapter").textContent,
        heading: link.querySelector(".heading").textContent,
      };
    }),
  );
const CARDS = "incident_cards.html";
const key = ({ path, id }) => `${path}#${id}`;

test("言葉ごとに、別に数えた節だけが、用語集、言葉の説明か見出し、本文の順に並ぶ", async (t) => {
  const page = await book.page(t);
  await open(page);
  const [all, glossary] = [await sections(page), await terms(page)];
  const hits = (text, one) => text.search(one) >= 0;
  for (const [words, ...wanted] of FOUND) {
    const named = glossary.filter(({ term, english }) =>
      wanted.every((one) => hits(`${term}(${english})`, one)),
    );
    // 用語集の項目が出れば、用語集のページそのものは出ない。
    const expected = all.filter(
      ({ path, heading, body }) =>
        !(named.length && path === GLOSSARY) &&
        wanted.every((one) => hits(heading, one) || hits(body, one)),
    );
    const leads = ({ heading, defined }) =>
      wanted.every(
        (one) => hits(heading, one) || defined.some((term) => term.match(one)?.[0] === term),
      );
    await type(page, words);
    // 揃う節が少なければ、近いものが続く。
    const exact = Number((await status(page)).match(/言葉の揃う (\d+) 節/)?.[1]) || undefined;
    const results = (await shown(page)).slice(0, exact);
    const [shownTerms, rest] = [results.slice(0, named.length), results.slice(named.length)];
    assert.deepEqual(
      shownTerms.map(({ heading }) => heading.split("(")[0]).sort(),
      named.map(({ term }) => term).sort(),
      words,
    );
    const found = rest.map((one) => expected.find((two) => key(two) === key(one)));
    const extra = rest.filter((_, i) => !found[i]);
    // 2 つ以上の言葉は、章の題と見出しに分かれて当たってもよい。
    for (const { chapter, heading } of extra)
      assert.ok(
        wanted.length > 1 &&
          wanted.every((one) => hits(`${chapter} ${heading}`.normalize("NFKC"), one)),
        `${words}: ${chapter} ${heading}`,
      );
    const count = (exact ?? (await counted(page))) - extra.length - named.length;
    assert.equal(count, expected.length, `${words}: 件数。${await status(page)}`);
    assert.ok(words === "「トークンmax」" || count > 0, `${words}: 1 つも見つからない`);
    const led = found.filter(Boolean).map(leads);
    assert.deepEqual(
      led,
      [...led].sort((a, b) => b - a),
      `${words}: 見出しに当たったものが、後ろにある`,
    );
    assert.equal(
      led.filter(Boolean).length,
      Math.min(expected.filter(leads).length, led.length),
      words,
    );
    assert.ok(
      results.every(({ marks }) => marks > 0),
      `${words}: 印のない結果がある`,
    );
    assert.ok(
      results.every(({ heading }) => heading),
      `${words}: 見出しのない結果がある`,
    );
  }
});

test("ない言葉では何も見つけず、次に打つものを言う", async (t) => {
  const page = await book.page(t);
  await open(page);
  for (const words of ABSENT) {
    await type(page, words);
    assert.match(await status(page), /出てこない。短くするか、別の言葉で探す。/, words);
    assert.doesNotMatch(await status(page), /「「/, words);
    assert.deepEqual(await shown(page), [], words);
    await clear(page);
  }
});

test("打ち間違い、送りがなの違い、続けて打った言葉は、直して探したと言う", async (t) => {
  const page = await book.page(t);
  await open(page);
  for (const [words, mended] of Object.entries(MENDED)) {
    await type(page, words);
    const said = await status(page);
    assert.ok(
      said.includes(
        `「${words}」は見つからないので、「${mended.replaceAll(" ", "」「")}」で探した。`,
      ),
      `${words}: ${said}`,
    );
    const results = await shown(page);
    await type(page, mended);
    assert.deepEqual(results, await shown(page), words);
  }
});

test("どの別名でも、本での呼び方が分かり、本の言葉の出てくる節が初めに出る", async (t) => {
  const page = await book.page(t);
  await open(page);
  await type(page, "リース");
  const [all, glossary] = [await sections(page), await terms(page)];
  const { aliases } = await page.evaluate(() => window.searchData);
  const names = Object.entries(aliases)
    .filter(([kind]) => !["common", "kinds"].includes(kind))
    .flatMap(([kind, table]) =>
      Object.entries(table).flatMap(([to, names]) =>
        names.split("、").map((name) => ({ kind, name, to })),
      ),
    )
    // 用語集の見出しは、本の言葉なので、別名としては働かない。
    .filter(({ name }) => !glossary.some(({ term }) => term === name));
  // 1 つずつ打つのと同じことを、ページの中でまとめてする。
  const answers = await page.evaluate(
    async ([names, cards]) => {
      const [input, status, link] = [
        "#search-input",
        "#search-status",
        `#search-results a:not([href*="${cards}"])`,
      ].map((one) => () => document.querySelector(one));
      const answers = [];
      for (const { name } of names) {
        input().value = name;
        input().dispatchEvent(new Event("input"));
        await Promise.resolve().then().then().then();
        const url = link() && new URL(link().href);
        answers.push({
          said: status().textContent,
          path: url?.pathname.split("/").at(-1),
          id: url && decodeURIComponent(url.hash.slice(1)),
          heading: link()?.querySelector(".heading").textContent,
          marks: link()?.querySelectorAll("mark").length,
        });
      }
      return answers;
    },
    [names, CARDS],
  );
  const plain = (text) =>
    text
      .normalize("NFKC")
      .toLowerCase()
      .replace(/[\sー「」]/g, "");
  const wrong = names.flatMap(({ kind, name, to }, i) => {
    const { said, path, id, heading, marks } = answers[i];
    const place =
      glossary.find(({ term }) => path === GLOSSARY && heading.split("(")[0] === term) ??
      all.find((one) => one.path === path && one.id === id);
    const text = place && plain(Object.values(place).join("\n"));
    const leads =
      text &&
      marks &&
      said.includes(`「${name}」`) &&
      to
        .split(" ")
        .every(
          (word) =>
            said.includes(`「${word.replace(/[「」]/g, "")}」`) && text.includes(plain(word)),
        );
    return leads ? [] : [`[${kind}] ${name} → ${to}: ${path ? `${path}#${id}` : "なし"} ${said}`];
  });
  assert.deepEqual(
    wrong,
    [],
    "theme/aliases.toml の左の言葉が、本に出てこない。今の本文の言葉に直す",
  );
  const twice = names.filter(
    ({ name }, i) => names.findIndex((one) => plain(one.name) === plain(name)) !== i,
  );
  assert.deepEqual(twice, [], "theme/aliases.toml に、同じ別名が二度ある");
  assert.deepEqual(
    names.filter(({ kind, to }) => kind === "called" && to.includes(" ")),
    [],
    "呼び名は、一続きの言葉にする",
  );
});

const top = async (page, words) => {
  await type(page, words);
  return (await shown(page)).slice(0, 3).map(key);
};

test("読者の問いには答えるページが、障害を述べた文にはそのカードが、初めの 3 つに入る", async (t) => {
  const page = await book.page(t);
  await open(page);
  const missed = {};
  const wanted = [
    ...Object.entries(QUESTIONS),
    ...Object.entries(REPORTS).map(([words, id]) => [words, `${CARDS}#${id}`]),
  ];
  for (const [words, place] of wanted) {
    const results = await top(page, words);
    if (place ? !results.some((one) => one.startsWith(place)) : results.length)
      missed[words] = results;
    await clear(page);
  }
  assert.deepEqual(missed, {});
});

test("語や識別子の一部では、カードを選ばない", async (t) => {
  const page = await book.page(t);
  await open(page);
  const firsts = {};
  for (const words of Object.keys(LOOKALIKES)) {
    const [first = ""] = await top(page, words);
    firsts[words] = first.startsWith(CARDS) ? first.split("#")[1] : "";
  }
  assert.deepEqual(firsts, LOOKALIKES);
});

test("よく合う節がないときだけ、そう言って「障害のとき」へ案内する", async (t) => {
  const page = await book.page(t);
  await open(page);
  const guide = page.locator("#search-status a");
  const guided = [];
  for (const words of [...Object.keys(REPORTS), "TTLは何秒にすればいい", "リース", ...UNRELATED]) {
    await type(page, words);
    if (await guide.count()) guided.push(words);
  }
  assert.deepEqual(guided, UNRELATED);
  assert.match(await status(page), /^よく合う節はない。/);
  await guide.press("Enter");
  await page.waitForURL(book.url("incident.html"));
});

test("本にない言葉は、除いて探したと言い、結果を変えない", async (t) => {
  const page = await book.page(t);
  await open(page);
  for (const [words, rest] of [
    ["二重取得 xyzzy", "二重取得"],
    ["Laravel xyzzy 二重実行 リース", "Laravel 二重実行 リース"],
    ["xyzzy で残高の更新が消えてしまう", "残高の更新が消えてしまう"],
  ]) {
    const results = await top(page, words);
    assert.match(await status(page), /「xyzzy」はこの本に出てこないので、除いて探した。/, words);
    assert.equal(results.length, 3, words);
    assert.deepEqual(results, await top(page, rest), words);
  }
});

test("別名は当たりを足すだけで、打った言葉の当たりも初めの 3 つに残る", async (t) => {
  const page = await book.page(t);
  await open(page);
  for (const words of ["cron", "unlock"]) {
    const [own] = await top(page, `「${words}」`);
    assert.ok((await top(page, words)).includes(own), words);
    assert.match(await status(page), new RegExp(`^「${words}」`));
  }
});

test("カードに載せたどのメッセージも、ログの 1 行ごと貼れば、そのカードが初めに出る", async (t) => {
  const page = await book.page(t);
  await open(page, book.url(CARDS));
  const logs = await page
    .locator(".card dd:first-of-type li > code")
    .evaluateAll((all) =>
      all.map((code) => [
        code.textContent.replaceAll("…", "42"),
        code.closest(".card").previousElementSibling.id,
      ]),
    );
  assert.ok(logs.length > 0);
  for (const [log, id] of logs)
    assert.equal(
      (await top(page, `本番で 02:00:01 ERROR ${log} が出る`))[0],
      `${CARDS}#${id}`,
      log,
    );
});

test("用語集の項目は初めに出て、その行へ飛ぶ", async (t) => {
  const page = await book.page(t);
  await open(page);
  for (const { id, term, text } of await terms(page)) {
    await type(page, term);
    const { path, id: to, heading } = (await shown(page))[0];
    assert.deepEqual([path, to, heading.split("(")[0]], [GLOSSARY, id, term]);
    assert.ok(
      (await page.locator("#search-results a").first().textContent()).includes(text.slice(0, 30)),
      term,
    );
  }
});

test("飛んだ先では、数えたとおりのところに印がつき、節の初めの印が見える", async (t) => {
  const [page, asking] = [await book.page(t), await book.page(t)];
  await open(asking);
  const all = await sections(page);
  for (const [words, one, more] of FOUND) {
    if (more) continue;
    await type(asking, words);
    const last = (await shown(asking)).at(-1);
    if (!last) continue;
    const expected = all
      .filter(({ path }) => path === last.path)
      .reduce(
        (sum, { heading, body }) => sum + [...heading.matchAll(one), ...body.matchAll(one)].length,
        0,
      );
    await page.goto(
      await asking
        .locator("#search-results a")
        .last()
        .evaluate((link) => link.href),
    );
    const told = await page.textContent("#search-marks");
    assert.ok(told.includes(` ${expected} か所`), `${words}: ${expected}, ${told}`);
    const first = await page.waitForFunction((id) => {
      const heading = document.getElementById(id);
      const places = [...document.querySelectorAll("mark.hit, h1, h2, h3, h4, h5, h6")].filter(
        (one) => heading.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING,
      );
      const mark = places[0]?.matches("mark") ? places[0] : heading;
      const { top, bottom } = mark.getBoundingClientRect();
      return (
        top >= document.querySelector(".bar").offsetHeight &&
        bottom <= innerHeight &&
        mark.checkVisibility() &&
        mark.textContent
      );
    }, last.id);
    assert.ok(await first.jsonValue(), words);
  }
});

test("要素をまたぐ当たりにも印がつき、消すと元の文に戻る", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("fencing.html"));
  const plain = await page.evaluate(() => document.getElementById("content").textContent);
  const words = await page.evaluate(() => {
    const around = (element) =>
      [element.previousSibling, element, element.nextSibling].map((node) => node.textContent);
    const found = [...document.querySelectorAll("p > a, p > code, p > dfn, p > strong")].filter(
      (element) =>
        !element.textContent.includes(" ") &&
        [element.previousSibling, element.nextSibling].every((node) => node?.nodeType === 3),
    );
    const [before, inside, after] = around(found[0]);
    return before.trim().slice(-3) + inside + after.trim().slice(0, 3);
  });
  await page.goto(book.url(`fencing.html?q=${encodeURIComponent(words.replaceAll(" ", ""))}`));
  assert.equal(await page.locator("mark.hit").count(), 3, words);
  await page.getByRole("button", { name: "印を消す" }).click();
  assert.equal(await page.locator("mark, #search-marks").count(), 0);
  assert.equal(await page.evaluate(() => document.getElementById("content").textContent), plain);
  assert.ok(!page.url().includes("?"));
  assert.equal(await page.evaluate(() => document.activeElement.id), "content");

  await page.goto(book.url("fencing.html?q=トークン"));
  assert.ok(await page.locator("mark.hit").count());
  await page.keyboard.press("Escape");
  assert.equal(await page.locator("mark, #search-marks").count(), 0);
});

test("畳まれた文の中の当たりは、開いて見せる", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("fencing.html"));
  const [words, id] = await page.evaluate(() => {
    const item = document.querySelector("figure details li");
    let heading = item.closest("figure");
    while (!heading.matches("h2, h3")) heading = heading.previousElementSibling;
    return [item.lastChild.textContent.replaceAll(" ", ""), heading.id];
  });
  await page.goto(
    book.url(`fencing.html?q=${encodeURIComponent(words)}#${encodeURIComponent(id)}`),
  );
  await page.waitForFunction(() => document.querySelector("mark.hit").checkVisibility());
});

test("鍵だけで、開き、選び、飛び、閉じられる", async (t) => {
  const page = await book.page(t);
  const focused = () =>
    page.evaluate(() => document.activeElement.id || document.activeElement.tagName);
  const at = () =>
    page.evaluate(() =>
      [...document.querySelectorAll("#search-results a")].indexOf(document.activeElement),
    );
  await page.goto(book.url("fencing.html"));
  const toggle = page.locator("#search-toggle");
  assert.equal(await toggle.getAttribute("aria-expanded"), "false");
  await page.keyboard.press("/");
  assert.equal(await focused(), "search-input");
  assert.equal(await toggle.getAttribute("aria-expanded"), "true");
  await page.keyboard.type("/");
  assert.equal(await page.inputValue("#search-input"), "/");
  await page.keyboard.press("Escape");
  assert.equal(await focused(), "search-toggle");
  assert.ok(await page.locator("#search").isHidden());

  await page.keyboard.press("Enter");
  await type(page, "リース");
  for (const [pressed, wanted] of [
    ["ArrowDown", 0],
    ["ArrowDown", 1],
    ["ArrowUp", 0],
    ["ArrowUp", -1],
    ["ArrowUp", -1],
    ["ArrowDown", 0],
  ]) {
    await page.keyboard.press(pressed);
    assert.equal(await at(), wanted, pressed);
  }
  for (let count = 0; count < 25; count += 1) await page.keyboard.press("ArrowDown");
  assert.equal(await at(), 19);
  await page.keyboard.press("ArrowRight");
  assert.ok(page.url().endsWith("fencing.html"), "結果の上で、ページがめくられた");
  const wanted = await page.evaluate(() => document.activeElement.href);
  await page.keyboard.press("Enter");
  await page.waitForURL(wanted);

  await page.keyboard.press("/");
  assert.equal(
    await page.inputValue("#search-input"),
    "リース",
    "飛んだ先で、探した言葉が残っていない",
  );
  await page.waitForSelector("#search-results a");
  const first = await page.locator("#search-results a").first().getAttribute("href");
  await page.keyboard.press("Enter");
  await page.waitForURL((url) => url.href.endsWith(new URL(first, url).href.split("/").at(-1)));
});

test("ほかの欄の / は横取りせず、焦点が外に出たら閉じる", async (t) => {
  const page = await book.page(t);
  await page.goto(book.url("fencing.html"));
  await page.locator("#theme-select").focus();
  await page.keyboard.press("/");
  assert.ok(await page.locator("#search").isHidden());
  await page.keyboard.press("Control+/");
  assert.ok(await page.locator("#search").isHidden());
  await page.locator("#search-toggle").click();
  await page.keyboard.press("Tab");
  assert.ok(await page.locator("#search").isHidden(), "Tab で外に出ても、開いたままである");
  await page.locator("#search-toggle").click();
  await page.mouse.click(400, 600);
  assert.ok(await page.locator("#search").isHidden(), "外を押しても、開いたままである");
});

test("1 つの Esc は 1 つのものだけを閉じ、探した言葉は残る", async (t) => {
  const page = await book.page(t, { viewport: { width: 390, height: 800 } });
  const [toc, box, marks] = ["#toc", "#search", "#search-marks"].map((one) => page.locator(one));
  await page.goto(book.url("fencing.html?q=トークン"));
  await page.locator("#toc-toggle").click();
  await page.keyboard.press("/");
  assert.ok((await toc.isHidden()) && (await box.isVisible()), "目次と検索が重なる");
  await type(page, "リース");
  await page.keyboard.press("Escape");
  assert.ok((await box.isHidden()) && (await marks.isVisible()));
  await page.keyboard.press("/");
  assert.equal(await page.inputValue("#search-input"), "リース");
  await page.keyboard.press("Escape");
  await page.locator("#toc-toggle").click();
  await page.keyboard.press("Escape");
  assert.ok((await toc.isHidden()) && (await marks.isVisible()));
  await page.keyboard.press("Escape");
  assert.equal(await marks.count(), 0);
});

test("変換の途中では、探さず、動かず、飛ばない", async (t) => {
  const page = await book.page(t);
  // 変換の途中に索引が届いても、探さない。
  let deliver;
  const delivered = new Promise((done) => {
    deliver = done;
  });
  await page.route("**/search-data*", async (route) => {
    await delivered;
    await route.continue();
  });
  await open(page);
  const client = await page.context().newCDPSession(page);
  await client.send("Input.imeSetComposition", {
    text: "にじゅう",
    selectionStart: 4,
    selectionEnd: 4,
  });
  await page.evaluate(() => {
    for (const key of ["ArrowDown", "Enter", "Escape"]) {
      document
        .getElementById("search-input")
        .dispatchEvent(
          new KeyboardEvent("keydown", { key, isComposing: true, bubbles: true, cancelable: true }),
        );
    }
    document
      .getElementById("search-input")
      .dispatchEvent(
        new KeyboardEvent("keydown", {
          key: "Enter",
          keyCode: 229,
          bubbles: true,
          cancelable: true,
        }),
      );
    // 索引が届き、それを待っていた検索が済んだとき。
    window.settled = new Promise((done) => {
      document
        .querySelector('script[src*="search-data"]')
        .addEventListener("load", () => setTimeout(done));
    });
  });
  assert.ok(await page.evaluate(() => !window.searchData));
  deliver();
  await page.evaluate(() => window.settled);
  assert.equal(await status(page), "");
  assert.ok(await page.locator("#search").isVisible());
  assert.equal(await page.evaluate(() => document.activeElement.id), "search-input");
  await client.send("Input.insertText", { text: "二重取得" });
  await page.waitForSelector("#search-results a");
  assert.equal(await page.inputValue("#search-input"), "二重取得");
});

test("索引は、初めて開くまで読まない。読めなければ、そう言う", async (t) => {
  const page = await book.page(t);
  const asked = [];
  let broken = true;
  await page.route("**/search-data*", (route) => {
    asked.push(route.request().url());
    return broken ? route.abort() : route.continue();
  });
  // 混んだマシンでは、通信が止んでもスクリプトがまだ動いていないので、両方を待つ。
  await page.goto(book.url("fencing.html"));
  await page.networkIdle();
  assert.deepEqual(asked, []);
  await page.keyboard.press("/");
  await page.waitForFunction(() =>
    document.getElementById("search-status").textContent.includes("読めない"),
  );
  broken = false;
  await page.fill("#search-input", "リース");
  await page.waitForSelector("#search-results a");
  assert.equal(asked.length, 2);
});

test("file:// でも、探して飛べる", async (t) => {
  const page = await book.page(t);
  await open(page, file("fencing.html"));
  await type(page, "二重取得");
  await page.locator("#search-results a").nth(3).click();
  await page.waitForSelector("mark.hit:visible");
  assert.ok(page.url().startsWith("file:"));
  await page.keyboard.press("Escape");
  assert.equal(await page.locator("mark").count(), 0);
});

test("索引の指す見出しは、すべてページにある", async () => {
  const data = (await readdir(join(folder, "target"))).find((name) =>
    name.startsWith("search-data"),
  );
  const [line] = (await readFile(join(folder, "target", data), "utf8")).split("\n");
  const { pages } = JSON.parse(line.slice(line.indexOf("{"), -1));
  assert.deepEqual(
    pages.map(([path]) => path),
    await chapters(),
  );
  for (const [path, , sections, terms] of pages) {
    const html = await readFile(join(folder, path), "utf8");
    assert.equal(terms.length > 0, path === GLOSSARY, path);
    for (const id of [...sections.map(([id]) => id), ...terms.map(({ id }) => id)])
      assert.ok(!id || html.includes(` id="${id}"`), `${path} に #${id} がない`);
  }
});

const TRIAL = `# 試しのページ

## 行の切れ目

改行をまたぐ言葉の
続きを探す。英語の wild
goose も探す。**強調**と\`inlineCode\`と[リンク](glossary.md)をまたぐ。

全角の（カッコ）と半角ｶﾅの資源。キーとキャッシュ。block と unlock と RedLock。コンピューターとコンピュータ、コンピュータ室。trial_name と trialName。

段落の終わり
末尾

| 甲の欄 | 乙の欄 |
|---|---|
| 左端 | 右端 |

\`\`\`rust,ignore
{{#include ../crates/chapters/fencing/src/store.rs}}
\`\`\`

<figure><svg viewBox="0 0 1 1" role="img"><title>絵の題だけの言葉</title><desc>絵の説明だけの言葉</desc><text>絵の字だけの言葉</text></svg><script type="application/json">{"値だけの言葉": 1}</script><figcaption>キャプションの言葉</figcaption><details><summary>畳んだ題</summary><p>畳んだ中の言葉</p></details></figure>

<pre><code>上の行&#10;下の行</code></pre>

## 揃う段落

甲乙丙だけがある。

<div style="height: 3000px"></div>

甲乙丙と丁戊己がある。
`;

test("原稿の改行・字の幅・要素の切れ目・絵・埋め込んだ値を、正しく扱う", async (t) => {
  const copied = await copy(t);
  await writeFile(join(copied, "book/trial.md"), TRIAL);
  await appendFile(join(copied, "book/SUMMARY.md"), "\n[試し](trial.md)\n");
  await promisify(execFile)(workbook, ["build"], { cwd: copied });
  const page = await book.page(t);
  await open(page, pathToFileURL(join(copied, "target/book/trial.html")).href);
  const expected = {
    言葉の続きを探す: 1,
    "wild goose": 1,
    強調とinlinecodeとリンクをまたぐ: 1,
    "(カッコ)": 1,
    "（カッコ）": 1,
    半角カナ: 1,
    カナの資源: 1,
    キーと: 1,
    終わり末尾: 1,
    乙の欄: 1,
    キャプションの言葉: 1,
    畳んだ題: 1,
    畳んだ中の言葉: 1,
    "return Reply::Stale": 1,
    甲の欄乙の欄: 0,
    左端右端: 0,
    上の行下の行: 0,
    "資源。キーとキャッシュ。blockと": 1,
    キャッシュキー: 0,
    絵の題: 0,
    絵の説明: 0,
    絵の字: 0,
    値だけ: 0,
    題畳んだ中: 0,
    "goose wild": 0,
    "言葉の 続きを 探す": 1,
  };
  for (const [words, count] of Object.entries(expected)) {
    // 囲めば、見つからなくても、直して探さない。
    for (const asked of count ? [words, `「${words}」`, `"${words}`] : [`「${words}」`]) {
      await type(page, asked);
      const results = await shown(page);
      assert.equal(results.filter(({ path }) => path === "trial.html").length, count, asked);
      await clear(page);
    }
  }
  for (const [words, marked] of [
    ["キー", ["キー"]],
    ["lock", ["Lock"]],
    ["左端右端", []],
    ["上の行下の行", []],
    ["言葉の続き", ["言葉の\n続き"]],
    ["コンピューター", ["コンピューター", "コンピュータ", "コンピュータ"]],
    ["trialName", ["trial_name", "trialName"]],
    ["trial_name", ["trial_name", "trialName"]],
    ["ｺﾝﾋﾟｭｰﾀ", ["コンピューター", "コンピュータ", "コンピュータ"]],
  ]) {
    await page.goto(`${pathToFileURL(join(copied, "target/book/trial.html")).href}?q=${words}`);
    assert.deepEqual(await page.locator("mark.hit").allTextContents(), marked, words);
  }
  // 言葉がいくつもあれば、揃っている段落まで送る。
  await page.goto(
    `${pathToFileURL(join(copied, "target/book/trial.html")).href}?q=甲乙丙 丁戊己#揃う段落`,
  );
  await page.waitForFunction(() => {
    const { top, bottom } = [...document.querySelectorAll("mark.hit")]
      .at(-1)
      .getBoundingClientRect();
    return top > 0 && bottom < innerHeight;
  });
});
