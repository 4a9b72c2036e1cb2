//! SVG の要素 1 つから、クラスと位置を読み取る。言葉の幅は、描く側とは別に見積もる。

use roxmltree::Node;
use unicode_width::UnicodeWidthChar;

/// 長方形。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Area {
    pub left: i64,
    pub top: i64,
    pub right: i64,
    pub bottom: i64,
}

impl Area {
    /// `other` と重なるか。縁が接するだけなら、重なりとはみなさない。
    pub(crate) fn meets(self, other: Area) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// `other` の全体を含むか。
    pub(crate) fn holds(self, other: Area) -> bool {
        self.left <= other.left
            && other.right <= self.right
            && self.top <= other.top
            && other.bottom <= self.bottom
    }

    /// 真ん中の (x, y)。
    pub(crate) fn middle(self) -> (i64, i64) {
        (self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }
}

/// 言葉と、それが占めるところ。
#[derive(Clone, Debug)]
pub(crate) struct Words {
    pub text: String,
    pub classes: Vec<String>,
    pub area: Area,
    /// 文字の並ぶ線
    pub baseline: i64,
    /// 置いたところの横の位置
    pub x: i64,
}

impl Words {
    /// クラス `class` を持つか。
    pub(crate) fn is(&self, class: &str) -> bool {
        self.classes.iter().any(|own| own == class)
    }
}

/// 全角と `@` を 13、半角を 8、点を 4 とした、言葉の幅の見積もり。
pub(crate) fn width(text: &str) -> i64 {
    let char_width = |c: char| match c {
        '.' => 4,
        '@' => 13,
        _ if c.width() == Some(2) => 13,
        _ => 8,
    };
    text.chars().map(char_width).sum()
}

/// 属性 `name` の整数。
pub(crate) fn number(node: &Node<'_, '_>, name: &str) -> i64 {
    let value = node.attribute(name).unwrap_or_default();
    value.parse().unwrap_or_else(|_| panic!("{name}={value:?} は整数のはず"))
}

/// 要素のクラス。書いてある順に並ぶ。
pub(crate) fn classes<'a>(node: &'a Node<'_, '_>) -> impl Iterator<Item = &'a str> {
    node.attribute("class").unwrap_or_default().split(' ')
}

/// クラス `class` を持つか。
pub(crate) fn is(node: &Node<'_, '_>, class: &str) -> bool {
    classes(node).any(|own| own == class)
}

/// クラス `class` の組の中にあるか。
pub(crate) fn is_within(node: &Node<'_, '_>, class: &str) -> bool {
    node.ancestors().any(|above| is(&above, class))
}

/// 言葉の置かれる範囲。どこを基準に置くかは、スタイルシートの text-anchor と同じ。
pub(crate) fn words(node: &Node<'_, '_>) -> Words {
    let text = node.text().unwrap_or_default().to_owned();
    let x = number(node, "x");
    let baseline = number(node, "y");
    let width = width(&text);
    let classes: Vec<String> = classes(node).map(str::to_owned).collect();
    // 置き方は最初のクラスで決まる。順に、中央ぞろえ、右ぞろえ、左ぞろえである。
    let left = match classes[0].as_str() {
        "tl-step" | "tl-time" | "tl-label" | "tl-value" | "tl-clock" => x - width / 2,
        "tl-name" => x - width,
        "tl-word" | "tl-verdict" | "tl-band-name" | "tl-head-name" | "tl-badge-word" => x,
        other => panic!("置き方の決まっていない言葉 {other:?}"),
    };
    // 文字は、並ぶ線の 10 上から 2 下までを占めるとみなす。
    let area = Area { left, top: baseline - 10, right: left + width, bottom: baseline + 2 };
    Words { text, classes, area, baseline, x }
}

/// パス `path` のコマンドと数を、どれも空白で区切ったもの。
fn spaced(path: &str) -> String {
    let mut spaced = String::new();
    for c in path.chars() {
        match c {
            c if c.is_ascii_alphabetic() => spaced.extend([' ', c, ' ']),
            // 負の数の前の空白は省ける。
            '-' => spaced.push_str(" -"),
            c => spaced.push(c),
        }
    }
    spaced
}

/// パスの通る点を、ペンを上げるところで分けたもの。使ってよいコマンドは M L H V h v l m z だけ。
fn strokes(node: &Node<'_, '_>) -> Vec<Vec<(i64, i64)>> {
    let path = node.attribute("d").unwrap_or_default();
    let spaced = spaced(path);
    let mut tokens = spaced.split_whitespace();
    let mut x = 0;
    let mut y = 0;
    let mut strokes = Vec::new();
    while let Some(command) = tokens.next() {
        let mut next = || -> i64 {
            let token = tokens.next().unwrap_or_default();
            token.parse().unwrap_or_else(|_| panic!("{path}: {token:?} は整数のはず"))
        };
        match command {
            "M" | "L" => {
                x = next();
                y = next();
            }
            "m" | "l" => {
                x += next();
                y += next();
            }
            "H" => x = next(),
            "V" => y = next(),
            "h" => x += next(),
            "v" => y += next(),
            "z" => continue,
            other => panic!("{path}: パスのコマンド {other}"),
        }
        // `M` と `m` は、ペンを上げて次の線を始める。
        if matches!(command, "M" | "m") {
            strokes.push(Vec::new());
        }
        strokes.last_mut().unwrap().push((x, y));
    }
    strokes
}

/// パスの通る点。
pub(crate) fn path(node: &Node<'_, '_>) -> Vec<(i64, i64)> {
    strokes(node).concat()
}

/// 折れ線の、まっすぐな部分。幅は線の太さ。
pub(crate) fn pieces(line: &Node<'_, '_>) -> Vec<Area> {
    let mut pieces = Vec::new();
    for stroke in strokes(line) {
        for (from, to) in stroke.iter().zip(&stroke[1..]) {
            pieces.push(Area {
                left: from.0.min(to.0) - 1,
                right: from.0.max(to.0) + 1,
                top: from.1.min(to.1) - 1,
                bottom: from.1.max(to.1) + 1,
            });
        }
    }
    pieces
}

/// `rect` 要素の占めるところ。幅と高さがあることも確かめる。
pub(crate) fn rect(node: &Node<'_, '_>) -> Area {
    let left = number(node, "x");
    let top = number(node, "y");
    let right = left + number(node, "width");
    let bottom = top + number(node, "height");
    assert!(left < right && top < bottom, "{node:?}");
    Area { left, top, right, bottom }
}

/// 図形や文字の占めるところ。
pub(crate) fn extent(node: &Node<'_, '_>) -> Area {
    match node.tag_name().name() {
        "rect" => rect(node),
        "circle" => {
            let x = number(node, "cx");
            let y = number(node, "cy");
            let r = number(node, "r");
            Area { left: x - r, top: y - r, right: x + r, bottom: y + r }
        }
        "path" => {
            let points = path(node);
            let xs = points.iter().map(|at| at.0);
            let ys = points.iter().map(|at| at.1);
            Area {
                left: xs.clone().min().unwrap(),
                right: xs.max().unwrap(),
                top: ys.clone().min().unwrap(),
                bottom: ys.max().unwrap(),
            }
        }
        "text" => words(node).area,
        other => panic!("図の要素 {other}"),
    }
}

/// 要素のある組の、手の番号。組になければ `None`。
pub(crate) fn step_of(node: &Node<'_, '_>) -> Option<usize> {
    let group = node.ancestors().find(|above| above.has_attribute("data-step"))?;
    group.attribute("data-step")?.parse().ok()
}
