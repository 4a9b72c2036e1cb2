//! グラフのラベルを、線にもほかのラベルにも重ならないところに置く。
//!
//! 指す点、向き、離す長さの組をよい順に試し、空いている最初のところを選ぶ。
//! 座標は SVG の整数である。

use crate::phrases::phrases;
use crate::svg::measure;

/// 横と縦の座標。
pub(crate) type Position = (i32, i32);

/// ラベルの 1 行の高さ。
pub(crate) const LINE: i32 = 16;
/// 指す点からラベルまでの長さ。最初のものだけは、引き出し線なしで隣に置く。
const REACHES: [i32; 7] = [7, 16, 26, 38, 54, 74, 100];
/// 指す点から見たラベルの向き。先のものほど読みやすい。
const DIRECTIONS: [Position; 8] =
    [(1, 0), (0, -1), (1, -1), (-1, -1), (0, 1), (1, 1), (-1, 1), (-1, 0)];
/// ほかの線がこれより近い点は、どの線を指しているのか紛らわしい。
const APART: i32 = 16;
/// 2 行に折ることの読みにくさ。離す長さと同じ尺度で数える。
const ROW_COST: i32 = 20;
/// 線の始まりを指すことの読みにくさ。終わりに近いほど小さくなる。
const START_COST: usize = 12;
/// 1 本の線で試す、指す点のおよその数。
const ANCHORS: usize = 90;
/// ラベルから、ほかのラベル、印、線までに空ける幅。
const FROM_LABEL: i32 = 5;
const FROM_MARK: i32 = 6;
const FROM_LINE: i32 = 3;
/// 引き出し線のないラベルから、これより近くにある線は、どれも名前の主に見える。
const ADJACENT: i32 = 9;
/// 線を点の列で表すときの、点のおよその間隔。これより細かい位置は見分けない。
const PITCH: i32 = 2;

/// 端を含む長方形。
#[derive(Clone, Copy)]
pub(crate) struct Area {
    pub(crate) left: i32,
    pub(crate) top: i32,
    pub(crate) right: i32,
    pub(crate) bottom: i32,
}

impl Area {
    /// 周りを `margin` だけ広げると、点を含むか。
    fn has(&self, (x, y): Position, margin: i32) -> bool {
        (self.left - margin..=self.right + margin).contains(&x)
            && (self.top - margin..=self.bottom + margin).contains(&y)
    }

    /// 周りを `margin` だけ広げると、`other` と重なるか。
    fn meets(&self, other: &Area, margin: i32) -> bool {
        (self.left - margin <= other.right && other.left <= self.right + margin)
            && (self.top - margin <= other.bottom && other.top <= self.bottom + margin)
    }
}

/// 場所の決まったラベル。
#[derive(Clone)]
pub(crate) struct Callout<'a> {
    pub(crate) rows: Vec<&'a str>,
    pub(crate) area: Area,
    /// 引き出し線の両端。指す点の隣に置けたら `None`
    pub(crate) leader: Option<[Position; 2]>,
}

impl<'a> Callout<'a> {
    /// `from` から、向き `(dx, dy)` へ `reach` だけ離して置いたラベル。
    fn new(rows: &[&'a str], from: Position, (dx, dy): Position, reach: i32) -> Callout<'a> {
        let width = rows.iter().map(|row| measure(row)).max().unwrap_or(0) as i32;
        let height = LINE * rows.len() as i32;
        let to = (from.0 + dx * reach, from.1 + dy * reach);
        // `to` に、ラベルの手前の辺の真ん中か、角を合わせる。
        // `dx` が 1 なら左端、0 なら真ん中、-1 なら右端が `to` に来る。縦も同じである。
        let left = to.0 + (dx - 1) * width / 2;
        let top = to.1 + (dy - 1) * height / 2;
        let area = Area { left, top, right: left + width, bottom: top + height };
        let leader = if reach > REACHES[0] { Some([from, to]) } else { None };
        Callout { rows: rows.to_vec(), area, leader }
    }

    /// 引き出し線の通る点。引き出し線がなければ空。
    fn leader_dots(&self) -> Vec<Position> {
        self.leader.map_or_else(Vec::new, |ends| trace(&ends))
    }
}

/// ラベルを置いていく紙面。
pub(crate) struct LabelPlacer {
    room: Area,
    /// 線ごとの、通る点
    lines: Vec<Vec<Position>>,
    /// もう置いた引き出し線の、通る点
    leaders: Vec<Position>,
    /// もう置いたラベルの場所
    labels: Vec<Area>,
    /// ラベルで隠してはならない印
    marks: Vec<Position>,
    /// 紛らわしいところにしか置けなかったラベルの数
    pub(crate) compromises: usize,
}

impl LabelPlacer {
    /// 折れ線 `lines` と印 `marks` のある紙面。
    /// ラベルは `room` の中に置くが、空きがなければ、はみ出すこともある。
    pub(crate) fn new(room: Area, lines: &[Vec<Position>], marks: Vec<Position>) -> LabelPlacer {
        let lines = lines.iter().map(|corners| trace(corners)).collect();
        LabelPlacer { room, lines, leaders: Vec::new(), labels: Vec::new(), marks, compromises: 0 }
    }

    /// `index` 番目の線の名前を置く。ほかの線から離れていて、終わりに近いところを指す。
    /// 点のない線では `None`。
    pub(crate) fn name_line<'a>(&mut self, index: usize, name: &'a str) -> Option<Callout<'a>> {
        let anchors = self.anchors(index);
        self.place(name, &anchors, Some(index))
    }

    /// `index` 番目の線の上の、指してよい点と、その読みにくさ。
    fn anchors(&self, index: usize) -> Vec<(Position, i32)> {
        let own = &self.lines[index];
        let mut anchors = Vec::new();
        // 線の終わりから、およそ `ANCHORS` 個の点を等間隔に選ぶ。
        for (from_end, &dot) in own.iter().rev().enumerate().step_by(own.len() / ANCHORS + 1) {
            let others = self.others(Some(index)).chain(self.marks.iter().copied());
            let nearest = others.map(|other| distance(dot, other)).min().unwrap_or(APART);
            let crowding = (APART - nearest).max(0);
            let earliness = (from_end * START_COST / own.len()) as i32;
            // ほかの線に近づくほど急に読みにくくなるように、近さは 2 乗して数える。
            anchors.push((dot, crowding * crowding / 2 + earliness));
        }

        // ほかの線と重なっている点は、指しても見分けがつかない。すべてが重なるのでなければ除く。
        let is_alone = |(dot, _): &(Position, i32)| {
            self.others(Some(index)).all(|other| distance(*dot, other) > PITCH)
        };
        if anchors.iter().any(is_alone) {
            anchors.retain(is_alone);
        }
        anchors
    }

    /// 点 `dot` の説明を置く。
    pub(crate) fn name_dot<'a>(&mut self, dot: Position, words: &'a str) -> Option<Callout<'a>> {
        self.place(words, &[(dot, 0)], None)
    }

    /// `words` を置く。指してよい点がなければ `None`。
    ///
    /// `anchors` は、指してよい点と、その読みにくさである。
    /// `line` は名前をつける線の番号で、点の説明では `None` である。
    fn place<'a>(
        &mut self,
        words: &'a str,
        anchors: &[(Position, i32)],
        line: Option<usize>,
    ) -> Option<Callout<'a>> {
        let candidates = candidates(anchors, words);
        let mut free = candidates.iter().filter(|it| self.is_free(it));
        let clear = free.clone().find(|it| self.is_unambiguous(it, line));
        // 紛らわしくても、引き出し線があれば、たどることはできる。
        let traceable = clear.or_else(|| free.find(|it| it.leader.is_some()));
        // それもなければ、何かに重なっても、`room` からはみ出しても、最初の候補を使う。
        let chosen = traceable.or(candidates.first())?;
        if clear.is_none() {
            self.compromises += 1;
        }

        // あとのラベルが避けられるように、場所を控える。
        self.labels.push(chosen.area);
        self.leaders.extend(chosen.leader_dots());
        Some(chosen.clone())
    }

    /// `line` 番目を除く線の、通る点。`None` なら、どの線も除かない。
    fn others(&self, line: Option<usize>) -> impl Iterator<Item = Position> {
        let others = self.lines.iter().enumerate().filter(move |(index, _)| Some(*index) != line);
        others.flat_map(|(_, dots)| dots.iter().copied())
    }

    /// すべての線と引き出し線の、通る点。
    fn inked(&self) -> impl Iterator<Item = &Position> {
        self.lines.iter().flatten().chain(&self.leaders)
    }

    /// 紙面に収まり、ラベルが何とも重ならず、引き出し線がほかのラベルを通らないか。
    fn is_free(&self, callout: &Callout<'_>) -> bool {
        let area = &callout.area;
        let crosses = |dot: &Position| self.labels.iter().any(|label| label.has(*dot, PITCH));
        self.room.has((area.left, area.top), 0)
            && self.room.has((area.right, area.bottom), 0)
            && !self.labels.iter().any(|label| label.meets(area, FROM_LABEL))
            && !self.marks.iter().any(|mark| area.has(*mark, FROM_MARK))
            && !self.inked().any(|dot| area.has(*dot, FROM_LINE))
            && !callout.leader_dots().iter().any(crosses)
    }

    /// 何を指すかを、取り違えようがないか。
    /// 隣に置くならほかの線が近くになく、引き出すなら線をまたがない。
    fn is_unambiguous(&self, callout: &Callout<'_>, line: Option<usize>) -> bool {
        if callout.leader.is_none() {
            return line.is_none() || !self.others(line).any(|dot| callout.area.has(dot, ADJACENT));
        }
        let is_crossed = |dot: &Position| self.inked().any(|other| distance(*dot, *other) < PITCH);
        // 引き出し線の根もとの 3 点は、指す線そのものに触れるので、調べない。
        !callout.leader_dots().iter().skip(3).any(is_crossed)
    }
}

/// 指す点と向き、形、離す長さのすべての組で `words` を置いたラベル。読みやすい順に並ぶ。
fn candidates<'a>(anchors: &[(Position, i32)], words: &'a str) -> Vec<Callout<'a>> {
    let shapes = shapes(words);
    let mut ranked = Vec::new();
    for &(dot, cost) in anchors {
        // 向きの順位も、そのまま読みにくさに足す。
        for (rank, direction) in (0..).zip(DIRECTIONS) {
            for rows in &shapes {
                for reach in REACHES {
                    let cost = cost + rank + ROW_COST * rows.len() as i32 + reach;
                    ranked.push((cost, Callout::new(rows, dot, direction, reach)));
                }
            }
        }
    }
    ranked.sort_by_key(|(cost, _)| *cost);
    ranked.into_iter().map(|(_, callout)| callout).collect()
}

/// 横と縦の隔たりの、大きいほう。
fn distance(a: Position, b: Position) -> i32 {
    (a.0 - b.0).abs().max((a.1 - b.1).abs())
}

/// 折れ線の上に、約 [`PITCH`] ずつ離して並べた点。
fn trace(corners: &[Position]) -> Vec<Position> {
    let mut dots = Vec::new();
    for pair in corners.windows(2) {
        let from = pair[0];
        let to = pair[1];
        let parts = distance(from, to) / PITCH + 1;
        for nth in 0..parts {
            let x = from.0 + (to.0 - from.0) * nth / parts;
            let y = from.1 + (to.1 - from.1) * nth / parts;
            dots.push((x, y));
        }
    }
    // どの線分も終点を含まないので、最後の角だけは別に足す。
    dots.extend(corners.last());
    dots
}

/// 1 行の形と、中ほどの文節の切れ目で 2 行に折った形。
fn shapes(words: &str) -> Vec<Vec<&str>> {
    let mut halves = Vec::new();
    let mut at = 0;
    for phrase in phrases(words) {
        if at > 0 {
            halves.push((words[..at].trim_end(), &words[at..]));
        }
        at += phrase.len();
    }
    // 長いほうの行が最も短くなる切れ目で折る。
    let folded =
        halves.into_iter().min_by_key(|(first, second)| measure(first).max(measure(second)));
    match folded {
        Some((first, second)) => vec![vec![words], vec![first, second]],
        None => vec![vec![words]],
    }
}
