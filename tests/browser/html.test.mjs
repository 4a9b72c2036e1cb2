// ビルドした HTML を読むだけで分かること。ブラウザは使わない。
import assert from "node:assert/strict";
import { test } from "node:test";
import { chapters, chaptersWith, manuscriptOf, readBuilt, readSource } from "./lib/site.mjs";

/** `text` の中で `pattern` に当たるところの、1 つ目の括弧の中身。 */
const captures = (text, pattern) => Array.from(text.matchAll(pattern), (match) => match[1]);
const withoutTags = (html) => html.replace(/<[^>]*>/g, "");

// クラスの名前が変わると、probes/ の検査は、何も調べずに通ってしまう。
test("ページの中の検査が探すクラスは、本にある", () => {
  for (const name of ["dg", "gr-line", "tl-forms", "tl-band", "tl-barrier", "tl-lost", "wraps"]) {
    const pattern = new RegExp(`class="([^"]* )?${name}[ "]`);
    assert.ok(
      chapters.some((chapter) => pattern.test(readBuilt(chapter))),
      name,
    );
  }
});

test("ページごとに、ほかと違う説明がある", () => {
  const seen = new Set();
  for (const name of chapters) {
    const [description] = captures(readBuilt(name), /<meta name="description" content="([^"]*)">/g);
    assert.ok(description.length >= 10 && description.length <= 160, `${name}: ${description}`);
    assert.ok(!seen.has(description), `${name}: ほかのページと同じ説明である`);
    seen.add(description);
  }
});

/** 題の上に書かれた、部と章の番号。部の前書きがあれば、その題を先に置く。 */
function locatorsIn(name) {
  const pattern =
    /(?:<p class="opening-title">(.*?)<\/p>[^]*?<\/div>\s*)?<p class="locator"[^>]*>(.*?)<\/p>\s*<h1/g;
  return Array.from(readBuilt(name).matchAll(pattern), ([, opening, words]) =>
    withoutTags(opening ? `${opening}(前書き)${words}` : words),
  );
}

/** SUMMARY.md から求めた、ページの名前と、題の上にあるべき言葉。 */
function* expectedLocators() {
  let part = "";
  let isFirstOfPart = false;
  let chapter = { number: 0 };
  // 1 行目は目次の題で、部ではない。
  for (const line of readSource("book/SUMMARY.md").split("\n").slice(1)) {
    // 見出しは部を始め、区切り線は部を終える。
    if (line === "---" || line.startsWith("# ")) {
      part = line === "---" ? "" : line.slice(2);
      isFirstOfPart = true;
    }
    const [, bullet, title, stem] = line.match(/^( *- )?\[(.*)\]\((.*)\.md\)/) ?? [];
    if (!stem) continue;

    let words = part;
    // 章に番号があるのは、「第 I 部」などの中だけである。字下げした項目は、章の続きのページである。
    if (part.startsWith("第")) {
      if (bullet === "- ") chapter = { number: chapter.number + 1, title, subpage: 0 };
      if (isFirstOfPart) words += "(前書き)";
      words += ` 第 ${chapter.number} 章`;
      if (chapter.subpage > 0) words += ` ${chapter.title} ${chapter.number}.${chapter.subpage}`;
      chapter.subpage += 1;
    }
    isFirstOfPart = false;
    yield { name: `${stem}.html`, locators: words ? [words] : [] };
  }
}

test("題の上の部と章の番号は、印刷用のページでも SUMMARY.md と合い、部の最初の章には前書きがある", () => {
  const expected = [...expectedLocators()];
  for (const { name, locators } of expected) assert.deepEqual(locatorsIn(name), locators, name);
  assert.deepEqual(
    locatorsIn("print.html"),
    expected.flatMap(({ locators }) => locators),
  );
});

test("差し込んだコードには、ファイルの名前がある", () => {
  for (const name of chaptersWith('class="file"')) {
    const named = captures(readBuilt(name), /class="file"[^>]*>(.*?)<\/p>/g).map(withoutTags);
    const included = captures(manuscriptOf(name), /^```(?!text)\S+\n\{\{#include \.\.\/([^:}]+)/gm);
    // 端末に打つコマンドには、名前をつけない。
    for (const path of included.filter((path) => !path.endsWith(".sh"))) {
      const index = named.findIndex((text) => text.startsWith(path));
      assert.ok(index >= 0, `${name}: ${path} に名前がない`);
      // 同じファイルを何度も差し込むなら、名前もその数だけ要る。
      named.splice(index, 1);
    }
  }
});

test("予想の答えを決める図は、その予想より前に置かれていない", () => {
  let claims = 0;
  for (const name of chapters) {
    const manuscript = manuscriptOf(name);
    const [chapter] = name.split(/[_.]/);
    const qualify = (story) => (story.includes("::") ? story : `${chapter}::${story}`);
    // 予想は、答えを決める筋書きを「もし:」の行で指す。
    for (const claim of manuscript.matchAll(/^もし: (\S+)/gm)) {
      const [, story] = claim;
      const before = manuscript.slice(0, claim.index);
      const earlier = captures(before, /\{\{#timeline (\S+)/g).map(qualify);
      assert.ok(!earlier.includes(qualify(story)), `${name}: ${story} の図を、予想のあとに移す`);
      claims += 1;
    }
  }
  assert.ok(claims > 0);
});
