//! テーマのスタイルシートから、図の要素ごとの色と線を求める。
//!
//! 電子書籍のリーダーには、CSS の変数や `color-mix()` を読めないものがある。値を先に求めて SVG の
//! 属性に書けば、色の定義をテーマの 1 か所に置いたまま、どのリーダーでも同じ図になる。

use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use scraper::{ElementRef, Selector};

/// 図に効くプロパティの、名前の書き出し。`rx` のほかは、子に継承される。
const PAINT: [&str; 6] = ["fill", "stroke", "font-", "text-anchor", "paint-order", "rx"];

/// プロパティと変数の、求め終えた値。
pub type Style = BTreeMap<String, String>;

/// セレクター 1 つと、その宣言の (名前, 値)。
struct Rule {
    selector: Selector,
    /// (クラスの数, タグの数)
    specificity: (usize, usize),
    declarations: Vec<(String, String)>,
}

/// 明るい配色のスタイルシート。`@media` などの条件つきの規則は読まない。
pub struct Theme {
    /// 弱い順
    rules: Vec<Rule>,
    /// 求め終えた値のキャッシュ。キーは [`path`] で、図の規則はタグとクラスしか見ない
    known: HashMap<String, Rc<Style>>,
}

impl Theme {
    /// コメントを除いてある `css` を読む。
    pub fn parse(css: &str) -> Theme {
        let mut rules = Vec::new();
        for block in split_outside(css, '}') {
            let Some((selectors, body)) = block.split_once('{') else { continue };
            let declarations = declarations(body);
            if declarations.is_empty() || selectors.trim_start().starts_with('@') {
                continue;
            }
            for text in split_outside(selectors, ',') {
                // 読めないのは疑似要素などで、図には当たらない。
                let Ok(selector) = Selector::parse(text) else { continue };
                let declarations = declarations.clone();
                rules.push(Rule { selector, specificity: specificity(text), declarations });
            }
        }
        // 安定ソートなので、詳細度が同じ規則は、あとに書いたものほど強くなる。
        rules.sort_by_key(|rule| rule.specificity);
        Theme { rules, known: HashMap::new() }
    }

    /// `element` に効く値。SVG の外の要素では、変数だけを求める。
    pub fn style(&mut self, element: ElementRef) -> Rc<Style> {
        let path = path(element);
        if let Some(style) = self.known.get(&path) {
            return Rc::clone(style);
        }

        // 親の値を継承する。`rx` だけは継承しない。
        let mut style = match element.parent().and_then(ElementRef::wrap) {
            Some(parent) => Style::clone(&self.style(parent)),
            None => Style::new(),
        };
        style.remove("rx");

        // 当たる規則の宣言を、弱い順に集める。
        let rules = self.rules.iter().filter(|rule| rule.selector.matches(&element));
        let (variables, paints): (Vec<_>, Vec<_>) =
            rules.flat_map(|rule| &rule.declarations).partition(|(name, _)| !is_paint(name));
        // プロパティは変数を使うので、変数を先に求める。
        let mut declarations = variables;
        // SVG の要素は、名前空間 `http://www.w3.org/2000/svg` で見分ける。
        if element.value().name.ns.ends_with("svg") {
            declarations.extend(paints);
        }

        // 弱い宣言の値を、強い宣言で上書きしていく。
        for (name, value) in declarations {
            let value = resolve(value, &style);
            // 求められなかった値と `inherit` では、それまでの値を残す。
            if !matches!(value.as_str(), "" | "inherit") {
                style.insert(name.clone(), value);
            }
        }

        let style = Rc::new(style);
        self.known.insert(path, Rc::clone(&style));
        style
    }
}

/// 規則の本体 `body` にある宣言のうち、変数と、図に効くプロパティ。
fn declarations(body: &str) -> Vec<(String, String)> {
    body.split(';')
        .filter_map(|declaration| declaration.split_once(':'))
        .map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned()))
        .filter(|(name, _)| name.starts_with("--") || is_paint(name))
        .collect()
}

/// `element` からルートまでの、タグとクラスの並び。
fn path(element: ElementRef) -> String {
    let ancestors = element.ancestors().filter_map(|node| node.value().as_element());
    let mut path = String::new();
    for it in [element.value()].into_iter().chain(ancestors) {
        path.extend([it.name(), ".", it.attr("class").unwrap_or_default(), "<"]);
    }
    path
}

/// `name` が、図に効くプロパティか。
fn is_paint(name: &str) -> bool {
    PAINT.iter().any(|start| name.starts_with(start))
}

/// `text` を、括弧の外の `separator` で分ける。
fn split_outside(text: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    text.split(move |letter| {
        match letter {
            '(' | '{' => depth += 1,
            ')' | '}' => depth -= 1,
            _ => {}
        }
        depth == 0 && letter == separator
    })
}

/// 詳細度を (クラスの数, タグの数) で返す。`:is()` の引数は、どれも同じ詳細度だとみなす。
/// ID、属性、疑似クラスは数えない。
fn specificity(selector: &str) -> (usize, usize) {
    // `:where()` の中と、`:is()` の 2 つ目からの引数は、数える前に除く。
    let counted = selector.split_inclusive(')').map(|piece| {
        let end = piece.find(":where(").or_else(|| piece.find(',')).unwrap_or(piece.len());
        &piece[..end]
    });
    let counted: String = counted.collect();
    // クラスは `.` で、タグは英字で始まる。
    let tags = counted.split([' ', '(']).filter(|it| it.starts_with(char::is_alphabetic));
    (counted.matches('.').count(), tags.count())
}

/// `text` の中の `var()`、`light-dark()`、`color-mix()` を、値に置き換える。
/// 値を求められない呼び出しは、空の文字列にする。引数に、`rgb()` などほかの関数は書けない。
pub fn resolve(text: &str, variables: &Style) -> String {
    let mut text = text.to_owned();
    // いちばん後ろの呼び出しは、引数にほかの呼び出しを含まない。
    let last_call = |text: &str| {
        ["var(", "light-dark(", "color-mix("].iter().filter_map(|name| text.rfind(name)).max()
    };
    while let Some(start) = last_call(&text) {
        let Some((call, _)) = text[start..].split_once(')') else { break };
        // 関数の名前と、引数に分ける。
        let parts: Vec<_> = call.split(['(', ',']).map(str::trim).collect();
        let value = match parts[..] {
            ["var", name, ref fallback @ ..] => {
                variables.get(name).cloned().unwrap_or_else(|| fallback.join(","))
            }
            ["light-dark", light, _] => light.to_owned(),
            // 初めの引数は色空間である。テーマは `in srgb` だけを使う。
            ["color-mix", _, first, second] => mix(first, second).unwrap_or_default(),
            _ => String::new(),
        };
        // `call` は閉じ括弧を含まないので、その 1 文字も合わせて置き換える。
        text.replace_range(start..=start + call.len(), &value);
    }
    text
}

/// `#0072b2 20%` と `#fff` のような 2 色を混ぜる。16 進の表記でない色があれば `None`。
fn mix(first: &str, second: &str) -> Option<String> {
    let (first, share) = first.strip_suffix('%')?.split_once(' ')?;
    let share: u32 = share.parse().ok()?;
    let rest = 100u32.checked_sub(share)?;
    let mut mixed = "#".to_owned();
    // 赤、緑、青の成分ごとに、加重平均を取る。
    for at in 0..3 {
        let sum = channel(first, at)? * share + channel(second, at)? * rest;
        // 四捨五入する。
        mixed += &format!("{:02x}", (sum + 50) / 100);
    }
    Some(mixed)
}

/// `#rgb` か `#rrggbb` の色の、`at` 番目の成分。
fn channel(color: &str, at: usize) -> Option<u32> {
    // 1 つの成分の桁数。`#` の 1 文字は、割り算の余りになる。
    let digits = color.len() / 3;
    let value = u32::from_str_radix(color.get(1 + at * digits..)?.get(..digits)?, 16).ok()?;
    // 1 桁の `f` は、`ff` の略である。
    Some(if digits == 1 { value * 0x11 } else { value })
}
