/* 打った言葉に当たる節を見つける。索引と 1 つのファイルにまとめ、検索を初めて開いたときにだけ読む。 */
'use strict';
window.searchFind = ({ pages, aliases }, { WIDE, fold, bare, split, isQuoted, patterns, has }) => {
  /* 用語集の 1 行は、用語を見出しとする節とみなす。 */
  const entries = pages.flatMap(([path, title, sections, terms = []]) => [
    ...terms.map(({ id, cells: [term, english, text] }) =>
      ({ path, title, id, heading: term === english ? term : `${term}(${english})`, text, defined: [term], isTerm: true })),
    ...sections.map(([id, heading, text, defined = []]) => ({ path, title, id, heading, text, defined })),
  ]);
  for (const entry of entries) {
    entry.folded = [entry.title, entry.heading, entry.text].map(fold);
    entry.bare = bare(entry.folded.join('\n'));
    entry.defined = entry.defined.map(fold);
  }

  /* 本全体の走査は 1 回に 1 ミリ秒ほどかかり、文で尋ねられると十数回も繰り返す。そこで、1 字と、隣り合う 2 字のハッシュ値
     ごとに、それを含む節をビット列で持っておく(n-gram の転置索引)。 */
  const [HASHES, WIDTH] = [1 << 13, Math.ceil(entries.length / 32)];
  const postings = new Int32Array(HASHES * WIDTH);
  const eachRow = (text, visit) => {
    for (let at = 0; at < text.length; at += 1) {
      const code = text.charCodeAt(at);
      visit(code % HASHES * WIDTH);
      if (at) visit((text.charCodeAt(at - 1) * 251 + code) % HASHES * WIDTH);
    }
  };
  entries.forEach(({ bare }, index) => eachRow(bare, (row) => { postings[row + (index >> 5)] |= 1 << index % 32; }));

  /* `texts` のすべてを含むかもしれない節。 */
  function candidates(texts) {
    const left = new Int32Array(WIDTH).fill(-1);
    for (const text of texts) eachRow(text, (row) => { for (let at = 0; at < WIDTH; at += 1) left[at] &= postings[row + at]; });
    return entries.filter((_, index) => left[index >> 5] & 1 << index % 32);
  }
  const holding = (all) => candidates(all.map((one) => one.bare)).filter((entry) => all.every((one) => entry.bare.includes(one.bare)));

  /* ── 当たる節 ── */

  /* 説明している言葉の 1 つが、ちょうど当たるか。 */
  const explains = (defined, one) => defined.some((term) => term.match(one.regex)?.[0] === term);

  /* その話の濃さ。言葉を説明している節を重く、長さのわりに何度も出てくる節を次に重くみる。文献の一覧と、用語集の見出しは、終わりに置く。 */
  const weight = ({ path, bare, defined }, all) => all.reduce((sum, one) => {
    const times = bare.split(one.bare).length - 1;
    return sum + 2 * explains(defined, one) + times / (times + 1 + bare.length / 500);
  }, ['references.html', 'glossary.html'].includes(path) ? -all.length : 0);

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
    for (const entry of all.length ? holding(all) : []) ranks[rank(entry, all)]?.push([weight(entry, all), entry]);
    const found = ranks.flatMap((rank) => rank.sort(([a], [b]) => b - a).map(([, entry]) => entry));
    /* 用語集の項目があれば、用語集のページそのものは要らない。 */
    return found[0]?.isTerm ? found.filter(({ path, isTerm }) => isTerm || path !== found[0].path) : found;
  }

  /* ── 言い換え ── 読者は、本の言葉で探すとは限らない。別名の表は aliases.toml にある。 */

  /* かなの種類、大文字と小文字、空白と記号を区別しない引き方。 */
  const key = (text) => fold(text).toLowerCase()
    .replace(/[ァ-ヶ]/g, (c) => String.fromCharCode(c.charCodeAt() - 96)).replace(/[^\p{L}\p{N}]|ー$/gu, '').replace(/(?<=[a-z]{3})s$/, '');

  /* 用語集の英語と読みも、別名とみなす。用語集の見出しは、本の言葉なので、別名とはみなさない。 */
  const { common, ...tables } = aliases;
  const fillers = new Set(common.split('、').filter(Boolean));
  const isFiller = (word) => fillers.has(word.toLowerCase().replace(/\W+$/, '') || word) || /^\d+[回度台通件秒分人個]?$/.test(word);
  const terms = pages.flatMap(([, , , terms = []]) => terms);
  const own = new Set(terms.map(({ cells: [term] }) => key(term)));
  const ruled = terms.flatMap(({ yomi, cells: [to, english = ''] }) =>
    [...english.split(' / ').map((name) => ({ kind: 'called', name, to })), { kind: 'written', name: yomi, to }]).filter(({ name }) => name);
  const listed = Object.entries(tables).flatMap(([kind, table]) => Object.entries(table).flatMap(([to, all]) => all.split('、').map((name) => ({ kind, name, to }))));
  const names = new Map([...ruled, ...listed].filter(({ name }) => !own.has(key(name))).map((name) => [key(name.name), name]));

  /* 打った言葉を、長い別名から順に引く。本にない言葉なら、打ちかけの別名とみて引く。 */
  function rename(words, isMissing) {
    for (let size = words.length; size; size -= 1) {
      for (let at = 0; at + size <= words.length; at += 1) {
        const part = words.slice(at, at + size);
        const wanted = part.some(isQuoted) ? '' : key(part.join(''));
        const begun = isMissing && size === words.length && wanted.length > 1 && !vocabulary().has(wanted) && [...names.keys()].find((name) => name.startsWith(wanted));
        const name = names.get(wanted) ?? names.get(begun);
        if (name) return [...rename(words.slice(0, at)), name, ...rename(words.slice(at + size))];
      }
    }
    return words.map((to) => ({ to }));
  }

  /* 本に出てくる、片仮名と英字の語と用語。 */
  let spellings;
  const vocabulary = () => spellings ??= new Map(entries.flatMap(({ folded, heading, isTerm }) =>
    isTerm ? heading.split(/[()]/) : folded.join('\n').match(/[ァ-ヺー]{3,}|[A-Za-z][A-Za-z0-9]{3,}/g) ?? []).map((word) => [key(word), word]).reverse());
  window.requestIdleCallback?.(vocabulary);
  const known = (word, wanted = key(word)) => names.get(wanted)?.to ?? vocabulary().get(wanted);
  const holds = (words) => find(words).length > 0;

  /* 1 字だけ、違うか、多いか、足りないか、隣と入れ替わっているか。 */
  function slips(a, b) {
    if (Math.abs(a.length - b.length) > 1 || a.charCodeAt(0) !== b.charCodeAt(0)) return false;
    let [start, end] = [0, 0];
    while (a[start] === b[start]) start += 1;
    while (end < Math.min(a.length, b.length) - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
    const [one, two] = [a, b].map((text) => text.slice(start, text.length - end));
    return one.length < 2 && two.length < 2 || one.length === 2 && one === two[1] + two[0];
  }

  /* 続けて打った言葉の中でも置き換える別名。 */
  const embedded = listed.filter(({ name, to }) => /^[^\w ]{2,}$/.test(name) && !isQuoted(to));

  /* 本にない 1 語を、本にある言葉に直す。直せなければ、そのまま返す。 */
  function mend(word) {
    if (holds(word)) return [word];
    if (isQuoted(word)) return [word];
    /* 長い名前は、終わりだけがログに出る。 */
    const last = word.match(/^[\w.$:]+[.$:](\w+)$/)?.[1];
    if (last) return mend(last);
    if (known(word)) return [known(word)];
    const filler = [...fillers].find((one) => word.endsWith(one) && word !== one);
    if (filler) return mend(word.slice(0, -filler.length).replace(/(?<=.)[はがをにでのもと]$/, ''));
    /* 中にある別名。 */
    const renamed = embedded.reduce((text, { name, to }) => text.includes(name) ? text.replaceAll(name, to) : text, word);
    if (holds(renamed)) return [renamed];
    /* 送りがなと「の」の違い。 */
    const loose = /^[\p{L}\p{N}]*\p{sc=Han}[\p{L}\p{N}]*$/u.test(word) && new RegExp([...word].join('[ぁ-ん]{0,2}'), 'u');
    const spelled = loose && candidates([...word].map(bare)).find(({ folded }) => loose.test(folded[2]))?.folded[2].match(loose)[0];
    if (spelled) return [spelled];
    /* 打ち間違い。 */
    const wanted = key(word);
    const slipped = wanted.length >= 4 && [...names.keys(), ...vocabulary().keys()].find((one) => slips(wanted, one));
    if (slipped) return [known(slipped)];
    return WIDE.test(word) ? cut(word) : [word];
  }

  /* 「症状から引く」の表にあるログの文字列と、英語の別名。コピーした 1 行には、前後に日時や値がつくので、含まれていれば当てる。 */
  const logs = entries.find(({ path, text }) => path === 'symptoms.html' && text.includes('\t'));
  const printed = (logs?.text ?? '').split('\n').flatMap((row) => (row.split('\t')[1] ?? '').split(/[、…]/))
    .map((text) => text.trim()).filter((text) => text.length > 12).map((text) => [text, `"${text}"`]);
  const signs = [...printed, ...listed.filter(({ name }) => /^[!-~ ]{12,}$/.test(name)).map(({ name, to }) => [name, to])]
    .map(([text, to]) => [text.toLowerCase(), to]).sort(([a], [b]) => b.length - a.length);
  const copied = (query) => {
    const line = fold(query).toLowerCase().replace(/\s+/g, ' ');
    const isLine = /^[!-~ ]+$/.test(line) && !names.has(key(query));
    const isPart = line.includes(' ') && printed.some(([text]) => text.toLowerCase().includes(line));
    const [, to = ''] = isLine && (isPart ? [line, `"${query}"`] : signs.find(([text]) => line.includes(text))) || [];
    return [to, to.startsWith('"') ? find(to).sort((a, b) => (b === logs) - (a === logs)) : find(to)];
  };

  let segmenter;
  /* 続けて打った言葉から、知っている言葉を、長いものから切り出す。片仮名と英字の語は、途中では切らない。 */
  function cut(word) {
    const splits = (at) => !/[ァ-ヺー]{2}|\w{2}/.test(word.slice(Math.max(at - 1, 0), at + 1));
    for (let size = Math.min(word.length, 20); size > 1; size -= 1) {
      for (let at = 0; at + size <= word.length; at += 1) {
        const part = word.slice(at, at + size);
        if (/[^ぁ-ん]/.test(part) && splits(at) && splits(at + size) && known(part)) return [...cut(word.slice(0, at)), known(part), ...cut(word.slice(at + size))];
      }
    }
    /* 残りは、ブラウザの知っている語で切る。 */
    segmenter ??= Intl.Segmenter && new Intl.Segmenter('ja', { granularity: 'word' });
    const rest = segmenter ? Array.from(segmenter.segment(word), ({ segment }) => segment) : [];
    /* 数と助数詞、本にない片仮名の語のかけらは、つなぐ。 */
    const belongs = (last, one) => /^\d+$/.test(last) || /[ァ-ヺー]$/.test(last) && /^[ァ-ヺー]/.test(one) && !(known(last) && known(one));
    const joined = rest.reduce((all, one) => belongs(all.at(-1), one) ? [...all.slice(0, -1), all.at(-1) + one] : [...all, one], []);
    /* 活用する語は、終わりの 1 字を除く。 */
    return joined.filter((one) => /[^ぁ-ん\P{L}]|\d/u.test(one)).map((one) => one.length > 2 ? one.replace(/(?<=\p{sc=Han}.*)[ぁ-ん]$/u, '') : one);
  }

  /* ── どの節にも揃わない問い ── 何の話かをよく表す言葉が、1 つの段落に集まる節を探す。 */

  /* めったに出てこない言葉ほど重い。本にない言葉は、いちばん重い。だから「JWT 有効期限」は、「期限」だけでは当たらない。 */
  const weigh = (holders) => Math.log(1 + entries.length / Math.max(holders.size, 0.5));
  const sum = (all) => all.reduce((total, { weight }) => total + weight, 0);
  /* 1 つの節にしかない言葉でも、1 つでは届かない重さ。言葉の重さは節が増えると増すので、定数にはできない。 */
  const twoRare = weigh({ size: 1 }) + 0.05;
  /* 重さの半分あまりか、長い問いなら珍しい言葉の 2 つ分が揃えば、同じ話とみなす。どの言葉も本にあれば、4 割でよい。 */
  const enoughFor = (all, isStranger) => Math.max(0.4 * sum(all), isStranger ? Math.min(0.55 * sum(all), twoRare) : 0);
  /* 題や解答のコードは、言葉が揃っても、問いには答えない。 */
  const isWeak = ({ path }) => ['references.html', 'solutions.html', 'verification.html'].includes(path);

  /* いくつもの言葉が、そういうところでしか揃わないなら、見つからなかったとみなす。 */
  const answers = (found, words, few = 2) => found.some((entry) => words.length <= few || !isWeak(entry));

  function nearest(words) {
    const all = patterns(words).map((one) => {
      const holders = new Set(holding([one]));
      return { one, holders, weight: weigh(holders) };
    });
    const enough = enoughFor(all, all.some(({ holders }) => !holders.size));
    const weights = new Map();
    for (const { holders, weight } of all) for (const entry of holders) weights.set(entry, (weights.get(entry) ?? 0) + weight);
    return entries.filter((entry) => (weights.get(entry) ?? 0) >= enough && !isWeak(entry)).flatMap((entry) => {
      const here = all.filter(({ holders }) => holders.has(entry));
      const [title, heading, text] = entry.folded;
      const led = here.filter(({ one }) => has(heading, one) || has(title, one));
      const rest = here.filter((one) => !led.includes(one));
      const gathered = sum(led) + Math.max(...text.split('\n').map((line) => sum(rest.filter(({ one }) => has(line, one)))));
      return gathered < enough ? [] : [[gathered + sum(led) / 2, entry]];
    }).sort(([a], [b]) => b - a).map(([, entry]) => entry);
  }

  /* ── 答え ── */

  /* 空白で区切った言葉は、1 つずつ囲む。囲んで打ったものは、そのまま見せる。 */
  const quote = (words) => split(words).map((word) => isQuoted(word) ? word : `「${word}」`).join('');
  const cite = (query) => isQuoted(query) ? query : `「${query}」`;
  const SAID = {
    called: ({ name, to }) => `「${name}」は、この本では${quote(to)}と呼ぶ。`,
    treated: ({ name, to }) => `「${name}」のことは、${quote(to)}の出てくるところに書いてある。`,
    written: ({ name, to }) => `「${name}」を、${quote(to)}で探した。`,
  };

  /* answers は、[探した言葉, 当たった節] を、見せる順に並べたもの。notes は、ほかの言葉で探したことと、次に打つもの。 */
  return (query) => {
    seen.clear();
    const search = (words) => [words, find(words)];
    const literal = search(query);
    const line = copied(query);
    if (line[1].length) return { notes: [], answers: [line, literal] };
    const parts = rename(split(query), !literal[1].length);
    const used = parts.filter(({ name }) => name);
    const other = search(used.length ? parts.map(({ to }) => to).filter((word) => !isFiller(word)).join(' ') : '');
    /* 打ったとおりの言葉も本にあれば、別名の行き先は、初めの 3 つだけを添える。 */
    const few = parts.length === 1 || literal[1].length <= 3;
    if (other[1].length && few) return { notes: used.map((name) => SAID[name.kind](name)), answers: literal[1].length ? [[other[0], other[1].slice(0, 3)], literal] : [other] };
    if (answers(literal[1], parts) || !query) return { notes: [], answers: [literal] };

    const asked = parts.flatMap(({ name, to }) => name ? [to] : isQuoted(to) ? [to] : to.split(/[?!。、]+/).filter(Boolean).flatMap(mend)).filter((word) => !isFiller(word));
    /* 節の見出しを指す別名は、それだけで問いに答える。 */
    const answer = asked.find((word) => isQuoted(word) && !query.includes(word));
    const mended = answer ?? [...new Map(asked.map((word) => [key(word), word])).values()].join(' ');
    if (answers(find(mended), asked, 1)) return { notes: [`${cite(query)}は見つからないので、${quote(mended)}で探した。`], answers: [search(mended)] };
    const strange = asked.filter((word) => !holds(word));
    const near = nearest(mended);
    return {
      notes: [near.length ? `${cite(query)}の揃うところはないので、近いものを並べた。`
        : `${strange.map(cite).join('') || `${cite(query)}の揃うところ`}は、この本に${strange.length ? '出てこない' : 'ない'}。短くするか、別の言葉で探す。言葉の意味は「用語集」に、障害の言い方は「症状から引く」に並べてある。`],
      answers: [[mended, near]],
    };
  };
};
