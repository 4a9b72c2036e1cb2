//! 3 ノードのログを箱の列として描く図。役割、ターム、エントリ、見出しは、モデルを実行して求める。

use std::collections::BTreeMap;

use chart::Drawing;
use model_check::{Narrate as _, Transition};
use model_types::{Client, Event, HarmKind, node_name};
use pinning::ChapterError;

use super::cluster::{erased, has_rival, is_added};
use super::describe;
use crate::cluster::{Action, Cluster, Delivery, NODES};
use crate::log::{Command, Entry};
use crate::node::{Body, Node};
use crate::rules::Rule;

/// 図の幅。長さの単位は、どれも SVG の座標である。
const WIDTH: usize = 324;
/// ノードの箱と、エントリの箱の高さ。
const BOX_HEIGHT: usize = 35;
/// エントリの箱の幅。
const BOX_WIDTH: usize = 60;
/// 1 ノードの段の高さ。箱の下に隙間をとる。
const ROW: usize = BOX_HEIGHT + 4;
/// 最初のエントリの箱の左端。
const LEFT: usize = 138;
/// エントリの箱を並べる間隔。箱の右に隙間をとる。
const CELL: usize = BOX_WIDTH + 2;
/// 害を示す色のクラス。
const HARM: &str = "dg-harm";

/// 実行のうち、選んだ手の直後の状態を縦に並べた図。
pub struct LogFigure<'a> {
    /// 図の題
    pub title: &'a str,
    /// 手を実行するモデル
    pub cluster: Cluster,
    /// 時間を進める手は含めない。時系列の図と、手の番号をそろえるためである
    pub actions: &'a [Action],
    /// 描く手の番号。1 から数える。害のある手と最後の手は、挙げなくても描く
    pub steps: &'a [usize],
    /// 投票した相手も添えるか
    pub shows_votes: bool,
}

/// 描いている途中の図。`bottom` は、描き終えた部分の下端である。
#[derive(Default)]
struct Canvas {
    /// SVG の要素
    parts: Vec<String>,
    /// 図を言葉で読むための文
    words: Vec<String>,
    bottom: usize,
    /// ノードと横の位置ごとの、前のコマに描いた内容
    shown: BTreeMap<(usize, usize), String>,
    /// ノードごとの、前のコマのログ
    logs: BTreeMap<usize, Vec<Entry>>,
}

impl Canvas {
    /// ノード `id` のログが前のコマから変わっていれば、どう変わったかを右に添える。
    fn point_out(&mut self, id: usize, log: &[Entry], top: usize) {
        let Some(before) = self.logs.insert(id, log.to_vec()).filter(|it| it != log) else {
            return;
        };
        let word = if log.starts_with(&before) { "追加" } else { "上書き" };
        let x = LEFT + log.len().max(1) * CELL + 2;
        let y = top + 22;
        self.parts
            .push(format!(r#"<text class="dg-bold dg-start" x="{x}" y="{y}">←{word}</text>"#));
    }

    /// `place` の内容 `content` を、`part` で描く。前のコマと同じなら、薄くする。
    fn put(&mut self, place: (usize, usize), content: &str, part: String) {
        let is_same = self.shown.insert(place, content.to_owned()).as_deref() == Some(content);
        self.parts.push(if is_same { format!("<g class=\"dg-same\">{part}</g>") } else { part });
    }

    /// 区切りの線と、手 `number` の見出しを下に足す。
    fn heading(&mut self, number: usize, heading: &str) {
        let top = self.bottom;
        let baseline = top + 20;
        self.parts.push(format!(
            "<path class=\"dg-rule\" d=\"M0 {top}H{WIDTH}\"/>\
             <text class=\"dg-bold dg-start\" x=\"2\" y=\"{baseline}\">{number} 手目</text>\
             <text class=\"dg-start\" x=\"54\" y=\"{baseline}\">{heading}</text>"
        ));
        self.words.push(format!("{number} 手目: {heading}。"));
        self.bottom += 30;
    }

    /// 色のクラスが `class` の注記を、下に 1 行足す。
    fn note(&mut self, class: &str, note: &str) {
        // 1 行の高さだけ下端を進め、その少し上をベースラインにする。
        self.bottom += 19;
        // 害は、色だけでなく記号でも示す。
        let sign = if class == HARM { "✗ " } else { "" };
        let baseline = self.bottom - 5;
        self.parts.push(format!(
            r#"<text class="dg-bold dg-start {class}" x="24" y="{baseline}">{sign}{note}</text>"#
        ));
        self.words.push(format!("{note}。"));
    }

    /// `node` のログを高さ `top` に描き、その中身を述べる言葉を返す。
    fn log(&mut self, node: &Node, committed: &[(usize, Entry)], top: usize) -> String {
        if node.log().entries.is_empty() {
            // ベースラインは、`LogFigure::row` が書くノードの名前にそろえる。
            let middle = top + 22;
            self.parts.push(format!(
                "<text class=\"dg-note dg-dim dg-start\" x=\"{LEFT}\" y=\"{middle}\">\
                 エントリなし</text>"
            ));
            return "空".to_owned();
        }
        let mut entries = Vec::new();
        for (index, entry) in (1..).zip(node.log().entries.iter().copied()) {
            let is_committed = committed.contains(&(index, entry));
            let left = LEFT + (index - 1) * CELL;
            let state = if is_committed { "コミット済み" } else { "未コミット" };
            entries.push(format!("{}(ターム {}、{state})", describe(entry.command), entry.term));
            self.parts.push(cell(entry, is_committed, left, top));
        }
        entries.join("、")
    }
}

impl LogFigure<'_> {
    /// 手を順に実行し、選んだ手の直後の状態を描く。
    ///
    /// # Errors
    /// 選べない手があるとき。
    pub fn draw(&self) -> Result<Drawing, ChapterError> {
        // 凡例の下から描き始める。
        let mut canvas =
            Canvas { parts: vec![legend()], words: Vec::new(), bottom: 24, ..Canvas::default() };
        // コミット済みのエントリは、描かない手の分も覚えておく。
        let mut committed = Vec::new();
        for (number, step) in (1..).zip(self.cluster.replay(self.actions)?) {
            committed.extend(self.cluster.committed(&step.after));
            let is_harmful = notes(&step, &committed).iter().any(|(class, _)| *class == HARM);
            if self.steps.contains(&number) || is_harmful || number == self.actions.len() {
                self.panel(&mut canvas, number, &step, &committed);
            }
        }
        let Canvas { parts, words, bottom, .. } = canvas;
        let svg = format!("<svg viewBox=\"0 0 {WIDTH} {bottom}\">\n{}\n</svg>\n", parts.join("\n"));
        Ok(Drawing { title: self.title.to_owned(), svg, words })
    }

    /// 手 `number` の見出し、3 ノードの段、注記を描く。
    fn panel(
        &self,
        canvas: &mut Canvas,
        number: usize,
        step: &Transition<Cluster>,
        committed: &[(usize, Entry)],
    ) {
        canvas.heading(number, &self.summary(number, step));
        if let Action::Send(from, to, ..) = step.action {
            // 矢印は、ノードの箱の中央の高さを結ぶ。
            // 段を足すと `bottom` が進むので、段より先に描く。
            let [from_y, to_y] = [from, to].map(|id| canvas.bottom + id * ROW + BOX_HEIGHT / 2);
            let is_refused = self.exchange(step).is_some_and(|(_, reply)| reply.is_err());
            canvas.parts.push(arrow(from_y, to_y, is_refused));
        }
        for id in NODES {
            self.row(canvas, id, &step.after.nodes[id], self.is_down(id, number), committed);
        }
        if let Some((class, reason)) = self.refusal(step) {
            canvas.note(class, &reason);
        }
        for (class, note) in notes(step, committed) {
            canvas.note(class, &note);
        }
        // 次の手の区切りの線までの余白。
        canvas.bottom += 7;
    }

    /// 1 ノードの役割とログの段を、下に足す。
    fn row(
        &self,
        canvas: &mut Canvas,
        id: usize,
        node: &Node,
        is_down: bool,
        committed: &[(usize, Entry)],
    ) {
        let top = canvas.bottom;
        canvas.bottom += ROW;

        // 左の箱に、ノードの名前と、役割とタームの 2 行を書く。
        let who = node_name(id);
        let term = node.term();
        let (role, class) = role(node, is_down);
        // 文字のベースライン。名前は箱の中央に、役割とタームは上下の行に置く。
        let upper = top + 15;
        let middle = top + 22;
        let lower = top + 30;
        let frame = if is_down { "dg-fault" } else { "dg-frame" };
        canvas.put(
            (id, 0),
            &format!("{role} {term}"),
            format!(
                "<rect class=\"{frame}{class}\" x=\"24\" y=\"{top}\" \
             width=\"106\" height=\"{BOX_HEIGHT}\" rx=\"8\"/>\
             <text class=\"dg-name\" x=\"43\" y=\"{middle}\">{who}</text>\
             <text class=\"dg-note dg-start{class}\" x=\"62\" y=\"{upper}\">{role}</text>\
             <text class=\"dg-note dg-start\" x=\"62\" y=\"{lower}\">ターム {term}</text>"
            ),
        );

        // その右にログを、求められていれば右端に投票した相手を書く。
        let entries = canvas.log(node, committed, top);
        canvas.point_out(id, &node.log().entries, top);
        let mut words = format!("{who} はターム {term} の{role}で、ログは {entries}。");
        if self.shows_votes {
            let vote =
                node.voted_for().map_or("投票なし".to_owned(), |it| node_name(it) + " に投票");
            canvas.put(
                (id, WIDTH),
                &vote,
                format!(
                    r#"<text class="dg-note dg-end" x="{}" y="{middle}">{vote}</text>"#,
                    WIDTH - 2
                ),
            );
            words = format!("{words}{vote}。");
        }
        canvas.words.push(words);
    }

    /// 手 `number` の直後に、落ちたままか。
    ///
    /// モデルには、落ちたままという状態がない。そこで、再起動したあと、実行の最後まで
    /// ほかのノードと通信せず、立候補も再起動もしないノードを、落ちたままとみなす。
    fn is_down(&self, id: usize, number: usize) -> bool {
        let involves = |action: &Action| match *action {
            Action::Send(from, to, ..) => from == id || to == id,
            Action::Campaign(node) | Action::Restart(node) => node == id,
            // `Ask` と `Note` は数えない。再起動したノードはフォロワーで、ログに追加しない。
            _ => false,
        };
        let last = self.actions.iter().rposition(involves);
        // `at` は 0 から、`number` は 1 から数えるので、`at < number` は実行済みの手を表す。
        last.is_some_and(|at| at < number && self.actions[at] == Action::Restart(id))
    }

    /// リクエストを送る手なら、そのリクエストの名前と、応答か拒否した規則。
    fn exchange(&self, step: &Transition<Cluster>) -> Option<(&'static str, Result<Body, Rule>)> {
        let Action::Send(from, to, after, _) = step.action else { return None };
        let request = step.before.nodes[from].request(to, after)?;
        // 応答は状態に残らないので、宛先のコピーに同じリクエストを渡して求める。
        let reply = step.before.nodes[to].clone().answer(&self.cluster.rules, &request)?;
        let is_vote = matches!(request.body, Body::RequestVote(_));
        Some((if is_vote { "RequestVote" } else { "AppendEntries" }, reply))
    }

    /// この手のリクエストが拒否されたなら、色のクラスと、そのわけ。
    /// 拒否した規則の言い分がノードの状態と合わなければ、規則の名前だけを示す。
    fn refusal(&self, step: &Transition<Cluster>) -> Option<(&'static str, String)> {
        let Action::Send(from, to, after, _) = step.action else { return None };
        let Some((_, Err(rule))) = self.exchange(step) else { return None };
        let sender = &step.before.nodes[from];
        let receiver = &step.after.nodes[to];
        let reason = match rule {
            Rule::RefuseOld if sender.term() < receiver.term() => {
                &format!("ターム {} < {} な", sender.term(), receiver.term())
            }
            Rule::OneVote if receiver.voted_for().is_some_and(|it| it != from) => "投票済みな",
            Rule::UpToDate if sender.log().last() < receiver.log().last() => "候補者のログが古い",
            Rule::MatchPrevious if sender.log().term_at(after) != receiver.log().term_at(after) => {
                "直前のエントリが合わない"
            }
            _ => return Some(("", format!("規則 {rule:?} が拒否"))),
        };
        Some(("dg-safe", format!("{reason}ので拒否")))
    }

    /// 手 `number` で起きたことを、見出しの長さで述べる。
    fn summary(&self, number: usize, step: &Transition<Cluster>) -> String {
        match (step.action, self.exchange(step)) {
            (Action::Send(.., Delivery::Late), _) => "送ったリクエストが遅れる".to_owned(),
            (Action::Ask(_, id, command) | Action::Note(id, command), _) => {
                let verb = if is_added(step, id) { "ログに追加" } else { "拒否" };
                format!("{} が {}を{verb}", node_name(id), describe(command))
            }
            (Action::Send(from, to, ..), Some((request, reply))) => {
                let (particle, verb) = match reply {
                    Ok(Body::Voted) => ("に", "投票"),
                    Ok(_) => ("を", "受理"),
                    Err(_) => ("を", "拒否"),
                };
                format!("{} の {request} {particle} {} が{verb}", node_name(from), node_name(to))
            }
            (Action::Campaign(id), _) => format!("{} が立候補", node_name(id)),
            (Action::Restart(id), _) if self.is_down(id, number) => {
                format!("{} が落ちる", node_name(id))
            }
            (Action::Restart(id), _) => format!("{} が再起動", node_name(id)),
            (Action::Send(..) | Action::Arrive(_), _) => "メッセージが届く".to_owned(),
            (Action::Tick, _) => "1 秒が過ぎる".to_owned(),
        }
    }
}

/// 図の上端に置く凡例。
fn legend() -> String {
    format!(
        "<g class=\"dg-dim dg-note dg-start\">\n\
         <text x=\"24\" y=\"15\">ノード</text>\
         <text x=\"{LEFT}\" y=\"15\">ログ</text>\n\
         <rect class=\"dg-box dg-dashed\" x=\"178\" y=\"5\" width=\"12\" height=\"12\"/>\
         <text x=\"193\" y=\"15\">未コミット</text>\n\
         <rect class=\"dg-solid\" x=\"259\" y=\"5\" width=\"12\" height=\"12\"/>\
         <text x=\"274\" y=\"15\">コミット</text>\n\
         </g>"
    )
}

/// ノードの役割の名前と、それを描くときに足すクラス。クラスは、区切りの空白から始まる。
fn role(node: &Node, is_down: bool) -> (&'static str, &'static str) {
    if is_down {
        ("故障中", "")
    } else if node.is_leader() {
        ("リーダー", " dg-bold")
    } else if node.is_candidate() {
        ("候補者", "")
    } else {
        ("フォロワー", "")
    }
}

/// この手でクライアントに返した応答と、起きた害。色のクラスを添える。
fn notes(step: &Transition<Cluster>, committed: &[(usize, Entry)]) -> Vec<(&'static str, String)> {
    let mut notes = Vec::new();
    for fact in &step.events {
        let Some(Event::Acquired { client, token }) = fact.event else { continue };
        let words = format!("{client} に成功を返す(トークン {token})");
        notes.push((colour(Command::Grant(client)), words));
    }

    // 応答のあとに、ノードの側の害、クライアントの側の害の順で並べる。
    for id in NODES {
        notes.extend(inheritance(step, id, committed));
        if has_rival(step, id) {
            notes.push((HARM, format!("ターム {} のリーダーが 2 台", step.after.nodes[id].term())));
        }
        if let Some(entry) = erased(step, id, committed) {
            let words =
                format!("コミットした {}が {} から消えた", describe(entry.command), node_name(id));
            notes.push((HARM, words));
        }
    }
    if step.events.iter().any(|it| it.valid.is_many()) {
        notes.push((HARM, HarmKind::TwoHolders.word().to_owned()));
    }
    notes
}

/// エントリの箱。コミット済みなら塗る。
fn cell(entry: Entry, is_committed: bool, left: usize, top: usize) -> String {
    let (shape, ink) =
        if is_committed { ("dg-solid", " dg-inverse") } else { ("dg-box dg-dashed", "") };
    // 「no-op エントリ」は箱の幅に収まらないので、短くする。
    let what =
        if entry.command == Command::Noop { "no-op".to_owned() } else { describe(entry.command) };
    let colour = colour(entry.command);
    let term = entry.term;
    // 箱の上の行に操作を、下の行にタームを、中央ぞろえで書く。
    // ベースラインは、`LogFigure::row` が書く役割とタームにそろえる。
    let center = left + BOX_WIDTH / 2;
    let upper = top + 15;
    let lower = top + 30;
    format!(
        "<g class=\"{colour}\">\
         <rect class=\"{shape}\" x=\"{left}\" y=\"{top}\" \
         width=\"{BOX_WIDTH}\" height=\"{BOX_HEIGHT}\"/>\
         <text class=\"dg-note{ink}\" x=\"{center}\" y=\"{upper}\">{what}</text>\
         <text class=\"dg-note{ink}\" x=\"{center}\" y=\"{lower}\">ターム {term}</text></g>"
    )
}

/// 左の余白を通って、高さ `from_y` から `to_y` へ向かう矢印。
/// 拒否されたなら、短い棒に突き当たる。
fn arrow(from_y: usize, to_y: usize, is_refused: bool) -> String {
    let head = if is_refused {
        // 長さ 16 の縦の棒を、中央が `to_y` に来るように置く。
        format!(r#"<path class="dg-line dg-bold" d="M17 {}v16"/>"#, to_y - 8)
    } else {
        format!(r#"<path class="dg-solid" d="M23 {to_y}l-9 -4.5v9z"/>"#)
    };
    format!(r#"<path class="dg-line" d="M23 {from_y}H5V{to_y}H17"/>{head}"#)
}

/// エントリの色のクラス。取得は、そのクライアントの色にする。
fn colour(command: Command) -> &'static str {
    match command {
        Command::Grant(Client::A) => "dg-a",
        Command::Grant(_) => "dg-b",
        Command::Release(_) | Command::Noop => "dg-dim",
    }
}

/// この手で `id` が当選したなら、最初にコミットされたエントリを引き継いでいるか。
fn inheritance(
    step: &Transition<Cluster>,
    id: usize,
    committed: &[(usize, Entry)],
) -> Option<(&'static str, String)> {
    let node = &step.after.nodes[id];
    let (_, entry) =
        committed.first().filter(|_| node.is_leader() && !step.before.nodes[id].is_leader())?;
    let what = describe(entry.command);
    if node.log().entries.contains(entry) {
        return Some(("dg-safe", format!("{what}は、新しいリーダーにも残っている")));
    }
    Some(("", format!("{what}を持たない {} が当選してしまう", node_name(id))))
}
