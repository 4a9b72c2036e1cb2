/* 打った言葉や文に当たる節を見つける。索引と 1 つのファイルにまとめ、検索を初めて開いたときにだけ読む。 */
"use strict";
window.searchFind = ({ pages, aliases }, { WIDE, fold, bare, split, isQuoted, patterns, has }) => {
  /* 用語集の 1 行は、用語を見出しとする節とみなす。 */
  const entries = pages.flatMap(([path, title, sections, terms = []]) => [
    ...terms.map(({ id, cells: [term, english, text] }) => ({
      path,
      title,
      id,
      heading: term === english ? term : `${term}(${english})`,
      text,
      defined: [term],
      isTerm: true,
    })),
    ...sections.map(([id, heading, text, defined = []]) => ({
      path,
      title,
      id,
      heading,
      text,
      defined,
    })),
  ]);
  for (const entry of entries) {
    entry.folded = [entry.title, entry.heading, entry.text].map(fold);
    entry.bare = bare(entry.folded.join("\n"));
    entry.defined = entry.defined.map(fold);
  }

  const includes = (entry, all) => all.every((one) => entry.bare.includes(one.bare));

  /* ── 当たる節 ── */

  /* 説明している言葉の 1 つが、ちょうど当たるか。 */
  const explains = (defined, one) => defined.some((term) => term.match(one.regex)?.[0] === term);

  function occurrences(text, word) {
    if (!word) return text.length - 1;
    let times = 0;
    for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + word.length))
      times += 1;
    return times;
  }

  /* その話の濃さ。言葉を説明している節を重く、長さのわりに何度も出てくる節を次に重くみる。文献の一覧と、用語集の見出しは、終わりに置く。 */
  const weight = ({ path, bare, defined }, all) =>
    all.reduce(
      (sum, one) => {
        const times = occurrences(bare, one.bare);
        return sum + 2 * explains(defined, one) + times / (times + 1 + bare.length / 500);
      },
      ["references.html", "glossary.html"].includes(path) ? -all.length : 0,
    );

  /* 用語集の項目、言葉を説明しているか見出しに持つ節、章と見出しに分けて持つ節、本文に持つ節の順。当たらなければ -1。 */
  function rank({ folded: [title, heading, text], defined, isTerm }, all) {
    const inHeading = all.map((one) => has(heading, one));
    if (isTerm) return inHeading.every(Boolean) ? 0 : -1;
    if (all.every((one, i) => inHeading[i] || explains(defined, one))) return 1;
    if (inHeading.some(Boolean) && all.every((one, i) => inHeading[i] || has(title, one))) return 2;
    return all.every((one, i) => inHeading[i] || has(text, one)) ? 3 : -1;
  }

  /* 一度の検索の中では、同じ言葉を二度は探さない。 */
  const seen = new Map();
  const find = (words) => seen.get(words) ?? seen.set(words, sift(words)).get(words);

  function sift(words) {
    const all = patterns(words);
    const ranks = [[], [], [], []];
    for (const entry of entries.filter((entry) => all.length && includes(entry, all)))
      ranks[rank(entry, all)]?.push([weight(entry, all), entry]);
    const found = ranks.flatMap((rank) => rank.sort(([a], [b]) => b - a).map(([, entry]) => entry));
    /* 用語集の項目があれば、用語集のページそのものは要らない。 */
    return found[0]?.isTerm
      ? found.filter(({ path, isTerm }) => isTerm || path !== found[0].path)
      : found;
  }

  const holds = (words) => find(words).length > 0;

  /* ── 言い換え ── 読者は、本の言葉で探すとは限らない。別名の表は aliases.toml にある。 */

  /* かなの種類、大文字と小文字、空白と記号を区別しない引き方。 */
  const key = (text) =>
    fold(text)
      .toLowerCase()
      .replace(/[ァ-ヶ]/g, (c) => String.fromCharCode(c.charCodeAt() - 96))
      .replace(/[^\p{L}\p{N}]|ー$/gu, "")
      .replace(/(?<=[a-z]{3})s$/, "");

  /* 用語集の英語と読みも、別名とみなす。用語集の見出しは、本の言葉なので、別名とはみなさない。 */
  const { common, kinds, ...tables } = aliases;
  const fillers = new Set(common.split("、"));
  const terms = pages.flatMap(([, , , terms = []]) => terms);
  const own = new Set(terms.map(({ cells: [term] }) => key(term)));
  const ruled = terms
    .flatMap(({ yomi, cells: [to, english = ""] }) => [
      ...english.split(" / ").map((name) => ({ kind: "called", name, to })),
      { kind: "written", name: yomi, to },
    ])
    .filter(({ name }) => name);
  const listed = Object.entries(tables).flatMap(([kind, table]) =>
    Object.entries(table).flatMap(([to, all]) =>
      all.split("、").map((name) => ({ kind, name, to })),
    ),
  );
  const names = new Map(
    [...ruled, ...listed]
      .filter(({ name }) => !own.has(key(name)))
      .map((name) => [key(name.name), name]),
  );

  /* 打った言葉を、長い別名から順に引く。本にない言葉なら、打ちかけの別名とみて引く。 */
  function rename(words, isMissing) {
    for (let size = words.length; size; size -= 1) {
      for (let at = 0; at + size <= words.length; at += 1) {
        const part = words.slice(at, at + size);
        const wanted = part.some(isQuoted) ? "" : key(part.join(""));
        const begun =
          isMissing &&
          size === words.length &&
          wanted.length > 1 &&
          !vocabulary().has(wanted) &&
          [...names.keys()].find((name) => name.startsWith(wanted));
        const name = names.get(wanted) ?? names.get(begun);
        if (name) return [...rename(words.slice(0, at)), name, ...rename(words.slice(at + size))];
      }
    }
    return words.map((to) => ({ to }));
  }

  /* 本に出てくる、片仮名と英字の語と用語。 */
  let spellings;
  const vocabulary = () =>
    (spellings ??= new Map(
      entries
        .flatMap(({ folded, heading, isTerm }) =>
          isTerm
            ? heading.split(/[()]/)
            : (folded.join("\n").match(/[ァ-ヺー]{3,}|[A-Za-z][A-Za-z0-9]{3,}/g) ?? []),
        )
        .map((word) => [key(word), word])
        .reverse(),
    ));
  window.requestIdleCallback?.(vocabulary);
  const known = (word, wanted = key(word)) => names.get(wanted)?.to ?? vocabulary().get(wanted);

  /* 1 字だけ、違うか、多いか、足りないか、隣と入れ替わっているか。 */
  function slips(a, b) {
    if (Math.abs(a.length - b.length) > 1 || a.charCodeAt(0) !== b.charCodeAt(0)) return false;
    let [start, end] = [0, 0];
    while (a[start] === b[start]) start += 1;
    while (end < Math.min(a.length, b.length) - start && a.at(-1 - end) === b.at(-1 - end))
      end += 1;
    const [one, two] = [a, b].map((text) => text.slice(start, text.length - end));
    return (one.length < 2 && two.length < 2) || (one.length === 2 && one === two[1] + two[0]);
  }

  /* 本にない 1 語の、本での綴り。 */
  function respell(word) {
    if (known(word)) return known(word);
    /* 送りがなと「の」の違い。 */
    const loose =
      /^[\p{L}\p{N}]*\p{sc=Han}[\p{L}\p{N}]*$/u.test(word) &&
      word.length < 12 &&
      new RegExp([...word].join("[ぁ-ん]{0,2}"), "u");
    const spelled =
      loose && entries.find(({ folded }) => loose.test(folded[2]))?.folded[2].match(loose)[0];
    if (spelled) return spelled;
    /* 打ち間違い。 */
    const wanted = key(word);
    const slipped =
      wanted.length >= 4 &&
      [...names.keys(), ...vocabulary().keys()].find((one) => slips(wanted, one));
    return slipped ? known(slipped) : undefined;
  }

  /* 続けて打った漢字や片仮名の語を、本にある語に切る。切れなければ、そのまま返す。 */
  function cut(word) {
    const isKana = /^[ァ-ヺー]+$/.test(word);
    if (word.length < (isKana ? 5 : 3) || (isKana && known(word))) return [word];
    const isWord = (part) =>
      isKana ? known(part) : entries.some(({ bare }) => bare.includes(part));
    for (let at = isKana ? word.length - 2 : 2; at > 1; at -= 1) {
      const rest = isWord(word.slice(0, at)) && cut(word.slice(at));
      if (rest && (!isKana || rest.every(isWord))) return [word.slice(0, at), ...rest];
    }
    /* 「再取得」「別接続」の 1 字目。 */
    return !isKana && isWord(word.slice(1, 3)) ? [word[0], ...cut(word.slice(1))] : [word];
  }

  /* 本にない 1 語を、本にある言葉に直す。直せなければ、そのまま返す。 */
  function mend(word) {
    if (isQuoted(word) || holds(word)) return word;
    /* 長い名前は、終わりだけがログに出る。 */
    const last = word.match(/^[\w.$:]+[.$:](\w+)$/)?.[1];
    return last
      ? mend(last)
      : (respell(word) ??
          (/^(?:\p{sc=Han}+|[ァ-ヺー]+)$/u.test(word) ? cut(word).join(" ") : word));
  }

  /* ── 障害のカード ── カードに載せたメッセージか、その型の言い方(aliases.toml の kinds)を、長く含む順に 2 枚まで選ぶ。 */

  /* 英字の言い方は、語の全体にだけ当てる。語尾は変わってよい(retr は retrying に当たり、retrieving には当たらない)。 */
  const EDGE = "(?!(?<=\\w)\\w)";
  const whole = (sign) =>
    new RegExp(`${EDGE}(?:${sign})(?:e?[sd]?|y|ie[sd]|y?ing|(?:at)?ions?|al|ly|cy)${EDGE}`, "iu");
  /* 識別子は名前だが、例外の名前は起きたことを述べているので、語に分ける。 */
  const spellOut = (text) =>
    text.replace(/\b\w+(?:Exception|Error)\b/g, (name) =>
      name.replace(/(?<=[a-z])(?=[A-Z])/g, " "),
    );

  const cards = entries
    .filter(({ path, id }) => path === "incident_cards.html" && kinds[id])
    .map((entry) => {
      const logs = entry.folded[2]
        .split("\n")
        .flatMap((line) => line.match(/^[ -~]{12,}(?=\()/)?.[0].split("...") ?? []);
      const copied = logs
        .filter((log) => log.length > 12)
        .map((log) => log.trim().replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
      return { entry, signs: [...copied, ...kinds[entry.id].split("、")].map(whole) };
    });

  function cardsFor(text) {
    /* 長い語句ほど確かだが、1 つで決めるのはメッセージだけにする。和字は、英字の 2 字に数える。 */
    const length = (found) =>
      Math.min(
        [...found].reduce((sum, c) => sum + 1 + WIDE.test(c), 0),
        WIDE.test(found) ? 12 : 30,
      );
    const spelled = spellOut(text);
    const scored = cards.map(({ entry, signs }) => {
      const found = signs.flatMap((sign) => (text.match(sign) ?? spelled.match(sign))?.[0] ?? []);
      return { entry, found, points: found.reduce((sum, one) => sum + length(one), 0) };
    });
    return scored
      .filter(({ points }) => points)
      .sort((a, b) => b.points - a.points)
      .slice(0, 2);
  }

  /* ── 文 ── 文を言葉に切り、珍しい言葉が多く揃う節から並べる。どの言葉も、欠けていてよい。 */

  const HAN = /\p{sc=Han}/u;
  /* 送りがなと助詞は捨てるので、「消える」と「消えた」の違いは効かない。 */
  const wordsOf = (text) =>
    (text.match(/べき等|\p{sc=Han}{2,}|[ァ-ヺ][ァ-ヺー]+|[A-Za-z][\w-]+/gu) ?? [])
      .flatMap((run) => (/^\w/.test(run) || holds(run) ? run : cut(run)))
      .filter((word) => word.length > 1 && !fillers.has(word.toLowerCase()));
  /* 文献の題や解答のコードは、言葉が揃っても、問いには答えない。 */
  const isWeak = ({ path }) => /^(?:references|solutions|glossary)\./.test(path);

  const termsOf = (text) => [
    ...new Set(
      wordsOf(text).map((word) => (holds(word) ? word : (names.get(key(word))?.to ?? word))),
    ),
  ];

  /* 問いの言葉が、珍しさで量って半分以上、その節にあるか。本にない言葉は、いちばん珍しい言葉に数える。 */
  function covers(entry, text) {
    const rarity = (words) =>
      words.reduce((sum, word) => sum + Math.log(1 + entries.length / (find(word).length || 1)), 0);
    const words = termsOf(text);
    return 2 * rarity(words.filter((word) => find(word).includes(entry))) >= rarity(words);
  }

  function nearest(text) {
    const words = termsOf(text);
    const scored = new Map();
    for (const word of words) {
      const [all, found] = [patterns(word), find(word).filter((entry) => !isWeak(entry))];
      for (const entry of found) {
        const hit =
          scored.get(entry) ?? scored.set(entry, { entry, marks: [], points: 0 }).get(entry);
        const isTitled = all.every((one) => has(entry.folded[0] + entry.folded[1], one));
        hit.points +=
          Math.log(1 + entries.length / found.length) *
          (0.5 + isTitled + Math.min(weight(entry, all), 1));
        hit.marks.push(word);
      }
    }
    const near = [...scored.values()].sort((a, b) => b.points - a.points).slice(0, 10);
    return {
      missing: words.filter((word) => !holds(word)),
      near: near.map(({ marks, entry }) => [marks.join(" "), entry]),
    };
  }

  /* ── 答え ── */

  /* 空白で区切った言葉は、1 つずつ囲む。囲んで打ったものは、そのまま見せる。 */
  const quote = (words) =>
    split(words)
      .map((word) => (isQuoted(word) ? word : `「${word}」`))
      .join("");
  const cite = (query) => (isQuoted(query) ? query : `「${query}」`);
  const SAID = {
    called: ({ name, to }) => `「${name}」は、この本では${quote(to)}と呼ぶ。`,
    treated: ({ name, to }) => `「${name}」のことは、${quote(to)}の出てくるところに書いてある。`,
    written: ({ name, to }) => `「${name}」を、${quote(to)}で探した。`,
  };

  /* 当たりは、[印をつける言葉, 節] の組である。 */
  const search = (words) => find(words).map((entry) => [words, entry]);

  const dropped = (words) =>
    words.length ? `${words.map(cite).join("")}はこの本に出てこないので、除いて探した。` : "";

  /* 述語か助詞があるものと、3 語以上のものを、文とみなす。3 語以上でも、コマンドのようにそのまま本にあるものは除く。 */
  function isSentence(text) {
    const count = wordsOf(text).length;
    if (count < 2) return false;
    if (/[はがをにでと]|[ぁ-ん][?!。]?$/.test(text)) return true;
    return count > 2 && split(text).length !== 2 && !holds(`"${text}"`);
  }

  /* 文には、近い順で答える。言葉がすべて揃うだけの節は、長いコードのことが多いので、あとに回す。 */
  function bySentence(text) {
    const { near, missing } = nearest(text);
    const literal = search(text);
    const titled = literal.filter(
      ([
        ,
        {
          folded: [, heading],
        },
      ]) => bare(heading).includes(bare(text)),
    );
    return {
      note: near.length && `${dropped(missing)}言葉の近い順に並べた。`,
      hits: [...titled, ...near, ...literal],
    };
  }

  /* 1 語か 2 語には、すべてが揃う節で答える。なければ綴りを直し、本にない言葉を除く。それでも足りなければ、文として探す。 */
  function byWords(text) {
    const words = split(text);
    const mended = holds(text) ? words : words.map(mend);
    const missing = mended.filter((word) => !holds(word));
    const kept = mended.filter((word) => !missing.includes(word)).join(" ");
    /* 漢字の続く言葉は、全体が本になくても、文としてなら探せる。 */
    const hits = missing.some((word) => HAN.test(word) && wordsOf(word).length > 1)
      ? []
      : search(kept);
    /* 1 語の半分だけが本にあるときは、別の話である(機械学習)。 */
    const parts = wordsOf(text);
    const isPhrase =
      /[ぁ-ん]|Exception|Error/.test(text) || (parts.length > 1 && parts.every(holds));
    const isEnough =
      words.every(isQuoted) ||
      (words.length > 1
        ? hits.filter(([, entry]) => !isWeak(entry)).length > 2
        : hits.length || !isPhrase);
    const more = isEnough ? { hits: [] } : bySentence(text);
    if (!hits.length) return more;
    const note =
      dropped(missing) ||
      (kept !== words.join(" ") && `${cite(text)}は見つからないので、${quote(kept)}で探した。`) ||
      (more.hits.length && `言葉の揃う ${hits.length} 節のあとに、近いものを並べた。`);
    return { note, hits: [...hits, ...more.hits], isExact: !missing.length };
  }

  /* 1 つの短い言い方(「同時に」、lost)だけで選んだカードは、ロックやジョブの話のときにだけ確かとみなす。 */
  const isSure = ({ points }, text) =>
    points >= 8 || /lock|job|leader|message|ロック|ジョブ|リーダー|メッセージ/i.test(text);

  /* notes は、ほかの言葉で探したことと、次に打つもの。isPoor は、よく合う節がないこと。 */
  return (query) => {
    seen.clear();
    const text = fold(query).slice(0, 500);
    const isAsking = !split(text).every(isQuoted) && isSentence(text);
    const own = isAsking ? bySentence(text) : byWords(text);
    /* 問いの全体か、並べた言葉の 1 つが別名なら、行き先の初めの 3 つを、読者の言葉の当たりの間に挟む。 */
    const parts = rename(split(text), !holds(text));
    const used =
      parts.length === 1 || (!isAsking && find(text).length <= 3)
        ? parts.filter(({ name }) => name)
        : [];
    const others = used.length ? search(parts.map(({ to }) => to).join(" ")) : [];
    const mixed = others
      .slice(0, 3)
      .flatMap((hit, at) => [hit, ...own.hits.slice(2 * at, 2 * at + 2)]);
    const found = [...mixed, ...own.hits, ...(holds(text) ? [] : others)];
    /* 用語を引いた読者は、障害の最中とは限らない。 */
    const incidents = split(text).every(isQuoted) || find(text)[0]?.isTerm ? [] : cardsFor(text);
    const all = [...incidents.map(({ found, entry }) => [`"${found[0]}"`, entry]), ...found];
    const places = new Set();
    const hits = all.filter(
      ([, { path, id, heading }]) => places.size < places.add(`${path}#${id} ${heading}`).size,
    );
    if (!text) return { notes: [], hits };
    if (!hits.length)
      return {
        notes: [
          `${cite(query)}は、この本に出てこない。短くするか、別の言葉で探す。言葉の意味は「用語集」にある。`,
        ],
        hits,
        isPoor: true,
      };
    const notes = others.length
      ? used.map((name) => SAID[name.kind](name))
      : [own.note].filter(Boolean);
    const isGood =
      own.isExact ||
      others.length ||
      incidents.some((card) => isSure(card, text)) ||
      hits.slice(0, 3).some(([, entry]) => covers(entry, text));
    return { notes: isGood ? notes : ["よく合う節はない。", ...notes], hits, isPoor: !isGood };
  };
};
