//! 描いた図を読み取るツール。言葉の幅は、描く側とは別に見積もる。

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use chart::{Flight, Layout, Timeline};
use roxmltree::{Document, Node, NodeId};
use unicode_width::UnicodeWidthChar;

use crate::ordinary::{everything, stories};

/// SVG の 2 つの形。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Horizontal,
    Vertical,
}

impl Form {
    pub const BOTH: [Form; 2] = [Form::Horizontal, Form::Vertical];

    /// この形で描いた SVG。
    pub fn draw(self, timeline: &Timeline) -> String {
        match self {
            Form::Horizontal => timeline.horizontal(),
            Form::Vertical => timeline.vertical(),
        }
    }
}

/// 読み取った 1 枚。
pub struct Parsed<'d> {
    /// 失敗のメッセージに出す、時系列の名前と形
    pub name: String,
    pub form: Form,
    pub timeline: &'d Timeline,
    pub layout: Layout,
    pub document: Document<'d>,
    index: Index,
    /// 初めて求められたときに読み取る、すべての言葉
    texts: OnceLock<Vec<Words>>,
}

/// 要素の索引。手やクラスごとに文書をたどり直すと、テストの時間のほとんどがそれに消える。
#[derive(Default)]
struct Index {
    /// カーソルを除く、すべての図形と文字
    elements: Vec<NodeId>,
    /// `elements` から、時間に比例した図を除いたもの
    drawn: Vec<NodeId>,
    /// `drawn` を手の番号で分けたもの。どの手にも属さない要素は `None` に入る
    by_step: BTreeMap<Option<usize>, Vec<NodeId>>,
    /// `drawn` をクラスで分けたもの
    by_class: BTreeMap<String, Vec<NodeId>>,
}

impl Index {
    /// `node` とその子孫を足す。`step` と `is_scale` は、親から引き継ぐ。
    fn add(&mut self, node: Node<'_, '_>, step: Option<usize>, is_scale: bool) {
        if is(&node, "pl-cursor") {
            return;
        }
        let step = node.attribute("data-step").map_or(step, |step| step.parse().ok());
        let is_scale = is_scale || is(&node, "tl-scale");
        let is_shape = matches!(node.tag_name().name(), "rect" | "circle" | "path" | "text");
        if is_shape {
            self.elements.push(node.id());
        }
        if is_shape && !is_scale {
            self.drawn.push(node.id());
            self.by_step.entry(step).or_default().push(node.id());
            for class in classes(&node) {
                self.by_class.entry(class.to_owned()).or_default().push(node.id());
            }
        }
        for child in node.children().filter(Node::is_element) {
            self.add(child, step, is_scale);
        }
    }
}

impl<'d> Parsed<'d> {
    /// `timeline` を `form` で描いた `svg` を読み取る。
    fn new(name: String, form: Form, timeline: &'d Timeline, svg: &'d str) -> Parsed<'d> {
        let document = Document::parse(svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut index = Index::default();
        index.add(document.root_element(), None, false);
        Parsed {
            name,
            form,
            timeline,
            layout: Layout::of(timeline),
            document,
            index,
            texts: OnceLock::new(),
        }
    }

    /// 索引から引いた `ids` の要素。索引になければ(`None`)、空になる。
    fn nodes<'a>(&'a self, ids: Option<&'a Vec<NodeId>>) -> impl Iterator<Item = Node<'a, 'd>> {
        ids.into_iter().flatten().map(|id| self.document.get_node(*id).unwrap())
    }
}

/// 時系列を `form` で描き、読み取って渡す。
pub fn with<T>(timeline: &Timeline, form: Form, check: impl FnOnce(&Parsed<'_>) -> T) -> T {
    let svg = form.draw(timeline);
    let name = format!("{}({form:?})", timeline.title);
    check(&Parsed::new(name, form, timeline, &svg))
}

/// すべての時系列を、両方の形で描いたもの。
/// 描いて読み取るのが時間のほとんどなので、テストの間で共有する。
static DRAWN: LazyLock<Vec<(String, Form, &Timeline, String)>> = LazyLock::new(|| {
    let in_both = |(name, timeline): (&str, &'static Timeline)| {
        Form::BOTH.map(|form| (format!("{name}({form:?})"), form, timeline, form.draw(timeline)))
    };
    everything().flat_map(in_both).collect()
});

/// [`DRAWN`] を読み取ったもの。
static PARSED: LazyLock<Vec<Parsed<'static>>> = LazyLock::new(|| {
    DRAWN
        .iter()
        .map(|(name, form, timeline, svg)| Parsed::new(name.clone(), *form, timeline, svg))
        .collect()
});

/// `form` で描いた、すべての時系列。
fn all_in(form: Form) -> impl Iterator<Item = &'static Parsed<'static>> {
    PARSED.iter().filter(move |parsed| parsed.form == form)
}

/// `form` で描いたすべての時系列を、1 枚ずつ渡す。
pub fn each_in(form: Form, check: impl Fn(&Parsed<'_>)) {
    all_in(form).for_each(check);
}

/// `form` で描いた、章の筋書き。
pub fn stories_in(form: Form) -> impl Iterator<Item = &'static Parsed<'static>> {
    // `everything` は、見本を先に、章の筋書きをあとに並べる。
    let examples = everything().count() - stories().len();
    all_in(form).skip(examples)
}

/// すべての時系列を両方の形で描き、1 枚ずつ渡す。
pub fn each(check: impl Fn(&Parsed<'_>)) {
    PARSED.iter().for_each(check);
}

/// すべての図で、規則に合わないところを集める。1 つもなければよい。
pub fn no_faults(forms: &[Form], find: impl Fn(&Parsed<'_>, &mut Vec<String>)) {
    let mut all = Vec::new();
    for parsed in PARSED.iter().filter(|parsed| forms.contains(&parsed.form)) {
        let mut own = Vec::new();
        find(parsed, &mut own);
        all.extend(own.iter().map(|fault| format!("{}: {fault}", parsed.name)));
    }
    assert!(all.is_empty(), "{} か所\n{}", all.len(), all.join("\n"));
}

/// 順序を問わずに比べるために、並べ替えたもの。
pub fn sorted<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.sort();
    items
}

/// 長方形。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Area {
    pub left: i64,
    pub top: i64,
    pub right: i64,
    pub bottom: i64,
}

impl Area {
    /// `other` と重なるか。縁が接するだけなら、重なりとはみなさない。
    pub fn meets(self, other: Area) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// `other` の全体を含むか。
    pub fn holds(self, other: Area) -> bool {
        self.left <= other.left
            && other.right <= self.right
            && self.top <= other.top
            && other.bottom <= self.bottom
    }

    /// 真ん中の (x, y)。
    pub fn middle(self) -> (i64, i64) {
        (self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }
}

/// 言葉と、それが占めるところ。
#[derive(Clone, Debug)]
pub struct Words {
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
    pub fn is(&self, class: &str) -> bool {
        self.classes.iter().any(|own| own == class)
    }
}

/// 全角と `@` を 13、半角を 8、点を 4 とした、言葉の幅の見積もり。
pub fn width(text: &str) -> i64 {
    let width = |c: char| match c {
        '.' => 4,
        '@' => 13,
        _ if c.width() == Some(2) => 13,
        _ => 8,
    };
    text.chars().map(width).sum()
}

/// 属性 `name` の整数。
pub fn number(node: &Node<'_, '_>, name: &str) -> i64 {
    let value = node.attribute(name).unwrap_or_default();
    value.parse().unwrap_or_else(|_| panic!("{name}={value:?} は整数のはず"))
}

/// 要素のクラス。書いてある順に並ぶ。
pub fn classes<'a>(node: &'a Node<'_, '_>) -> impl Iterator<Item = &'a str> {
    node.attribute("class").unwrap_or_default().split(' ')
}

/// クラス `class` を持つか。
pub fn is(node: &Node<'_, '_>, class: &str) -> bool {
    classes(node).any(|own| own == class)
}

/// クラス `class` の組の中にあるか。
pub fn is_within(node: &Node<'_, '_>, class: &str) -> bool {
    node.ancestors().any(|above| is(&above, class))
}

/// 言葉の置かれる範囲。どこを基準に置くかは、スタイルシートの text-anchor と同じ。
pub fn words(node: &Node<'_, '_>) -> Words {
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
pub fn path(node: &Node<'_, '_>) -> Vec<(i64, i64)> {
    strokes(node).concat()
}

/// 折れ線の、まっすぐな部分。幅は線の太さ。
pub fn pieces(line: &Node<'_, '_>) -> Vec<Area> {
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
pub fn rect(node: &Node<'_, '_>) -> Area {
    let left = number(node, "x");
    let top = number(node, "y");
    let right = left + number(node, "width");
    let bottom = top + number(node, "height");
    assert!(left < right && top < bottom, "{node:?}");
    Area { left, top, right, bottom }
}

/// 図形や文字の占めるところ。
pub fn extent(node: &Node<'_, '_>) -> Area {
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

impl<'d> Parsed<'d> {
    /// `svg` 要素。
    pub fn root(&self) -> Node<'_, 'd> {
        self.document.root_element()
    }

    /// 図の幅と高さ。
    pub fn size(&self) -> (i64, i64) {
        (number(&self.root(), "width"), number(&self.root(), "height"))
    }

    /// 描いた要素のすべて。カーソルは、置くところを見せる側が決めるので除く。
    pub fn elements(&self) -> impl Iterator<Item = Node<'_, 'd>> {
        self.nodes(Some(&self.index.elements))
    }

    /// 手を順に並べた図の要素。時間に比例した図は除く。
    pub fn drawn(&self) -> impl Iterator<Item = Node<'_, 'd>> {
        self.nodes(Some(&self.index.drawn))
    }

    /// 手を順に並べた図の、上の端。
    pub fn top(&self) -> i64 {
        let names = self.root().children().find(|node| is(node, "tl-names")).unwrap();
        let first = names.children().find(|node| node.has_tag_name("text")).unwrap();
        // 最初の名前は見出しの「手」で、上の端から決まった高さに書いてある。
        number(&first, "y") - if self.form == Form::Horizontal { 16 } else { 14 }
    }

    /// クラス `class` の要素。
    pub fn of_class(&self, class: &str) -> Vec<Node<'_, 'd>> {
        self.nodes(self.index.by_class.get(class)).collect()
    }

    /// `names` のどれかのクラスを持つ要素。描いた順に並ぶ。
    pub fn of_classes(&self, names: &[&str]) -> Vec<Node<'_, 'd>> {
        self.drawn().filter(|node| classes(node).any(|own| names.contains(&own))).collect()
    }

    /// `text` と書いてある最初の言葉の、占めるところ。
    pub fn area_of(&self, text: &str) -> Area {
        self.texts().iter().find(|words| words.text == text).unwrap().area
    }

    /// 図にあるすべての言葉。時間に比例した図のものも含む。
    pub fn texts(&self) -> &[Words] {
        let nodes = self.elements().filter(|node| node.has_tag_name("text"));
        self.texts.get_or_init(|| nodes.map(|node| words(&node)).collect())
    }

    /// 手 `step` の組にある要素。
    pub fn of_step(&self, step: usize) -> impl Iterator<Item = Node<'_, 'd>> {
        self.nodes(self.index.by_step.get(&Some(step)))
    }

    /// 手 `step` の組にあるクラス `class` の要素。
    pub fn of_step_and_class(&self, step: usize, class: &str) -> Vec<Node<'_, 'd>> {
        self.of_step(step).filter(|node| is(node, class)).collect()
    }

    /// 渡ったものと、届いた手に描いたその線。数が合うことは、`svg.rs` のテストが確かめる。
    pub fn arrows(&self) -> impl Iterator<Item = (&Flight, Node<'_, 'd>)> {
        self.layout.flights.iter().zip(self.of_class("tl-arrow"))
    }

    /// `flight` が送ったレーンを出る点。遅れて届くものは、`line` につながる途中の線をさかのぼる。
    pub fn departure(&self, flight: &Flight, line: &Node<'_, '_>) -> (i64, i64) {
        let start = path(line)[0];
        if flight.sent == flight.step {
            return start;
        }
        let transits = self.of_step_and_class(flight.sent, "tl-transit");
        transits.iter().map(path).find(|points| points.ends_with(&[start])).unwrap()[0]
    }

    /// カーソルを置くところ。手 0 から。
    pub fn stops(&self) -> Vec<i64> {
        let stops = self.root().attribute("data-stops").unwrap_or_default();
        stops.split(' ').map(|stop| stop.parse().unwrap()).collect()
    }

    /// 手 0 からの、印を置く列か行の位置。最後に、終わりの位置を足す。
    ///
    /// 横の図ではカーソルを置くところと同じである。縦の図では、手の番号を書いた高さから分かる。
    pub fn middles(&self) -> Vec<i64> {
        let (width, height) = self.size();
        if self.form == Form::Horizontal {
            return self.stops().into_iter().chain([width]).collect();
        }
        let groups = self.root().descendants().filter(|node| is(node, "tl-step"));
        let labels = groups.filter_map(|group| group.first_element_child());
        // 番号は、印より 4 だけ下の線に並ぶ。手 0 には番号がない。
        let ys = labels.map(|label| number(&label, "y") - 4);
        // 手 0 の印は上の端の 39 下に、終わりの位置は下の縁の 2 上にある。
        [self.top() + 39].into_iter().chain(ys).chain([height - 2]).collect()
    }
}

/// 要素のある組の、手の番号。組になければ `None`。
pub fn step_of(node: &Node<'_, '_>) -> Option<usize> {
    let group = node.ancestors().find(|above| above.has_attribute("data-step"))?;
    group.attribute("data-step")?.parse().ok()
}
