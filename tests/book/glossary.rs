//! 用語集。どの用語もリンクで指せて、読みの五十音順に並ぶ。

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use regex::Regex;
use tests::{pages, read};

/// 濁点や小書きを落とす前と後。並べるときには、まず後の字で比べる。
const MARKED: &str = "ぁぃぅぇぉっゃゅょゎがぎぐげござじずぜぞだぢづでどばびぶべぼぱぴぷぺぽゔ";
const PLAIN: &str = "あいうえおつやゆよわかきくけこさしすせそたちつてとはひふへほはひふへほう";
/// 長音は、前の字の母音として並べる。
const VOWELS: [(char, &str); 5] = [
    ('あ', "あかさたなはまやらわ"),
    ('い', "いきしちにひみり"),
    ('う', "うくすつぬふむゆる"),
    ('え', "えけせてねへめれ"),
    ('お', "おこそとのほもよろを"),
];

/// 用語集の 1 行。
#[derive(Debug)]
struct Entry {
    id: String,
    term: String,
    reading: String,
}

/// 用語集の行の頭。グループは、id、読み、用語の順である。
const HEAD: &str = r#"^\| <dfn id="([a-z0-9-]+)"(?: data-yomi="([^"]+)")?>([^<]+)</dfn> \| "#;
/// 片仮名は、平仮名と同じ順に、これだけ後ろに並んでいる。
const KATAKANA_OFFSET: u32 = 'ァ' as u32 - 'ぁ' as u32;

/// 用語集の 1 行を読む。`head` は [`HEAD`] の正規表現である。
fn entry(row: &str, head: &Regex) -> Result<Entry> {
    let found = head.captures(row);
    let found = found.context("行の頭を <dfn id=\"英字\" data-yomi=\"よみ\">用語</dfn> にする")?;
    let term = found[3].to_owned();
    // 仮名だけの用語は、読みを省ける。
    let reading = found.get(2).map_or(term.clone(), |reading| reading.as_str().to_owned());
    let is_kana = reading.chars().all(|c| matches!(c, 'ぁ'..='ゔ' | 'ァ'..='ヴ' | 'ー'));
    ensure!(is_kana, "読みがない。data-yomi に仮名で書く");
    Ok(Entry { id: found[1].to_owned(), term, reading })
}

/// 五十音順に比べる文字列。清音で比べ、同じなら、もとの仮名で比べる。
fn order(reading: &str) -> (String, String) {
    let reading: String = reading.chars().map(hiragana).collect();
    let mut plain = String::new();
    for c in reading.chars() {
        let letter = if c == 'ー' { last_vowel(&plain) } else { unmarked(c) };
        plain.push(letter.unwrap_or(c));
    }
    (plain, reading)
}

/// 片仮名を平仮名にする。ほかの字は変えない。
fn hiragana(c: char) -> char {
    match c {
        'ァ'..='ヴ' => char::from_u32(c as u32 - KATAKANA_OFFSET).unwrap_or(c),
        _ => c,
    }
}

/// 清音の並び `plain` の、最後の字の母音。
fn last_vowel(plain: &str) -> Option<char> {
    let last = plain.chars().last()?;
    VOWELS.iter().find(|(_, row)| row.contains(last)).map(|(vowel, _)| *vowel)
}

/// 濁点や小書きを落とした字。落とすものがなければ `None`。
fn unmarked(c: char) -> Option<char> {
    let position = MARKED.chars().position(|marked| marked == c)?;
    PLAIN.chars().nth(position)
}

#[test]
fn every_term_can_be_linked_to_and_stands_in_the_order_of_its_reading() -> Result<()> {
    let page = read("book/glossary.md")?;
    let head = Regex::new(HEAD)?;
    // 表の本体は、見出しの下の区切りの行に続く。
    let rows = page.lines().skip_while(|line| !line.starts_with("|---")).skip(1);
    let mut entries = Vec::new();
    for row in rows.take_while(|line| line.starts_with('|')) {
        entries.push(entry(row, &head).with_context(|| row.to_owned())?);
    }
    // 表を読み損ねて、何も確かめずに通るのを防ぐ。
    assert!(entries.len() >= 30, "用語が {} 個しか見つからない", entries.len());

    let mut ids = BTreeSet::new();
    let mut terms = BTreeSet::new();
    for Entry { id, term, .. } in &entries {
        ensure!(ids.insert(id), "{term}: id {id} が 2 つある");
        ensure!(terms.insert(term), "{term} が 2 つある");
    }
    for (a, b) in entries.iter().zip(&entries[1..]) {
        ensure!(
            order(&a.reading) <= order(&b.reading),
            "{}({})は、{}({})より後に置く",
            a.term,
            a.reading,
            b.term,
            b.reading
        );
    }
    Ok(())
}

/// 用語を説明しているところの、(ページ, 用語)。
fn explained() -> Result<BTreeSet<(String, String)>> {
    let pattern = Regex::new("<dfn>([^<]+)</dfn>")?;
    let mut found = BTreeSet::new();
    for (name, text) in pages()? {
        found.extend(pattern.captures_iter(&text).map(|term| (name.clone(), term[1].to_owned())));
    }
    Ok(found)
}

/// ページで説明した用語は用語集にあり、用語集の指すページには、その説明がある。
#[test]
fn the_glossary_and_the_pages_explain_the_same_terms() -> Result<()> {
    // グループは、用語と、行の最後のリンクが指すページである。
    let row = Regex::new(r"(?m)^\| <dfn [^>]+>([^<]+)</dfn> .*\]\(([^)#]+)\) \|$")?;
    let page = read("book/glossary.md")?;
    let listed: BTreeSet<(String, String)> =
        row.captures_iter(&page).map(|row| (row[2].to_owned(), row[1].to_owned())).collect();
    let explained = explained()?;
    for (page, term) in &listed {
        let is_there = explained.contains(&(page.clone(), term.clone()));
        assert!(is_there, "用語集の「{term}」の指す {page} に <dfn>{term}</dfn> がない");
    }
    let terms: BTreeSet<&String> = listed.iter().map(|(_, term)| term).collect();
    for (page, term) in &explained {
        assert!(terms.contains(term), "{page} で説明した「{term}」が、用語集にない");
    }
    Ok(())
}
