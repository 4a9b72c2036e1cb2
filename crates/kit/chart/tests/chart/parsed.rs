//! 描いた図を 1 枚ずつ読み取り、要素を手やクラスで引けるようにする。

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use chart::{LaneKind, Layout, PlacedArrow, Timeline};
use roxmltree::{Document, Node, NodeId};

use crate::element::{Area, Words, classes, is, number, path, words};
use crate::ordinary::{everything, stories};

/// SVG の 2 つの形。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Form {
    Horizontal,
    Vertical,
}

impl Form {
    pub(crate) const BOTH: [Form; 2] = [Form::Horizontal, Form::Vertical];

    /// この形で描いた SVG。
    pub(crate) fn draw(self, timeline: &Timeline) -> String {
        match self {
            Form::Horizontal => timeline.horizontal(),
            Form::Vertical => timeline.vertical(),
        }
    }
}

/// 読み取った 1 枚。
pub(crate) struct Parsed<'d> {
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
    /// `elements` を手の番号で分けたもの。どの手にも属さない要素は `None` に入る
    by_step: BTreeMap<Option<usize>, Vec<NodeId>>,
    /// `elements` をクラスで分けたもの
    by_class: BTreeMap<String, Vec<NodeId>>,
}

impl Index {
    /// `node` とその子孫を足す。`step` は、親から引き継ぐ。
    fn add(&mut self, node: Node<'_, '_>, step: Option<usize>) {
        if is(&node, "pl-cursor") {
            return;
        }
        let step = node.attribute("data-step").map_or(step, |step| step.parse().ok());

        let is_shape = matches!(node.tag_name().name(), "rect" | "circle" | "path" | "text");
        if is_shape {
            self.elements.push(node.id());

            self.by_step.entry(step).or_default().push(node.id());
            for class in classes(&node) {
                self.by_class.entry(class.to_owned()).or_default().push(node.id());
            }
        }
        for child in node.children().filter(Node::is_element) {
            self.add(child, step);
        }
    }
}

impl<'d> Parsed<'d> {
    /// `timeline` を `form` で描いた `svg` を読み取る。
    fn new(name: String, form: Form, timeline: &'d Timeline, svg: &'d str) -> Parsed<'d> {
        let document = Document::parse(svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut index = Index::default();
        index.add(document.root_element(), None);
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

    /// `svg` 要素。
    pub(crate) fn root(&self) -> Node<'_, 'd> {
        self.document.root_element()
    }

    /// 図の幅と高さ。
    pub(crate) fn size(&self) -> (i64, i64) {
        (number(&self.root(), "width"), number(&self.root(), "height"))
    }

    /// 描いた要素のすべて。カーソルは、置くところを見せる側が決めるので除く。
    pub(crate) fn elements(&self) -> impl Iterator<Item = Node<'_, 'd>> {
        self.nodes(Some(&self.index.elements))
    }

    /// クラス `class` の要素。
    pub(crate) fn of_class(&self, class: &str) -> Vec<Node<'_, 'd>> {
        self.nodes(self.index.by_class.get(class)).collect()
    }

    /// `names` のどれかのクラスを持つ要素。描いた順に並ぶ。
    pub(crate) fn of_classes(&self, names: &[&str]) -> Vec<Node<'_, 'd>> {
        self.elements().filter(|node| classes(node).any(|own| names.contains(&own))).collect()
    }

    /// `text` と書いてある最初の言葉の、占めるところ。
    pub(crate) fn area_of(&self, text: &str) -> Area {
        self.texts().iter().find(|words| words.text == text).unwrap().area
    }

    /// 図にあるすべての言葉。
    pub(crate) fn texts(&self) -> &[Words] {
        let nodes = self.elements().filter(|node| node.has_tag_name("text"));
        self.texts.get_or_init(|| nodes.map(|node| words(&node)).collect())
    }

    /// 手 `step` の組にある要素。
    pub(crate) fn of_step(&self, step: usize) -> impl Iterator<Item = Node<'_, 'd>> {
        self.nodes(self.index.by_step.get(&Some(step)))
    }

    /// 手 `step` の組にあるクラス `class` の要素。
    pub(crate) fn of_step_and_class(&self, step: usize, class: &str) -> Vec<Node<'_, 'd>> {
        self.of_step(step).filter(|node| is(node, class)).collect()
    }

    /// 渡ったものと、届いた手に描いたその線。数が合うことは、`svg.rs` のテストが確かめる。
    pub(crate) fn arrows(&self) -> impl Iterator<Item = (&PlacedArrow, Node<'_, 'd>)> {
        self.layout.placed_arrows.iter().zip(self.of_class("tl-arrow"))
    }

    /// `placed_arrow` が送ったレーンを出る点。遅れて届くものは、`line` につながる途中の線をさかのぼる。
    pub(crate) fn departure(&self, placed_arrow: &PlacedArrow, line: &Node<'_, '_>) -> (i64, i64) {
        let start = path(line)[0];
        if placed_arrow.sent == placed_arrow.step {
            return start;
        }
        let transits = self.of_step_and_class(placed_arrow.sent, "tl-transit");
        transits.iter().map(path).find(|points| points.ends_with(&[start])).unwrap()[0]
    }

    /// 帯がかかるレーンの番号。手を打つものの、最初のレーンから最後のレーンまでである。
    pub(crate) fn banded_lanes(&self) -> std::ops::RangeInclusive<usize> {
        let lanes = &self.layout.lanes;
        let first = lanes.iter().position(|lane| lane.kind == LaneKind::Actor);
        let last = lanes.iter().rposition(|lane| lane.kind == LaneKind::Actor);
        first.unwrap()..=last.unwrap()
    }

    /// カーソルを置くところ。手 0 から。
    pub(crate) fn stops(&self) -> Vec<i64> {
        let stops = self.root().attribute("data-stops").unwrap_or_default();
        stops.split(' ').map(|stop| stop.parse().unwrap()).collect()
    }

    /// 手 0 からの、印を置く列か行の位置。最後に、終わりの位置を足す。
    ///
    /// 横の図ではカーソルを置くところと同じである。縦の図では、手の番号を書いた高さから分かる。
    pub(crate) fn middles(&self) -> Vec<i64> {
        let (width, height) = self.size();
        if self.form == Form::Horizontal {
            return self.stops().into_iter().chain([width]).collect();
        }
        let groups = self.root().descendants().filter(|node| is(node, "tl-step"));
        let labels = groups.filter_map(|group| group.first_element_child());
        // 番号は、印より 4 だけ下の線に並ぶ。手 0 には番号がない。
        let ys = labels.map(|label| number(&label, "y") - 4);
        // 手 0 の印は上の端の 39 下に、終わりの位置は下の縁の 2 上にある。
        [39].into_iter().chain(ys).chain([height - 2]).collect()
    }
}

/// 時系列を `form` で描き、読み取って渡す。
pub(crate) fn with<T>(timeline: &Timeline, form: Form, check: impl FnOnce(&Parsed<'_>) -> T) -> T {
    let svg = form.draw(timeline);
    let name = format!("{}({form:?})", timeline.title);
    check(&Parsed::new(name, form, timeline, &svg))
}

/// すべての時系列を両方の形で描き、読み取ったもの。
/// 描いて読み取るのが時間のほとんどなので、テストの間で共有する。
static PARSED: LazyLock<Vec<Parsed<'static>>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for (name, timeline) in everything() {
        for form in Form::BOTH {
            // 読み取った文書は SVG の文字列を借りるので、文字列はプロセスが終わるまで残す。
            let svg = form.draw(timeline).leak();
            all.push(Parsed::new(format!("{name}({form:?})"), form, timeline, svg));
        }
    }
    all
});

/// `form` で描いた、すべての時系列。
fn all_in(form: Form) -> impl Iterator<Item = &'static Parsed<'static>> {
    PARSED.iter().filter(move |parsed| parsed.form == form)
}

/// `form` で描いたすべての時系列を、1 枚ずつ渡す。
pub(crate) fn each_in(form: Form, check: impl Fn(&Parsed<'_>)) {
    all_in(form).for_each(check);
}

/// `form` で描いた、章の筋書き。
pub(crate) fn stories_in(form: Form) -> impl Iterator<Item = &'static Parsed<'static>> {
    // `everything` は、見本を先に、章の筋書きをあとに並べる。
    let examples = everything().count() - stories().len();
    all_in(form).skip(examples)
}

/// すべての時系列を両方の形で描き、1 枚ずつ渡す。
pub(crate) fn each(check: impl Fn(&Parsed<'_>)) {
    PARSED.iter().for_each(check);
}

/// すべての図で、規則に合わないところを集める。1 つもなければよい。
pub(crate) fn no_faults(forms: &[Form], find: impl Fn(&Parsed<'_>, &mut Vec<String>)) {
    let mut all = Vec::new();
    for parsed in PARSED.iter().filter(|parsed| forms.contains(&parsed.form)) {
        let mut own = Vec::new();
        find(parsed, &mut own);
        all.extend(own.iter().map(|fault| format!("{}: {fault}", parsed.name)));
    }
    assert!(all.is_empty(), "{} か所\n{}", all.len(), all.join("\n"));
}

/// 順序を問わずに比べるために、並べ替えたもの。
pub(crate) fn sorted<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.sort();
    items
}
