// 打った言葉や文に当たる節を見つける。索引と 1 つのファイルにまとめ、検索を初めて開いたときにだけ読む。
// 索引と、search.js の比べ方を受け取り、問いに答える関数を返す。
"use strict";
window.searchFind = ({ pages, aliases }, matching) => {
  const { JAPANESE, fold, escape, bare, split, isQuoted, patternsOf, has } = matching;
  const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

  // ── 節 ──

  /** 探す単位。`defined` は、その節が説明している言葉である。 */
  const entries = [];
  /** 用語集の行。 */
  const glossary = [];

  function addEntry(entry, defined) {
    const folded = {
      title: fold(entry.title),
      heading: fold(entry.heading),
      text: fold(entry.text),
    };
    const whole = Object.values(folded).join("\n");
    entries.push({ ...entry, folded, whole, bare: bare(whole), defined: defined.map(fold) });
  }

  for (const [path, title, sections, terms] of pages) {
    // 用語集の 1 行は、用語を見出しとする節とみなす。
    for (const { id, yomi, cells } of terms) {
      const [term, english, text] = cells;
      const heading = term === english ? term : `${term}(${english})`;
      addEntry({ path, title, id, heading, text, isTerm: true }, [term]);
      glossary.push({ term, english, yomi });
    }
    for (const [id, heading, text, defined = []] of sections) {
      addEntry({ path, title, id, heading, text, isTerm: false }, defined);
    }
  }

  /** 文献の題や解答のコードは、言葉がそろっても、問いには答えない。 */
  const isWeak = ({ path }) => /^(?:references|solutions|glossary)\./.test(path);

  /** 節が説明している言葉の 1 つに、ちょうど当たるか。 */
  const explains = (entry, pattern) =>
    entry.defined.some((term) => term.match(pattern.regex)?.[0] === term);

  /** その話の濃さ。言葉を説明している節を重く、長さのわりに何度も出てくる節を次に重くみる。 */
  function weigh(entry, patterns) {
    const weights = patterns.map((pattern) => {
      const times = entry.bare.split(pattern.bare).length - 1;
      const density = times / (times + 1 + entry.bare.length / 500);
      return density + (explains(entry, pattern) ? 2 : 0);
    });
    // 文献の一覧と、用語集の見出しは、終わりに置く。
    const isList = ["references.html", "glossary.html"].includes(entry.path);
    return sum(weights) - (isList ? patterns.length : 0);
  }

  /** 当たり方の順位。小さいほうが先に並ぶ。当たらなければ null である。 */
  function rank(entry, patterns) {
    const { title, heading, text } = entry.folded;
    const rest = patterns.filter((pattern) => !has(heading, pattern));
    // 用語集の項目
    if (entry.isTerm) return rest.length === 0 ? 0 : null;
    // 言葉を説明しているか、見出しに持つ節
    if (rest.every((pattern) => explains(entry, pattern))) return 1;
    // 章の題と見出しに分けて持つ節
    if (rest.length < patterns.length && rest.every((pattern) => has(title, pattern))) return 2;
    // 本文に持つ節
    return rest.every((pattern) => has(text, pattern)) ? 3 : null;
  }

  function sift(words) {
    const patterns = patternsOf(words);
    if (patterns.length === 0) return [];
    const found = entries
      .filter((entry) => patterns.every((pattern) => entry.bare.includes(pattern.bare)))
      .map((entry) => ({ entry, rank: rank(entry, patterns) }))
      .filter(({ rank }) => rank !== null)
      .map(({ entry, rank }) => ({ entry, rank, weight: weigh(entry, patterns) }))
      .sort((a, b) => a.rank - b.rank || b.weight - a.weight)
      .map(({ entry }) => entry);
    if (!found[0]?.isTerm) return found;
    // 用語集の項目があれば、用語集のページそのものは要らない。
    return found.filter(({ path, isTerm }) => isTerm || path !== found[0].path);
  }

  /** 1 つの問いの中では、同じ言葉を二度は探さない。 */
  const sifted = new Map();

  /** `words` のすべてがそろう節。よいものから並ぶ。 */
  function find(words) {
    if (!sifted.has(words)) sifted.set(words, sift(words));
    return sifted.get(words);
  }

  const isInBook = (words) => find(words).length > 0;
  /** 当たりは、節と、その中で印をつける言葉の組である。 */
  const hitsFor = (words) => find(words).map((entry) => ({ words, entry }));

  // ── 言い換え ──
  // 読者は、本の言葉で探すとは限らない。別名の表は aliases.toml にある。

  /** 平仮名と片仮名、大文字と小文字、空白と記号、英語の複数形を区別しないキー。 */
  function keyOf(text) {
    const KATAKANA_OFFSET = 0x60;
    return fold(text)
      .toLowerCase()
      .replace(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt() - KATAKANA_OFFSET))
      .replace(/[^\p{L}\p{N}]|ー$/gu, "")
      .replace(/(?<=[a-z]{3})s$/, "");
  }

  const { common, kinds: cardSigns, ...aliasTables } = aliases;
  const commonWords = new Set(common.split("、"));

  /** キーから別名を引く。`name` は読者の言葉で、`to` は本の言葉である。 */
  const aliasByKey = new Map();
  const addAlias = (kind, name, to) => aliasByKey.set(keyOf(name), { kind, name, to });
  // 用語集の英語と読みも、別名とみなす。
  for (const { term, english, yomi } of glossary) {
    for (const name of english.split(" / ").filter(Boolean)) addAlias("called", name, term);
    if (yomi) addAlias("written", yomi, term);
  }
  for (const [kind, table] of Object.entries(aliasTables)) {
    for (const [to, names] of Object.entries(table)) {
      for (const name of names.split("、")) addAlias(kind, name, to);
    }
  }
  // 用語集の見出しは、本の言葉なので、別名とはみなさない。
  for (const { term } of glossary) aliasByKey.delete(keyOf(term));

  let spellings;

  /** 本に出てくる用語と、片仮名と英字の語。キーから、初めに出てくる綴りを引く。 */
  function vocabulary() {
    const wordsIn = ({ whole, heading, isTerm }) =>
      isTerm
        ? heading.split(/[()]/)
        : (whole.match(/[ァ-ヺー]{3,}|[A-Za-z][A-Za-z0-9]{3,}/g) ?? []);
    spellings ??= new Map(
      [...new Set(entries.flatMap(wordsIn))].reverse().map((word) => [keyOf(word), word]),
    );
    return spellings;
  }
  // 作るのに時間がかかるので、読者が打っている間に済ませる。
  window.requestIdleCallback?.(vocabulary);

  const bookSpelling = (word) => aliasByKey.get(keyOf(word))?.to ?? vocabulary().get(keyOf(word));

  /** 打ちかけの別名。 */
  function completeAlias(text) {
    const key = keyOf(text);
    if (key.length < 2 || vocabulary().has(key)) return undefined;
    return aliasByKey.get([...aliasByKey.keys()].find((name) => name.startsWith(key)));
  }

  /** 言葉の並びを、長い別名から順に置き換える。別名でない言葉は、`to` だけを持つ。 */
  function applyAliases(words) {
    for (let size = words.length; size > 0; size -= 1) {
      for (let start = 0; start + size <= words.length; start += 1) {
        const run = words.slice(start, start + size);
        const alias = aliasByKey.get(keyOf(run.join("")));
        if (!alias || run.some(isQuoted)) continue;
        return [
          ...applyAliases(words.slice(0, start)),
          alias,
          ...applyAliases(words.slice(start + size)),
        ];
      }
    }
    return words.map((to) => ({ to }));
  }

  /** 問いを、別名で言い換える。本にない問いは、全体を打ちかけの別名とみてもよい。 */
  function rephrase(text) {
    const words = split(text);
    const mayBeUnfinished =
      !isInBook(text) && !words.some(isQuoted) && !aliasByKey.has(keyOf(words.join("")));
    const completed = mayBeUnfinished && completeAlias(words.join(""));
    return completed ? [completed] : applyAliases(words);
  }

  /** 違う 2 つの語が、最初の字のほかの 1 字だけ、違うか、多いか、足りないか、隣と入れ替わっているか。 */
  function isTypo(a, b) {
    if (Math.abs(a.length - b.length) > 1 || a[0] !== b[0]) return false;
    // 前と後ろから、同じところを除く。
    const shorter = Math.min(a.length, b.length);
    let head = 0;
    while (head < shorter && a[head] === b[head]) head += 1;
    let tail = 0;
    while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail += 1;
    const restOfA = a.slice(head, a.length - tail);
    const restOfB = b.slice(head, b.length - tail);
    if (restOfA.length < 2 && restOfB.length < 2) return true;
    return restOfA.length === 2 && restOfA === restOfB[1] + restOfB[0];
  }

  /** 漢字を含む語の、送りがなと「の」だけが違う、本での綴り。 */
  function withOtherKana(word) {
    if (word.length >= 12 || !/^[\p{L}\p{N}]*\p{sc=Han}[\p{L}\p{N}]*$/u.test(word)) {
      return undefined;
    }
    const loose = new RegExp([...word].join("[ぁ-ん]{0,2}"), "u");
    const entry = entries.find(({ folded }) => loose.test(folded.text));
    return entry?.folded.text.match(loose)[0];
  }

  /** 打ち間違えた語の、本での綴り。短い語は、別の語と 1 字しか違わないことが多いので、直さない。 */
  function withoutTypo(word) {
    const key = keyOf(word);
    if (key.length < 4) return undefined;
    const meant = [...aliasByKey.keys(), ...vocabulary().keys()].find((known) =>
      isTypo(key, known),
    );
    return meant && bookSpelling(meant);
  }

  /** 続けて打った片仮名の語を、本にある語に切る。 */
  function cutKatakana(word) {
    if (word.length < 5 || bookSpelling(word)) return [word];
    for (let length = word.length - 2; length > 1; length -= 1) {
      const head = word.slice(0, length);
      if (!bookSpelling(head)) continue;
      const rest = cutKatakana(word.slice(length));
      if (rest.every(bookSpelling)) return [head, ...rest];
    }
    return [word];
  }

  /** 続けて打った漢字の語を、本にある 2 字の語に切る。 */
  function cutKanji(word) {
    if (word.length < 3) return [word];
    const appears = (part) => entries.some((entry) => entry.bare.includes(part));
    if (appears(word.slice(0, 2))) return [word.slice(0, 2), ...cutKanji(word.slice(2))];
    // 「再取得」「別接続」の 1 字目は、それだけで切り離す。
    if (appears(word.slice(1, 3))) return [word[0], ...cutKanji(word.slice(1))];
    return [word];
  }

  const cut = (word) => (/^[ァ-ヺー]+$/.test(word) ? cutKatakana(word) : cutKanji(word));

  /** 本にない 1 語を、本にある言葉に直す。直せなければ、そのまま返す。 */
  function mend(word) {
    if (isQuoted(word) || isInBook(word)) return word;
    // パッケージ名つきの長い名前は、終わりだけが本に出てくる。
    const lastName = word.match(/^[\w.$:]+[.$:](\w+)$/)?.[1];
    if (lastName) return mend(lastName);
    const respelled = bookSpelling(word) || withOtherKana(word) || withoutTypo(word);
    if (respelled) return respelled;
    return /^(?:\p{sc=Han}+|[ァ-ヺー]+)$/u.test(word) ? cut(word).join(" ") : word;
  }

  // ── 障害のカード ──
  // カードに載せたメッセージか、その型の言い方(aliases.toml の kinds)を、長く含むカードを選ぶ。

  /** 英字の言い方は、語の全体にだけ当てる。語尾は変わってよい(retr は retrying に当たる)。 */
  function asWholeWord(source) {
    const EDGE = String.raw`(?!(?<=\w)\w)`;
    const ENDING = "(?:e?[sd]?|y|ie[sd]|y?ing|(?:at)?ions?|al|ly|cy)";
    return new RegExp(`${EDGE}(?:${source})${ENDING}${EDGE}`, "iu");
  }

  /** カードに載せたメッセージ。行の頭から出どころの括弧までにあり、省略(...)で分けた長い部分だけを使う。 */
  function messagesOn(card) {
    const messages = card.folded.text.match(/^[ -~]{12,}(?=\()/gm) ?? [];
    const pieces = messages.flatMap((message) => message.split("..."));
    return pieces.filter((piece) => piece.length > 12).map((piece) => piece.trim());
  }

  const cards = entries
    .filter(({ path, id }) => path === "incident_cards.html" && cardSigns[id])
    .map((entry) => {
      const sources = [...messagesOn(entry).map(escape), ...cardSigns[entry.id].split("、")];
      return { entry, signs: sources.map(asWholeWord) };
    });

  /** 当たった語句の点。長いほど確かだが、1 つで決めるのは英語のメッセージだけにする。和字は、2 字に数える。 */
  function pointsFor(phrase) {
    const width = sum(Array.from(phrase, (letter) => (JAPANESE.test(letter) ? 2 : 1)));
    return Math.min(width, JAPANESE.test(phrase) ? 12 : 30);
  }

  /** 問いに合うカードの当たりを、点の高い順に 2 枚まで返す。 */
  function cardsFor(text) {
    // 例外の名前は、起きたことを述べているので、語に分けても試す。
    const spelledOut = text.replace(/\b\w+(?:Exception|Error)\b/g, (name) =>
      name.replace(/(?<=[a-z])(?=[A-Z])/g, " "),
    );
    const hits = cards.map(({ entry, signs }) => {
      const phrases = signs.flatMap(
        (sign) => (text.match(sign) ?? spelledOut.match(sign))?.[0] ?? [],
      );
      return { entry, words: `"${phrases[0]}"`, points: sum(phrases.map(pointsFor)) };
    });
    return hits
      .filter(({ points }) => points > 0)
      .sort((a, b) => b.points - a.points)
      .slice(0, 2);
  }

  /** 1 つの短い言い方(「同時に」、lost)だけで選んだカードは、ロックやジョブの話のときにだけ確かとみなす。 */
  const isSure = (card, text) =>
    card.points >= 8 || /lock|job|leader|message|ロック|ジョブ|リーダー|メッセージ/i.test(text);

  // ── 文 ──
  // 文を言葉に切り、珍しい言葉が多くそろう節から並べる。どの言葉も、欠けていてよい。

  /** 文の中の言葉。送りがなと助詞は捨てるので、「消える」と「消えた」の違いは効かない。 */
  function wordsOf(text) {
    const runs = text.match(/べき等|\p{sc=Han}{2,}|[ァ-ヺ][ァ-ヺー]+|[A-Za-z][\w-]+/gu) ?? [];
    const words = runs.flatMap((run) => (/^\w/.test(run) || isInBook(run) ? run : cut(run)));
    return words.filter((word) => word.length > 1 && !commonWords.has(word.toLowerCase()));
  }

  /** 文の中の言葉のうち、本にないものを別名で言い換え、重複を除いたもの。 */
  function termsOf(text) {
    const inBookWords = (word) =>
      isInBook(word) ? word : (aliasByKey.get(keyOf(word))?.to ?? word);
    return [...new Set(wordsOf(text).map(inBookWords))];
  }

  /** `count` 個の節に出てくる言葉の珍しさ。本にない言葉は、いちばん珍しい言葉に数える。 */
  const rarity = (count) => Math.log(1 + entries.length / Math.max(count, 1));

  /** 問いの言葉が、珍しさで量って半分以上、その節にあるか。 */
  function covers(entry, text) {
    const worth = (words) => sum(words.map((word) => rarity(find(word).length)));
    const words = termsOf(text);
    const present = words.filter((word) => find(word).includes(entry));
    return 2 * worth(present) >= worth(words);
  }

  /** 言葉 `words` に近い節の当たりを、10 個まで返す。 */
  function nearest(words) {
    const scores = new Map();
    for (const word of words) {
      const patterns = patternsOf(word);
      const found = find(word).filter((entry) => !isWeak(entry));
      for (const entry of found) {
        const score = scores.get(entry) ?? { entry, matched: [], points: 0 };
        const isTitled = patterns.every((pattern) =>
          has(entry.folded.title + entry.folded.heading, pattern),
        );
        const closeness = (isTitled ? 1.5 : 0.5) + Math.min(weigh(entry, patterns), 1);
        score.points += rarity(found.length) * closeness;
        score.matched.push(word);
        scores.set(entry, score);
      }
    }
    const best = [...scores.values()].sort((a, b) => b.points - a.points).slice(0, 10);
    return best.map(({ entry, matched }) => ({ entry, words: matched.join(" ") }));
  }

  /** 述語か助詞があるものと、3 語以上のものを、文とみなす。コマンドのように、そのまま本にあるものは除く。 */
  function isSentence(text) {
    const count = wordsOf(text).length;
    if (count < 2) return false;
    if (/[はがをにでと]|[ぁ-ん][?!。]?$/.test(text)) return true;
    return count > 2 && split(text).length !== 2 && !isInBook(`"${text}"`);
  }

  // ── 答え ──

  /** 囲んで打った言葉は、そのまま見せる。 */
  const quote = (text) => (isQuoted(text) ? text : `「${text}」`);
  const quoteEach = (text) => split(text).map(quote).join("");

  const ALIAS_NOTES = {
    called: ({ name, to }) => `「${name}」は、この本では${quoteEach(to)}と呼ぶ。`,
    treated: ({ name, to }) =>
      `「${name}」のことは、${quoteEach(to)}の出てくるところに書いてある。`,
    written: ({ name, to }) => `「${name}」を、${quoteEach(to)}で探した。`,
  };

  function noteMissing(words) {
    if (words.length === 0) return "";
    return `${words.map(quote).join("")}はこの本に出てこないので、除いて探した。`;
  }

  /** 文には、近い順で答える。言葉がすべてそろうだけの節は、長いコードのことが多いので、あとに回す。 */
  function answerSentence(text) {
    const words = termsOf(text);
    const near = nearest(words);
    const literal = hitsFor(text);
    const titled = literal.filter(({ entry }) => bare(entry.folded.heading).includes(bare(text)));
    const missing = words.filter((word) => !isInBook(word));
    const note = near.length > 0 ? `${noteMissing(missing)}言葉の近い順に並べた。` : "";
    return { note, hits: [...titled, ...near, ...literal] };
  }

  /** 言葉のそろう節 `hits` だけでは足りず、文としても探すべきか。 */
  function needsMore(text, hits) {
    const words = split(text);
    if (words.every(isQuoted)) return false;
    if (words.length > 1) return hits.filter(({ entry }) => !isWeak(entry)).length < 3;
    if (hits.length > 0) return false;
    if (/[ぁ-ん]|Exception|Error/.test(text)) return true;
    // 1 語の半分だけが本にあるときは、別の話である(機械学習)。
    const parts = wordsOf(text);
    return parts.length > 1 && parts.every(isInBook);
  }

  /** 1 語か 2 語には、すべてがそろう節で答える。なければ綴りを直し、本にない言葉を除く。 */
  function answerWords(text) {
    const words = split(text);
    const mended = isInBook(text) ? words : words.map(mend);
    const missing = mended.filter((word) => !isInBook(word));
    const kept = mended.filter(isInBook).join(" ");
    // 漢字の続く言葉は、全体が本になくても、文としてなら探せるので、除かない。
    const isCompound = (word) => /\p{sc=Han}/u.test(word) && wordsOf(word).length > 1;
    const hits = missing.some(isCompound) ? [] : hitsFor(kept);
    const more = needsMore(text, hits) ? answerSentence(text) : { hits: [] };
    if (hits.length === 0) return more;

    let note = "";
    if (missing.length > 0) note = noteMissing(missing);
    else if (kept !== words.join(" ")) {
      note = `${quote(text)}は見つからないので、${quoteEach(kept)}で探した。`;
    } else if (more.hits.length > 0) {
      note = `言葉の揃う ${hits.length} 節のあとに、近いものを並べた。`;
    }
    return { note, hits: [...hits, ...more.hits], isExact: missing.length === 0 };
  }

  /** 問いの全体が別名のときと、当たりの少ない言葉の並びに別名があるときは、言い換えても探す。 */
  function answerAliases(text, isAsking) {
    const parts = rephrase(text);
    const used = parts.filter(({ name }) => name);
    const isWorthTrying = parts.length === 1 || (!isAsking && find(text).length <= 3);
    if (used.length === 0 || !isWorthTrying) return { hits: [] };
    return {
      notes: used.map((alias) => ALIAS_NOTES[alias.kind](alias)),
      hits: hitsFor(parts.map(({ to }) => to).join(" ")),
    };
  }

  /** 同じ節の当たりは、初めのものだけを残す。 */
  function distinct(hits) {
    const firsts = new Map();
    for (const hit of hits) {
      if (!firsts.has(hit.entry)) firsts.set(hit.entry, hit);
    }
    return [...firsts.values()];
  }

  /** `notes` は、ほかの言葉で探したことと次に打つものを伝える文で、`isPoor` は、よく合う節がないことを表す。 */
  return function answer(query) {
    sifted.clear();
    const text = fold(query).slice(0, 500);
    if (!text) return { notes: [], hits: [] };

    const isLiteral = split(text).every(isQuoted);
    const isAsking = !isLiteral && isSentence(text);
    const own = isAsking ? answerSentence(text) : answerWords(text);
    const aliased = answerAliases(text, isAsking);
    // 用語を引いた読者は、障害の最中とは限らない。
    const incidents = isLiteral || find(text)[0]?.isTerm ? [] : cardsFor(text);

    // 言い換えた当たりの初めの 3 つは、読者の言葉の当たり 2 つごとに挟む。
    const woven = aliased.hits
      .slice(0, 3)
      .flatMap((hit, index) => [hit, ...own.hits.slice(2 * index, 2 * index + 2)]);
    const rest = isInBook(text) ? [] : aliased.hits;
    const hits = distinct([...incidents, ...woven, ...own.hits, ...rest]);
    if (hits.length === 0) {
      const advice = "短くするか、別の言葉で探す。言葉の意味は「用語集」にある。";
      return { notes: [`${quote(query)}は、この本に出てこない。${advice}`], hits, isPoor: true };
    }

    if (aliased.hits.length > 0) return { notes: aliased.notes, hits };
    const notes = own.note ? [own.note] : [];
    const isGood =
      own.isExact ||
      incidents.some((card) => isSure(card, text)) ||
      hits.slice(0, 3).some(({ entry }) => covers(entry, text));
    return isGood
      ? { notes, hits }
      : { notes: ["よく合う節はない。", ...notes], hits, isPoor: true };
  };
};
