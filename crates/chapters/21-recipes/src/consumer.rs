//! 注文を 1 つ処理する手順。どの手の間で落ちても止まっても、注文はほかのワーカーに渡される。

use std::collections::BTreeSet;

/// 1 つのワーカーがする手の数の上限。終わらない手順は、ここで打ち切る。
pub(crate) const MOST_STEPS: usize = 20;
/// すべての順序を調べるときに試す手の数の上限。
pub(crate) const MOST_TRIES: usize = 20_000;

/// キュー、データベース、外部の宛先の状態。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shop {
    /// キューが、この注文の確認応答を受け取ったか
    pub acknowledged: bool,
    /// 在庫の行から、この注文の分を引いた回数
    pub taken: u32,
    /// インボックスに、この注文の行があるか
    pub inbox: bool,
    /// アウトボックスに、未送信の行があるか
    pub outbox: bool,
    /// 外部へのリクエストが届き、宛先が処理した回数
    pub served: u32,
    /// 宛先が、この注文のキーを覚えているか
    pub known: bool,
}

/// アトミックに行われる 1 手。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Step {
    /// キューに確認応答(ack)を返す
    Acknowledge,
    /// 在庫の行から引く
    Take,
    /// 在庫とオフセットを、1 つのトランザクションで更新する。
    /// オフセットがもう進んでいれば、何も変えない。
    TakeAndAdvance,
    /// 在庫、インボックス、アウトボックスを、1 つのトランザクションで更新する。
    /// インボックスに行がもうあれば、何も変えない。
    TakeAndKeep,
    /// 外部の宛先にリクエストを送る
    Send,
    /// 外部の宛先に、べき等キーを添えてリクエストを送る
    SendWithKey,
    /// アウトボックスの行を削除する
    Clear,
}

impl Step {
    /// この手を `shop` に反映する。重複を見分ける手は、済んでいれば何も変えずに `false` を返す。
    fn apply(self, shop: &mut Shop) -> bool {
        match self {
            Step::Acknowledge => shop.acknowledged = true,
            Step::Take => shop.taken += 1,
            Step::TakeAndAdvance if shop.acknowledged => return false,
            Step::TakeAndAdvance => {
                shop.taken += 1;
                shop.acknowledged = true;
            }
            Step::TakeAndKeep if shop.inbox => return false,
            Step::TakeAndKeep => {
                shop.taken += 1;
                shop.inbox = true;
                shop.outbox = true;
            }
            Step::Send => shop.served += 1,
            Step::SendWithKey if shop.known => return false,
            Step::SendWithKey => {
                shop.served += 1;
                shop.known = true;
            }
            Step::Clear => shop.outbox = false,
        }
        true
    }
}

/// 注文の処理の方式。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Way {
    /// 注文を受け取ったときの手順。注文を済んだことにして終わる
    pub consume: &'static [Step],
    /// アウトボックスに行があるときの、リレーの手順
    pub relay: &'static [Step],
}

/// 1 つのワーカーが、落ちるか、することがなくなるか、打ち切られるまで。
pub(crate) struct Life {
    /// した手と、それが受理されたかと、そのあとの状態
    pub(crate) steps: Vec<(Step, bool, Shop)>,
    /// 終わったときの状態
    pub(crate) left: Shop,
    pub(crate) end: End,
}

/// ワーカーの終わり方。
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum End {
    /// することがなくなった
    Finished,
    /// 次の手の前で落ちた
    Crashed,
    /// 手の数が [`MOST_STEPS`] に達した
    CutOff,
}

/// すべての順序を調べた結果。
#[derive(Debug)]
pub struct Endings {
    /// 新しいワーカーにすることが残っていない状態
    pub shops: BTreeSet<Shop>,
    /// 上限に達する前に、調べ終えたか
    pub is_complete: bool,
}

impl Way {
    /// 今の `shop` を見て決めた、これからの手。
    fn plan(&self, shop: Shop) -> &'static [Step] {
        match shop {
            Shop { acknowledged: false, .. } => self.consume,
            Shop { outbox: true, .. } => self.relay,
            _ => &[],
        }
    }

    /// `plan` の初めの手をして、その手と、受理されたかを返す。手が残っていなければ `None`。
    /// 最後の手なら、することを決め直す。
    fn step(&self, plan: &mut &'static [Step], shop: &mut Shop) -> Option<(Step, bool)> {
        let (step, rest) = plan.split_first()?;
        let is_accepted = step.apply(shop);
        *plan = if rest.is_empty() { self.plan(*shop) } else { rest };
        Some((*step, is_accepted))
    }

    /// `left` から始める。`crash` があれば、その数の手を終えたところで、次の手の前に落ちる。
    pub(crate) fn live(&self, mut left: Shop, crash: Option<usize>) -> Life {
        let crash = crash.filter(|it| (..=MOST_STEPS).contains(it));
        let mut plan = self.plan(left);
        let mut steps = Vec::new();
        for _ in 0..crash.unwrap_or(MOST_STEPS) {
            let Some((step, is_accepted)) = self.step(&mut plan, &mut left) else { break };
            steps.push((step, is_accepted, left));
        }
        let end = match (plan, crash) {
            ([], _) => End::Finished,
            (_, Some(_)) => End::Crashed,
            (_, None) => End::CutOff,
        };
        Life { steps, left, end }
    }

    /// 1 つの注文を `workers` 個までのワーカーに渡し、各自の手をすべての順序で進める。
    /// 落ちたワーカーは、二度と進まないワーカーとして扱う。
    #[must_use]
    pub fn endings(&self, workers: usize) -> Endings {
        let mut seen = BTreeSet::new();
        // 状態は、店と、加わったワーカーの数と、ワーカーごとの残りの手の組である。
        // 打ち切っても短い順序は調べ終えているように、見つけた順に調べる。
        let mut found = vec![(Shop::default(), 0, Vec::<&[Step]>::new())];
        for at in 0..MOST_TRIES {
            if found.len() > MOST_TRIES {
                break;
            }
            let Some((shop, joined, mut plans)) = found.get(at).cloned() else { break };
            // 終えたワーカーと、ワーカーの並びだけが違う状態は、1 つにまとめる。
            plans.retain(|plan| !plan.is_empty());
            plans.sort_unstable();
            if !seen.insert((shop, joined, plans.clone())) {
                continue;
            }
            // 新しいワーカーが加わる場合。
            if joined < workers {
                found.push((shop, joined + 1, [plans.clone(), vec![self.plan(shop)]].concat()));
            }
            // すでにいるワーカーのどれかが、1 手進む場合。
            for index in 0..plans.len() {
                let mut shop = shop;
                let mut plans = plans.clone();
                if self.step(&mut plans[index], &mut shop).is_some() {
                    found.push((shop, joined, plans));
                }
            }
        }
        let all = seen.into_iter().map(|(shop, ..)| shop);
        let shops = all.filter(|shop| self.plan(*shop).is_empty()).collect();
        Endings { shops, is_complete: found.len() <= MOST_TRIES }
    }
}
