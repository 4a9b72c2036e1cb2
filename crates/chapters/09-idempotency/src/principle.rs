//! 注文を届いた順に記録するログに、比べるものを替えて、同じ障害を与える。時間の単位は秒である。

use chart::{Effect, Impact, Lane, LaneKind, Pen, State, Status, TimeUnit, Timeline};
use model_types::Client::{A, B};
use pinning::{RunCell, RunTable};

use Compared::{Key, Sequence, Token};

const LOG: &str = "ログ";

/// ログが、受理する前に比べるもの。
enum Compared {
    /// フェンシングトークン
    Token,
    /// 持ち主ごとに 1 から数える番号
    Sequence,
    /// 注文の ID
    Key,
}

/// 表の行。
const WAYS: [(&str, &[Compared]); 5] = [
    ("何も比べない", &[]),
    ("トークン", &[Token]),
    ("べき等キー", &[Key]),
    ("トークンとシーケンス番号", &[Token, Sequence]),
    ("3 つすべて", &[Token, Sequence, Key]),
];

/// 注文をログに記録するリクエスト。
/// A のトークンは 1、B は 2 である。注文は、ID の順に 1 回ずつ記録されるのが正しい。
#[derive(Clone, Copy)]
struct Request {
    token: u64,
    sequence: u64,
    order: u64,
}

/// どの障害でも、A が最初に送るリクエスト。
const FIRST: Request = Request { token: 1, sequence: 1, order: 41 };
/// [`FIRST`] を送る手の番号。0 番は、初めの状態である。
const FIRST_SENT: usize = 1;

/// 障害ごとの、2 つ目に送るリクエスト。
/// 別の注文なら [`FIRST`] が遅れ、同じ注文ならその応答が失われる。
const FAULTS: [(&str, Request); 4] = [
    ("再送", FIRST),
    ("追い越し", Request { sequence: 2, order: 42, ..FIRST }),
    ("遅延", Request { token: 2, order: 42, ..FIRST }),
    ("やり直し", Request { token: 2, ..FIRST }),
];

/// リクエストの宛先。受理した注文を、届いた順に持つ。
#[derive(Default)]
struct Log {
    compares: &'static [Compared],
    /// 最後に受理したリクエストのトークン
    token: u64,
    /// 同じリクエストのシーケンス番号
    sequence: u64,
    orders: Vec<u64>,
}

impl Log {
    /// `compares` のどれで比べても、受理できるリクエストか。
    fn accepts(&self, Request { token, sequence, order }: Request) -> bool {
        // 持ち主が替われば、シーケンス番号は 1 から数え直す。
        let next = if token > self.token { 1 } else { self.sequence + 1 };
        self.compares.iter().all(|compared| match compared {
            Token => token >= self.token,
            Sequence => sequence == next,
            Key => !self.orders.contains(&order),
        })
    }

    /// 手 `sent` で送られた `request` が届く。
    fn receive(&mut self, pen: &mut Pen, request: Request, sent: usize) {
        let is_accepted = self.accepts(request);
        let verdict = if is_accepted { "受理" } else { "拒否" };
        pen.arrow_since(sent, [request.sender(), LOG], is_accepted, verdict);
        pen.say(&format!("注文 {} がログに届き、{verdict}された。", request.order));
        if !is_accepted {
            return;
        }
        // 正しいログでは、注文の ID は増え続ける。
        if let Some(&previous) = self.orders.last()
            && previous >= request.order
        {
            let label =
                if previous == request.order { "二重に処理" } else { "順序が逆転" };
            pen.effect(Effect::harm(LOG, label));
        }
        self.token = request.token;
        self.sequence = request.sequence;
        self.orders.push(request.order);
        pen.set_state(LOG, State::idle(&self.to_text()));
    }

    /// 受理した注文の ID を、届いた順に並べた文字列。
    fn to_text(&self) -> String {
        self.orders.iter().map(u64::to_string).collect::<Vec<_>>().join("、")
    }
}

impl Request {
    /// 送り手の名前。トークンから分かる。
    fn sender(self) -> &'static str {
        if self.token == FIRST.token { "A" } else { "B" }
    }

    /// 送信の印と文を書く。矢印は、届いたときに [`Log::receive`] が引く。
    fn send(self, pen: &mut Pen) {
        let Request { token, sequence, order } = self;
        let by = self.sender();
        let words =
            format!("{by} が、トークン {token} の {sequence} 番として注文 {order} を送った。");
        pen.mark(by, &format!("注文 {order}"), &words);
        pen.mark(by, &format!("トークン {token}"), "");
        pen.mark(by, &format!("{sequence} 通目"), "");
    }
}

/// [`FIRST`] と `second` を、`compares` を比べるログに届ける。
fn timeline(title: &str, compares: &'static [Compared], second: Request) -> Timeline {
    let mut pen = Pen::new(title, vec![A.lane(), B.lane(), Lane::new(LOG, LaneKind::Store)]);
    let mut log = Log { compares, ..Log::default() };
    let is_first_delayed = second.order != FIRST.order;
    pen.set_state(LOG, State::idle("(空)"));
    pen.end(0);

    // 1 つ目は、ネットワークで滞るか、届いて応答だけが失われる。
    FIRST.send(&mut pen);
    if !is_first_delayed {
        log.receive(&mut pen, FIRST, FIRST_SENT);
        pen.end(0);
        pen.fault("A", "応答の消失", "応答は、途中で失われた。");
    } else {
        pen.fault("A", "遅延", "");
    }
    pen.end(0);

    // 同じ持ち主はタイムアウト(3 秒)のあとで、次の持ち主は失効(10 秒)のあとで送る。
    let is_taken_over = second.token != FIRST.token;
    let now = if is_taken_over { 10 } else { 3 };
    if is_taken_over {
        pen.mark("B", "取得", "A のリースが失効し、B が引き継いだ。");
        pen.end(now);
    }
    second.send(&mut pen);
    let sent = pen.number();
    log.receive(&mut pen, second, sent);
    pen.end(now);

    // 滞っていた 1 つ目が、2 つ目の 1 秒あとに届く。
    if is_first_delayed {
        log.receive(&mut pen, FIRST, FIRST_SENT);
        pen.end(now + 1);
    }
    let outcome = format!("ログには、注文が {} の順に残った", log.to_text());
    Timeline { unit: TimeUnit::Seconds, outcome, ..pen.finish() }
}

/// 比べるものと障害の組ごとの、結果の表。
pub fn table() -> RunTable {
    let mut header = vec!["宛先が比べるもの".to_owned()];
    header.extend(FAULTS.map(|(fault, _)| fault.to_owned()));
    let mut rows = Vec::new();
    for (name, compares) in WAYS {
        let mut cells = vec![RunCell::text(name)];
        for (fault, second) in FAULTS {
            cells.push(cell(timeline(&format!("{name}: {fault}"), compares, second)));
        }
        rows.push(cells);
    }
    RunTable { header, rows }
}

/// `run` の最初の害を述べるセル。
fn cell(run: Timeline) -> RunCell {
    let mut effects = run.steps.iter().flat_map(|step| &step.effects);
    match effects.find(|it| it.impact == Impact::Harm) {
        Some(harm) => RunCell::run(true, &harm.label.clone(), run),
        None => RunCell::text(Status::Safe.cell("防ぐ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_next_sequence_number_is_accepted() {
        let log = Log { compares: &[Sequence], token: 1, sequence: 1, orders: vec![41] };
        assert!(!log.accepts(Request { token: 1, sequence: 1, order: 41 }));
        assert!(log.accepts(Request { token: 1, sequence: 2, order: 42 }));
        assert!(!log.accepts(Request { token: 1, sequence: 3, order: 43 }));
    }
}
