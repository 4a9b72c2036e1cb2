//! サーバーだけの判定。でたらめなリクエストの列を送り、仕様から外れたら、列を縮めて見せる。

use crate::api::protocol::{Ms, Reply, Request, Role, Token};
use crate::engine::{Client, Delivery, EventKind, Loss, Move, Restart, Run, Setup, Subject};
use crate::judge::explore::lock_prediction::LockPrediction;
use crate::judge::explore::outage::answered;
use crate::judge::explore::random::Random;
use crate::judge::spec::rule::Rule;
use crate::judge::verdict::{Judged, RESPONSIVE, Verdict};

/// 1 手。トークンと時刻を数でなく意味で指すので、前の手を抜いても意味が変わらない。
#[derive(Clone, Copy, Debug)]
enum Action {
    Acquire(Client),
    Renew(Client, WhichToken),
    Release(Client, WhichToken),
    /// ストアに、このリクエストを送る
    Store(Request),
    /// この時間だけ待つ
    Wait(Ms),
    /// 最後に貸したリースの期限の、この時間だけ手前まで待つ
    WaitForExpiry(Ms),
    /// リクエストの合間に落とす
    Restart(Restart),
    /// 再起動の直後なら起動の途中で、そうでなければ次のリクエストの途中で落とす
    Interrupt(Restart),
}

/// 延長と解放に添えるトークン。
#[derive(Clone, Copy, Debug)]
enum WhichToken {
    /// そのクライアントが最後に得たもの
    Own,
    /// そのクライアントが 1 つ前に得たもの。1 回しか取得していなければ、そのトークン
    OwnPrevious,
    /// どのクライアントかを問わず、最後に渡されたもの
    Latest,
}

/// 1 つのサーバーに送る、列の数。
const SEQUENCES: u64 = 600;
/// 短い列の、手の数の上限。
const SHORT: u64 = 40;
/// 最後の 1 本の、手の数。覚える数に上限のあるサーバーを見つける。
const LONG: u64 = 12_000;
/// 列を縮める間に実行してよい、手の数の合計。長い列を縮めきるには、時間がかかりすぎる。
const SHRINKING: usize = 300_000;
/// 残りの手がこれより少なければ、まとめて送っても往復は減らない。
const LEAST_FORECAST: usize = 4;
/// 試すリース期間。決め打ちを見逃さないように、半端なものと長いものを混ぜる。
pub(crate) const TTLS: [Ms; 4] = [10_000, 10_000, 1_537, 90_000];
/// 1 回に待つ時間の上限。どのリースも、これだけ待てば切れる。
const LONGEST_WAIT: Ms = 200_000;

/// `role` のサーバーを `rules` に照らして試し、試した列の数を返す。
pub(crate) fn check(subject: &dyn Subject, rules: &'static [Rule], role: Role) -> Judged<usize> {
    // 規則の数をシードにして、ステップごとに違う列を送る。
    let mut generator = Generator { random: Random(rules.len() as u64), rules, role };
    let mut prefetcher = Prefetcher { subject, checks_token: true };
    for nth in 1..=SEQUENCES {
        // 短い列から試す。長さは `SHORT` 手まで少しずつ延ばし、最後の 1 本だけを長くする。
        let length = if nth == SEQUENCES { LONG } else { 1 + nth * SHORT / SEQUENCES };
        let actions: Vec<Action> =
            (0..length).map(|position| generator.draw(position, length)).collect();
        let setup = Setup::leasing(TTLS[nth as usize % TTLS.len()]);
        if subject.is_remote() {
            prefetcher.run(setup, &actions);
        }
        let judge = |actions: &[Action]| play(subject, rules, setup, actions);
        let verdict = judge(&actions);
        if verdict.is_sound() {
            continue;
        }

        // 仕様から外れたので、列を縮めて返す。
        // ただし、応答しないプロセスは、試すたびに待たされるので縮めない。
        if verdict.has_aborted() && subject.is_remote() {
            return Err(Box::new(verdict));
        }
        let shortest = judge_shrunk(actions, judge);
        // 決定的でないサーバーでは、縮めた列が通ってしまうことがある。そのときは、元の列を返す。
        return Err(Box::new(if shortest.is_sound() { verdict } else { shortest }));
    }
    Ok(SEQUENCES as usize)
}

/// `rules` で意味のある手を、でたらめに選ぶもの。
struct Generator {
    random: Random,
    rules: &'static [Rule],
    role: Role,
}

impl Generator {
    /// 長さ `length` の列の、`position` 番目の手。
    fn draw(&mut self, position: u64, length: u64) -> Action {
        // 初めの `SHORT` 手では、頻繁に落とす。長い列では、そのあと動かし続けて多くを覚えさせ、
        // 終わりの `10 * SHORT` 手でまれに落とす。
        let may_restart = position < SHORT || length - position < 10 * SHORT;
        let rarity = if position < SHORT { 4 } else { 100 };
        if self.rules.contains(&Rule::Durability) && may_restart && self.random.one_in(rarity) {
            return self.restart();
        }
        match self.role {
            // 延長や解放に添えるトークンができるように、まず取得する。
            Role::Lock if position == 0 => Action::Acquire(Client::A),
            Role::Lock => self.for_lock(),
            Role::Store => Action::Store(self.for_store(position)),
        }
    }

    /// サーバーを落とす手。ロックサーバーでは、リース期間の設定を変えることもある。
    fn restart(&mut self) -> Action {
        let loss = self.random.pick(&[Loss::Nothing, Loss::Unsynced]);
        let mut restart = Restart::of(self.role, loss);
        if self.role == Role::Lock {
            restart.ttl = self.random.pick(&[None, Some(3_000), Some(1_537), Some(90_000)]);
        }
        if self.random.one_in(2) {
            return Action::Restart(restart);
        }
        // ディスクの操作が 0〜4 回済んだところで落とす。
        restart.operations = Some(self.random.below(5) as u8);
        Action::Interrupt(restart)
    }

    /// ロックサーバーへのリクエストか、待つ手。重ねて書いた候補ほど出やすい。
    fn for_lock(&mut self) -> Action {
        let client = self.random.pick(&[Client::A, Client::A, Client::B]);
        let which = self.random.pick(&[
            WhichToken::Own,
            WhichToken::Own,
            WhichToken::OwnPrevious,
            WhichToken::Latest,
        ]);
        // 範囲の広さが、その手の出やすさである。リースがなければ、取得と解放だけを選ぶ。
        let kinds = if self.rules.contains(&Rule::Lease) { 11 } else { 5 };
        match self.random.below(kinds) {
            0..3 => Action::Acquire(client),
            3..5 => Action::Release(client, which),
            5..7 => Action::Renew(client, which),
            // 期限ちょうどか、その 1 ミリ秒前まで待って、境界を試す。
            7..9 => Action::WaitForExpiry(self.random.below(2)),
            _ => Action::Wait(self.random.pick(&[1_000, 4_000, 4_000, LONGEST_WAIT])),
        }
    }

    /// トークンと注文は、列の後ろほど大きくする。そうしないと、長い列は拒否ばかりになる。
    fn for_store(&mut self, position: u64) -> Request {
        // 4 手ごとに 1 ずつ増やし、0〜2 を足して、古いトークンがあとから届く順序も作る。
        let token = 1 + position / 4 + self.random.below(3);
        // 本の話に出る在庫を主にして、0 と、初めの在庫より大きい数も混ぜる。
        let value = self.random.pick(&[97, 95, 92, 97, 95, 92, 0, 120]);
        // 範囲の広さが、出やすさである。まだ規則にないリクエストは、`WRITE` にする。
        match self.random.below(7) {
            0..2 => Request::Read,
            2 if self.rules.contains(&Rule::Register) => Request::Register { token },
            3..6 if self.rules.contains(&Rule::Apply) => {
                // ときどき、32 ビットに縮めると重なる ID にする。
                let high = self.random.pick(&[0, 0, 0, 1 << 32]);
                // 本の話の注文 41 から始まる狭い範囲で選び、同じ注文が何度も届くようにする。
                let order = high + 41 + self.random.below(3 + position / 4);
                Request::Apply { token, value, order }
            }
            _ => Request::Write { token, value },
        }
    }
}

/// 仕様から外れた列 `actions` を [`SHRINKING`] の範囲で縮め、縮めた列の判定を返す。
fn judge_shrunk(actions: Vec<Action>, judge: impl Fn(&[Action]) -> Verdict) -> Verdict {
    // 実行してよい手を使い切ったら、どの列も通ったことにして、縮めるのを終わらせる。
    let mut budget = SHRINKING;
    let shortened = shrink(actions, |actions| {
        budget = budget.saturating_sub(actions.len());
        budget > 0 && !judge(actions).is_sound()
    });
    judge(&shortened)
}

/// `fails` が真であり続ける範囲で、`actions` の手を減らす。
/// 初めは半分ずつまとめて抜き、最後は 1 手も抜けなくなるまで抜く。
fn shrink(mut actions: Vec<Action>, mut fails: impl FnMut(&[Action]) -> bool) -> Vec<Action> {
    // 一度に抜く手の数。この数では抜けなくなったら、半分にする。
    let mut size = actions.len().div_ceil(2);
    while size > 0 {
        let without = |start: usize| [&actions[..start], &actions[start + size..]].concat();
        // 取得と解放のように組でしか抜けない手のために、2 手ずつのときは、すべての位置を試す。
        let stride = if size > 2 { size } else { 1 };
        // `size` 手を抜ける位置を、列の後ろから試す。
        let starts = (0..(actions.len() + 1).saturating_sub(size)).rev().step_by(stride);
        match starts.map(without).find(|shorter| fails(shorter)) {
            Some(shorter) => actions = shorter,
            // 3 を半分にすると、2 手ずつを飛ばしてしまう。
            None if size == 3 => size = 2,
            None => size /= 2,
        }
    }
    actions
}

/// `actions` を順に実行し、応答を `rules` に照らす。
fn play(
    subject: &dyn Subject,
    rules: &'static [Rule],
    setup: Setup,
    actions: &[Action],
) -> Verdict {
    let mut walk = Walk::new(subject, setup);
    for action in actions {
        walk.act(*action);
    }
    let trace = walk.run.trace("サーバーに、リクエストを順に送る。");
    Verdict::of(trace, rules, RESPONSIVE)
}

/// 別のプロセスのサーバーに、リクエストを前もってまとめて送っておくもの。
/// そのあとの [`play`] は、予想の当たったところまで、応答を待たずに進める。
struct Prefetcher<'a> {
    subject: &'a dyn Subject,
    /// ロックサーバーが、トークンも照合すると見込むか。ステップ 5 までは、どちらも正しい
    checks_token: bool,
}

impl Prefetcher<'_> {
    /// `actions` を実行して、出力を覚えさせる。
    fn run(&mut self, setup: Setup, actions: &[Action]) {
        let mut walk = Walk::new(self.subject, setup);
        // 再起動すると状態が分からなくなるので、その間ごとに予想する。
        for stretch in actions.split_inclusive(Action::is_outage) {
            if !self.run_stretch(&mut walk, stretch) {
                // どのリクエストで止まるのかは、`play` が 1 つずつ送って調べる。
                self.subject.restart();
                return;
            }
        }
    }

    /// 予想できるところまでは 1 手ずつ、残りはまとめて送る。まとめて送れなければ `false` を返す。
    fn run_stretch(&mut self, walk: &mut Walk, actions: &[Action]) -> bool {
        let mut expected = None;
        for (position, action) in actions.iter().enumerate() {
            walk.act(*action);
            let rest = &actions[position + 1..];
            if expected.is_some() || rest.len() < LEAST_FORECAST {
                continue;
            }
            let Some(forecast) = walk.forecast(self.checks_token, rest) else { continue };
            if !walk.run.prefetch(forecast.role, &forecast.requests) {
                return false;
            }
            expected = Some(forecast.past_replies);
        }
        // 外れたら、次からはもう一方だと見込む。
        if expected.is_some_and(|past_replies| past_replies != walk.past_replies) {
            self.checks_token = !self.checks_token;
        }
        true
    }
}

/// 続く手の予想。
struct Forecast {
    role: Role,
    /// 送りそうなリクエストと、その時刻
    requests: Vec<(Ms, Request)>,
    /// 送り終えたときに、控えていそうな応答
    past_replies: PastReplies,
}

impl Action {
    /// サーバーを落とす手か。
    fn is_outage(&self) -> bool {
        matches!(self, Action::Restart(_) | Action::Interrupt(_))
    }
}

/// 実行している途中の列。
struct Walk<'a> {
    run: Run<'a>,
    past_replies: PastReplies,
    /// 次のリクエストの届き方
    delivery: Delivery,
}

impl<'a> Walk<'a> {
    fn new(subject: &'a dyn Subject, setup: Setup) -> Walk<'a> {
        let run = Run::new(subject, setup, &[]);
        Walk { run, past_replies: PastReplies::default(), delivery: Delivery::Prompt }
    }

    /// `action` の指すトークンと時刻を決めて、実行する。
    fn act(&mut self, action: Action) {
        if let Some((client, request)) = self.past_replies.request(action) {
            self.send(client, request);
            return;
        }
        match action {
            Action::Restart(restart) => self.run.play(Move::Restart(restart)),
            Action::Interrupt(restart) => match self.last_event() {
                // 起動の直後なので、`restart.operations` は起動の途中を指す。
                None | Some(EventKind::Restarted(_)) => self.run.play(Move::Restart(restart)),
                _ => self.delivery = Delivery::Interrupted(restart),
            },
            _ => self.run.until(self.past_replies.time_after(action, self.run.world().now())),
        }
    }

    /// 最後に起きたこと。
    fn last_event(&self) -> Option<&EventKind> {
        self.run.events().last().map(|event| &event.what)
    }

    /// `request` を送り、応答を控える。
    fn send(&mut self, client: Client, request: Request) {
        self.run.play(Move::Send(client, request, self.delivery));
        // `Action::Interrupt` が効くのは、1 つのリクエストだけである。
        self.delivery = Delivery::Prompt;
        if let Some((request, reply)) = self.run.events().last().and_then(answered) {
            self.past_replies.hear(client, request, reply, self.run.world().now());
        }
    }

    /// 続く `actions` を予想する。
    /// ロックサーバーの状態は、取得に成功した直後にしか分からないので、ほかのときは `None` を返す。
    fn forecast(&self, checks_token: bool, actions: &[Action]) -> Option<Forecast> {
        let mut now = self.run.world().now();
        let (last, reply) = answered(self.run.events().last()?)?;
        let mut lock = LockPrediction::after(checks_token, now, last, reply);
        if last.role() == Role::Lock && lock.is_none() {
            return None;
        }

        let mut past_replies = self.past_replies.clone();
        let mut requests = Vec::new();
        for action in actions {
            now = past_replies.time_after(*action, now);
            let Some((client, request)) = past_replies.request(*action) else { continue };
            requests.push((now, request));
            // ストアへのリクエストは、前の応答によらない。
            if let Some(lock) = &mut lock {
                past_replies.hear(client, request, lock.reply(now, request), now);
            }
        }
        Some(Forecast { role: last.role(), requests, past_replies })
    }
}

/// それまでの応答のうち、手の指すトークンと時刻を決めるもの。
#[derive(Clone, Default, PartialEq)]
struct PastReplies {
    /// 成功した取得。古い順に並ぶ
    grants: Vec<(Client, Token)>,
    /// 最後に貸したリースの期限
    expiry: Ms,
}

impl PastReplies {
    /// `action` がリクエストを送る手なら、送るクライアントとリクエスト。
    fn request(&self, action: Action) -> Option<(Client, Request)> {
        Some(match action {
            Action::Acquire(client) => (client, Request::Acquire { name: client.name() }),
            Action::Renew(client, which) => {
                (client, Request::Renew { name: client.name(), token: self.token(client, which) })
            }
            Action::Release(client, which) => {
                (client, Request::Release { name: client.name(), token: self.token(client, which) })
            }
            Action::Store(request) => (Client::Admin, request),
            _ => return None,
        })
    }

    /// 時刻 `now` に始めた `action` が、終わる時刻。
    fn time_after(&self, action: Action, now: Ms) -> Ms {
        match action {
            Action::Wait(duration) => now + duration,
            Action::WaitForExpiry(early) => self.expiry.saturating_sub(early).max(now),
            _ => now,
        }
    }

    /// 時刻 `now` の `reply` がリースを貸す応答なら、その期限とトークンを控える。
    fn hear(&mut self, client: Client, request: Request, reply: Reply, now: Ms) {
        let Reply::Granted { token, left } = reply else { return };
        // 誤ったサーバーが大きすぎる残りを返しても、時刻があふれないようにする。
        self.expiry = now + left.min(LONGEST_WAIT);
        if let Request::Acquire { .. } = request {
            self.grants.push((client, token));
        }
    }

    /// `which` の指すトークン。まだ取得がなければ 0。
    fn token(&self, client: Client, which: WhichToken) -> Token {
        let mut own = self.grants.iter().rev().filter(|(holder, _)| *holder == client);
        let grant = match which {
            WhichToken::Own => own.next(),
            WhichToken::OwnPrevious => own.take(2).last(),
            WhichToken::Latest => self.grants.last(),
        };
        grant.map_or(0, |(_, token)| *token)
    }
}
