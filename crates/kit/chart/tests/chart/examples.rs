//! テストに使う時系列。素のデータで書く。言葉は何でもよく、描く側はその意味を知らない。

use chart::Verdict::{Lost, No, Yes};
use chart::{
    Arrow, Effect, Lane, LaneKind, Mark, State, Stop, TimeUnit, Timeline, TimelineStep, Verdict,
};

/// 書きかけの時系列。印や様子は、最後に足した手につく。`step` を呼ぶ前なら、手 0 につく。
pub(crate) struct Builder(Timeline);

impl Builder {
    /// 手 0 だけの時系列から始める。
    pub(crate) fn new(title: &str, lanes: Vec<Lane>) -> Builder {
        Builder(Timeline::new(title, TimeUnit::Logical, lanes))
    }

    /// 次の手に移る。
    pub(crate) fn step(mut self, time: u64, words: &str) -> Builder {
        self.0.steps.push(TimelineStep::at(time, words));
        self
    }

    /// 今書いている手。
    fn now(&mut self) -> &mut TimelineStep {
        self.0.steps.last_mut().unwrap()
    }

    /// 判定のない印。
    pub(crate) fn mark(mut self, lane: &str, label: &str) -> Builder {
        self.now().mark(lane, label);
        self
    }

    /// 判定のついた印。
    pub(crate) fn judged(mut self, lane: &str, label: &str, verdict: Verdict) -> Builder {
        let lane = lane.to_owned();
        let label = label.to_owned();
        self.now().marks.push(Mark { lane, label, verdict: Some(verdict), is_fault: false });
        self
    }

    /// この手で送られ、この手で届くもの。
    pub(crate) fn arrow(self, from: &str, to: &str, verdict: Verdict, label: &str) -> Builder {
        let sent = self.0.len();
        self.late(from, to, sent, verdict, label)
    }

    /// 手 `sent` で送られ、この手で届くもの。手の番号は、足した順に 1 から数える。
    pub(crate) fn late(
        mut self,
        from: &str,
        to: &str,
        sent: usize,
        verdict: Verdict,
        label: &str,
    ) -> Builder {
        let from = from.to_owned();
        let to = to.to_owned();
        let label = label.to_owned();
        self.now().arrows.push(Arrow { from, to, sent, verdict, label });
        self
    }

    /// この手で起きる害か保護。
    pub(crate) fn effect(mut self, effect: Effect) -> Builder {
        self.now().effects.push(effect);
        self
    }

    /// レーン `lane` の様子が変わる。
    pub(crate) fn state(mut self, lane: &str, state: State) -> Builder {
        self.now().change(lane, state);
        self
    }

    /// 事実 `name` が `text` になる。
    pub(crate) fn fact(mut self, name: &str, text: &str) -> Builder {
        self.now().fact(name, text);
        self
    }

    /// `name` が、期間 10 のリースを取得する手。
    fn acquired(self, time: u64, name: &str, token: u64) -> Builder {
        let lease = format!("{name} #{token} ~{}", time + 10);
        self.step(time, &format!("{name} がロックを取得した。"))
            .mark(name, &format!("取得 #{token}"))
            .began(name)
            .state("ロック", State::solid(&lease).by(name))
    }

    /// `name` が、棒の途中で止まる手。
    fn stalled(self, time: u64, name: &str) -> Builder {
        self.step(time, &format!("{name} が止まった。"))
            .mark(name, "停止")
            .state(name, paused(still(State::solid(""))))
    }

    /// レーン `lane` に、言葉のない棒が始まる。
    fn began(self, lane: &str) -> Builder {
        self.state(lane, State::solid(""))
    }

    /// レーン `lane` の棒が、中抜きで続く。
    fn hollowed(self, lane: &str) -> Builder {
        self.state(lane, still(State::hollow("")))
    }

    /// レーン `lane` が落ち、棒が終わる。
    fn crashed(self, lane: &str) -> Builder {
        self.state(lane, State::idle("").stopped(Some(Stop::Dead)))
    }

    /// レーン `lane` の棒や停止が終わる。
    fn cleared(self, lane: &str) -> Builder {
        self.state(lane, State::idle(""))
    }

    /// ロックが空く。
    fn freed(self) -> Builder {
        self.state("ロック", State::idle("(空き)"))
    }

    /// 行の中身が `words` になる。
    fn row(self, words: &str) -> Builder {
        self.state("row-42", State::idle(words))
    }

    /// 描けるデータであることを確かめ、終える。
    pub(crate) fn done(self) -> Timeline {
        self.0.check().unwrap();
        self.0
    }
}

/// 前の棒の続き。
pub(crate) fn still(state: State) -> State {
    State { continues: true, ..state }
}

/// `state` のまま止まっている。
pub(crate) fn paused(state: State) -> State {
    state.stopped(Some(Stop::Paused))
}

/// 二重取得の帯と、`actors` のレーン。色は、1 番から順につける。
fn actor_lanes(actors: &[&str]) -> Vec<Lane> {
    let mut lanes = vec![Lane::new("二重取得", LaneKind::Band).short("二重")];
    let toned = actors.iter().zip(1..);
    lanes.extend(toned.map(|(name, tone)| Lane::new(name, LaneKind::Actor).tone(tone)));
    lanes
}

/// [`actor_lanes`] に、ロックのレーンを足したもの。
fn lock_lanes(actors: &[&str]) -> Vec<Lane> {
    let mut lanes = actor_lanes(actors);
    lanes.push(Lane::new("ロック", LaneKind::Service));
    lanes
}

/// [`lock_lanes`] に、値の箱を足したもの。
fn lock_and_row_lanes(actors: &[&str]) -> Vec<Lane> {
    let mut lanes = lock_lanes(actors);
    lanes.push(Lane::new("row-42", LaneKind::Store));
    lanes
}

/// 2 人と棚のある、手 0 だけの時系列。
pub(crate) fn blank() -> Builder {
    let lanes = vec![
        Lane::new("A", LaneKind::Actor),
        Lane::new("B", LaneKind::Actor),
        Lane::new("棚", LaneKind::Store),
    ];
    Builder::new("題", lanes)
}

/// 停止、棒の内側の終わり、帯、可と否。
pub(crate) fn takeover() -> Timeline {
    Builder::new("古い持ち主が目を覚ます", lock_and_row_lanes(&["A", "B"]))
        .freed()
        .row("(空) 最大0")
        .acquired(0, "A", 1)
        .stalled(2, "A")
        .step(10, "A のリースが失効した。")
        .mark("ロック", "失効")
        .state("A", paused(still(State::hollow(""))))
        .freed()
        .acquired(10, "B", 2)
        .began("二重取得")
        .step(10, "B1 が受理された。")
        .mark("B", "書込 B1")
        .arrow("B", "row-42", Yes, "受理 2 >= 0")
        .row("B1 最大2")
        .step(12, "A が再開した。")
        .mark("A", "再開")
        .hollowed("A")
        .step(12, "A1 が拒否された。")
        .mark("A", "書込 A1")
        .arrow("A", "row-42", No, "拒否 1 < 2")
        .cleared("A")
        .cleared("二重取得")
        .done()
}

/// 棒の途中の言葉、1 つの手の 2 つの印、落ちて戻ること。値のない時系列。
pub(crate) fn hand_over() -> Timeline {
    Builder::new("順に渡す", lock_lanes(&["A", "B"]))
        .freed()
        .acquired(0, "A", 1)
        .step(6, "A がリースを延長した。")
        .mark("A", "延長")
        .state("ロック", State::solid("A #1 ~16").by("A").continued("~16"))
        .step(6, "A がロックを解放した。")
        .mark("A", "解放")
        .cleared("A")
        .freed()
        .step(6, "B の取得の返事が失われた。")
        .mark("B", "取得 #2")
        .mark("B", "返事なし")
        .state("ロック", State::solid("B #2 ~16").by("B"))
        .step(6, "B が落ちた。")
        .mark("B", "クラッシュ")
        .crashed("B")
        .step(6, "B が動き出した。")
        .mark("B", "再起動")
        .cleared("B")
        .step(16, "B のリースが失効した。")
        .mark("ロック", "失効")
        .freed()
        .done()
}

/// 途中で遅れて届くもの。手 2 で送った A1 が、B1 よりあとに届く。
pub(crate) fn late_packet() -> Timeline {
    Builder::new("書き込みが遅れる", lock_and_row_lanes(&["A", "B"]))
        .freed()
        .row("(空) 最大0")
        .acquired(0, "A", 1)
        .step(0, "A が A1 を送り出した。")
        .mark("A", "送信 A1")
        .step(10, "A のリースが失効した。")
        .mark("ロック", "失効")
        .hollowed("A")
        .freed()
        .acquired(10, "B", 2)
        .began("二重取得")
        .step(10, "B1 が受理された。")
        .mark("B", "書込 B1")
        .arrow("B", "row-42", Yes, "受理")
        .row("B1 最大2")
        .step(10, "A1 が受理された。")
        .late("A", "row-42", 2, Yes, "受理")
        .row("A1 最大2")
        .done()
}

/// 番号も期限もなく、時刻が大きい。
pub(crate) fn far_ahead() -> Timeline {
    Builder::new("期限のないロック", lock_lanes(&["A", "B"]))
        .freed()
        .step(0, "A がロックを取得した。")
        .mark("A", "取得")
        .began("A")
        .state("ロック", State::solid("A").by("A"))
        .step(3, "A が落ちた。")
        .mark("A", "クラッシュ")
        .crashed("A")
        .step(1_000_002, "B の取得は断られた。")
        .mark("B", "取得 断")
        .done()
}

/// 3 人が順に働き、100 桁に収まらない。
pub(crate) fn crowd() -> Timeline {
    let mut builder = Builder::new("三人が順に持つ", lock_and_row_lanes(&["A", "B", "C"]))
        .freed()
        .row("(空) 最大0");
    for (turn, name) in (1..).zip(["A", "B", "C"]) {
        let start = 10 * (turn - 1);
        let until = start + 10;
        builder = builder.acquired(start, name, turn);
        // A が失効に気づかないうちに、2 人目が取得する。
        if turn == 2 {
            builder = builder.began("二重取得");
        }
        builder = builder
            .step(start, "書き込みが受理された。")
            .mark(name, &format!("書込 {name}1"))
            .arrow(name, "row-42", Yes, &format!("受理 {turn} >= {}", turn - 1))
            .row(&format!("{name}1 最大{turn}"))
            .step(until, "リースが失効した。")
            .mark("ロック", "失効")
            .hollowed(name)
            .freed();
    }
    builder
        .step(30, "A2 が拒否された。")
        .mark("A", "書込 A2")
        .arrow("A", "row-42", No, "拒否 1 < 3")
        .cleared("A")
        .step(30, "B2 が拒否された。")
        .mark("B", "書込 B2")
        .arrow("B", "row-42", No, "拒否 2 < 3")
        .cleared("B")
        .cleared("二重取得")
        .done()
}

/// 箱の言葉が、箱の上の判定より長い。
fn large_numbers() -> Timeline {
    Builder::new("大きな番号", lock_and_row_lanes(&["A"]))
        .row("(空) 最大0")
        .step(0, "書いた。")
        .mark("A", "書込 A1")
        .arrow("A", "row-42", Yes, "受理")
        .row("A1 最大1000000000000")
        .step(0, "書いた。")
        .mark("A", "書込 A2")
        .arrow("A", "row-42", Yes, "受理")
        .row("A2 最大1000000000000")
        .done()
}

/// 手のない時系列。
pub(crate) fn nothing() -> Timeline {
    Builder::new("何もしない", lock_and_row_lanes(&[])).freed().row("(空) 最大0").done()
}

/// 二重取得の帯、A と B、5 つのノードのレーン。
fn five_nodes() -> Vec<Lane> {
    let mut lanes = actor_lanes(&["A", "B"]);
    lanes.extend((1..=5).map(|node| Lane::new(&format!("N{node}"), LaneKind::Node)));
    lanes
}

/// 5 つのノードに一度に送り、過半数で決める。届かないものと、落ちてキーを失うノードがある。
pub(crate) fn nodes() -> Timeline {
    let mut builder = Builder::new("五台に頼む", five_nodes())
        .step(0, "A が三台から承諾を得た。")
        .judged("A", "取得 3/5", Yes)
        .began("A");
    for (node, verdict) in [("N1", Yes), ("N2", Yes), ("N3", Yes), ("N4", Lost), ("N5", Lost)] {
        builder = builder.arrow("A", node, verdict, "");
        if verdict == Yes {
            builder = builder.state(node, State::solid("A ~10").by("A"));
        }
    }
    builder = builder
        .step(2, "N3 が落ちた。")
        .mark("N3", "落ちた")
        .hollowed("A")
        .crashed("N3")
        .step(3, "N3 が、何も覚えずに動き出した。")
        .mark("N3", "再起動")
        .cleared("N3")
        .step(4, "B も三台から承諾を得た。")
        .judged("B", "取得 3/5", Yes)
        .began("B")
        .began("二重取得");
    for (node, verdict) in [("N1", No), ("N2", No), ("N3", Yes), ("N4", Yes), ("N5", Yes)] {
        builder = builder.arrow("B", node, verdict, "");
        if verdict == Yes {
            builder = builder.state(node, State::solid("B ~14").by("B"));
        }
    }
    builder = builder
        .step(10, "N1 と N2 で失効した。")
        .mark("N1", "失効")
        .mark("N2", "失効")
        .cleared("N1")
        .cleared("N2")
        .step(10, "A は延長できなかった。")
        .judged("A", "延長 0/5", No)
        .cleared("A")
        .cleared("二重取得");
    for node in ["N1", "N2", "N3", "N4", "N5"] {
        builder = builder.arrow("A", node, No, "");
    }
    builder.done()
}

/// 行きに失われる要求と、帰りに失われる応答。
pub(crate) fn lost_on_the_way() -> Timeline {
    Builder::new("途中で失われる", lock_and_row_lanes(&["A"]))
        .freed()
        .row("(空)")
        .step(0, "A の要求は届かなかった。")
        .mark("A", "頼む")
        .arrow("A", "ロック", Lost, "要求")
        .step(1, "要求は届いた。")
        .mark("A", "また頼む")
        .arrow("A", "ロック", Yes, "認める")
        .state("ロック", State::solid("A #1").by("A"))
        .step(2, "返事は届かなかった。")
        // 応答は 2 つとも、要求の届いた手 2 で送られている。
        .late("ロック", "A", 2, Lost, "返事")
        .step(3, "もう一度の返事は届いた。")
        .late("ロック", "A", 2, Yes, "返事")
        .began("A")
        .step(4, "書き込みは届かなかった。")
        .mark("A", "書込 A1")
        .arrow("A", "row-42", Lost, "")
        .step(6, "二度目の書き込みは断られた。")
        // 1 つ前の手 5 で送ったものが届く。
        .late("A", "row-42", 5, No, "満杯")
        .done()
}

/// 3 つが同時に途中にあり、その間にも、送った段の上と下に言葉を置く。
pub(crate) fn stacked() -> Timeline {
    Builder::new("いくつも途中にある", lock_and_row_lanes(&["A", "B"]))
        .row("(空)")
        .step(0, "一つ目を送った。")
        .mark("A", "送信 一")
        .mark("A", "まだ")
        .step(1, "二つ目を送った。")
        .mark("A", "送信 二")
        .mark("A", "まだ")
        .step(2, "三つ目を送った。")
        .mark("A", "送信 三")
        .mark("A", "まだ")
        .step(3, "待った。")
        .mark("A", "見る")
        .mark("A", "待つ")
        .step(4, "三つ目が届いた。")
        .mark("A", "見る")
        .mark("A", "待つ")
        .late("A", "row-42", 3, Yes, "新しい")
        .row("三")
        .step(5, "一つ目が届いた。")
        .late("A", "row-42", 1, No, "古い")
        .step(6, "二つ目が届いた。")
        .mark("A", "見る")
        .mark("A", "済み")
        .late("A", "row-42", 2, No, "古い")
        .done()
}

/// 2 つの帯と、止まった人と落ちた人。
pub(crate) fn alarms() -> Timeline {
    let lanes = vec![
        Lane::new("重なり", LaneKind::Band),
        Lane::new("人手不足", LaneKind::Band).short("不足"),
        Lane::new("A", LaneKind::Actor).tone(1),
        Lane::new("B", LaneKind::Actor).tone(2),
        Lane::new("使われない帯", LaneKind::Band),
    ];
    Builder::new("二つの注意", lanes)
        .step(0, "A が始めた。")
        .mark("A", "開始")
        .began("A")
        .step(1, "B も始めた。")
        .mark("B", "開始")
        .state("B", State::hollow(""))
        .began("重なり")
        .stalled(2, "A")
        .began("人手不足")
        .step(4, "B が落ちた。")
        .mark("B", "落ちる")
        .crashed("B")
        .cleared("重なり")
        .step(5, "A が再開した。")
        .mark("A", "再開")
        .state("A", still(State::solid("")))
        .cleared("人手不足")
        .done()
}

/// ノードからノードへ複製し、フェイルオーバーする。
fn failover() -> Timeline {
    let lanes = vec![
        Lane::new("A", LaneKind::Actor).tone(1),
        Lane::new("甲", LaneKind::Node).tone(3),
        Lane::new("乙", LaneKind::Node).tone(4),
        Lane::new("row-42", LaneKind::Store),
    ];
    Builder::new("役目が移る", lanes)
        .state("甲", State::solid("主"))
        .state("乙", State::hollow("副"))
        .row("(空)")
        .step(0, "A の要求を甲が受けた。")
        .mark("A", "頼む")
        .arrow("A", "甲", Yes, "x=1")
        .step(1, "甲は乙に写そうとしたが、届かなかった。")
        .arrow("甲", "乙", Lost, "x=1")
        .step(2, "甲が落ちた。")
        .mark("甲", "停電")
        .crashed("甲")
        .step(3, "乙が主になった。")
        .state("乙", State::solid("主").continued("昇格"))
        .step(4, "乙の書き込みが受理された。")
        .arrow("乙", "row-42", Yes, "x=0")
        .row("x=0")
        .step(6, "戻った甲の書き込みは拒否された。")
        .mark("甲", "復帰")
        .state("甲", State::hollow("副"))
        .arrow("甲", "row-42", No, "古い")
        .step(7, "乙から甲へ写した。")
        .arrow("乙", "甲", Yes, "x=0")
        .done()
}

/// 1 つのところに、いくつもの言葉と矢印が重なる。
fn tangled() -> Timeline {
    let lanes = vec![
        Lane::new("帯", LaneKind::Band),
        Lane::new("店主", LaneKind::Actor).tone(1),
        Lane::new("帳場", LaneKind::Service).tone(4),
        Lane::new("表の棚", LaneKind::Store),
        Lane::new("甲", LaneKind::Node).tone(3),
        Lane::new("奥の棚", LaneKind::Store),
        Lane::new("客人", LaneKind::Actor).tone(2),
    ];
    Builder::new("入り組んだ一日", lanes)
        .state("表の棚", State::idle("林檎を三つ"))
        .state("奥の棚", State::idle("蜜柑を五つ"))
        .step(8, "店を開けた。")
        .mark("店主", "開ける")
        .mark("店主", "灯をともす")
        .mark("店主", "札を返す")
        .began("店主")
        .step(9, "二人が一度に頼んだ。")
        .mark("帳場", "受ける")
        .state("帳場", State::solid("店主の番").by("店主"))
        .arrow("店主", "帳場", Yes, "一つ目")
        .arrow("客人", "帳場", No, "二つ目")
        .step(10, "店主が奥の棚から取った。")
        .mark("店主", "取る")
        .mark("店主", "数える")
        .mark("表の棚", "見るだけ")
        .mark("奥の棚", "減る")
        .arrow("店主", "奥の棚", Yes, "一つ")
        .state("奥の棚", State::idle("蜜柑を四つ"))
        .step(11, "帳場からの知らせが三つ出た。")
        .mark("甲", "鳴る")
        .state("甲", State::solid("鈴"))
        .began("帯")
        .step(12, "知らせの一つは失われた。")
        .late("帳場", "店主", 4, Lost, "知らせ")
        .late("帳場", "客人", 4, Lost, "")
        .mark("帳場", "待つ")
        .step(13, "甲と客人から、帳場へ届いた。")
        .arrow("甲", "帳場", Yes, "鳴った")
        .late("客人", "表の棚", 3, No, "閉じている")
        .late("店主", "甲", 4, No, "静かに")
        .state("甲", State::hollow("余韻").continued("止む"))
        .step(14, "客人が表の棚に返した。")
        .mark("客人", "返す")
        .arrow("客人", "表の棚", Yes, "返した")
        .late("店主", "奥の棚", 5, Lost, "荷")
        .late("店主", "奥の棚", 6, Yes, "荷")
        .state("表の棚", State::idle("林檎を四つ"))
        .cleared("帯")
        .step(15, "棚から客人と店主へ渡った。")
        .arrow("奥の棚", "客人", Yes, "蜜柑")
        .late("奥の棚", "店主", 5, No, "売り切れ")
        .state("奥の棚", State::idle("蜜柑を三つ"))
        .done()
}

/// 遅れて届いた書き込みが、先に書かれた値を消す。
pub(crate) fn overwritten() -> Timeline {
    let mut timeline = late_packet();
    // 手 6 で届いた A1 が、手 5 で書かれた B1 を消す。
    timeline.steps[6].effects.push(Effect::harm("row-42", "更新の消失").erasing(5));
    timeline.outcome = "B の更新が消えた".to_owned();
    timeline
}

/// 古い書き込みの拒否が、値を守る。
pub(crate) fn protected() -> Timeline {
    let mut timeline = takeover();
    // 手 7 で A1 が拒否される。
    timeline.steps[7].effects.push(Effect::protection("row-42", "B1 を保護"));
    timeline.outcome = "B の更新は残った".to_owned();
    timeline
}

/// どの種類のレーンにも害があり、同じ手や隣の手にも重なる。
fn ruined() -> Timeline {
    let mut timeline = tangled();
    // 左の数は害や保護を足す手で、`erasing` の数は、失われる値を置いた手である。
    for (step, effect) in [
        (2, Effect::protection("帳場", "順番を保護")),
        (3, Effect::harm("奥の棚", "在庫の消失").erasing(0)),
        (3, Effect::harm("店主", "二重の請求")),
        (4, Effect::harm("店主", "有効な持ち主が 2 人")),
        (6, Effect::harm("甲", "音の消失").erasing(4)),
        (6, Effect::harm("帳場", "順番の消失").erasing(2)),
        (6, Effect::harm("帳場", "二重の適用")),
        (8, Effect::harm("客人", "解放されない")),
    ] {
        timeline.steps[step].effects.push(effect);
    }
    timeline
}

/// 4 ミリ秒の間と 3.3 秒の間が隣り合う。
pub(crate) fn measured() -> Timeline {
    let timeline = Builder::new("短い間と長い間", lock_and_row_lanes(&["A", "B"]))
        .step(0, "A が取得した。")
        .mark("A", "取得")
        .began("A")
        .stalled(4, "A")
        .step(3304, "B が取得した。")
        .mark("B", "取得")
        .began("B")
        .began("二重取得")
        .effect(Effect::harm("B", "持ち主が 2 人"))
        .step(4400, "B が解放した。")
        .mark("B", "解放")
        .cleared("B")
        .cleared("二重取得")
        .done();
    Timeline { unit: TimeUnit::Milliseconds, ..timeline }
}

/// 小さな形を 1 つずつ見せるものと、そのスナップショットの名前。
pub(crate) fn shapes() -> Vec<(&'static str, Timeline)> {
    vec![
        ("nodes", nodes()),
        ("lost_on_the_way", lost_on_the_way()),
        ("alarms", alarms()),
        ("failover", failover()),
        ("overwritten", overwritten()),
        ("protected", protected()),
        ("measured", measured()),
    ]
}

/// すべての時系列。
pub(crate) fn all() -> Vec<Timeline> {
    let ordinary = [
        takeover(),
        hand_over(),
        late_packet(),
        far_ahead(),
        crowd(),
        large_numbers(),
        nothing(),
        tangled(),
        stacked(),
        ruined(),
        crate::invented::kitchen(),
    ];
    ordinary.into_iter().chain(shapes().into_iter().map(|(_, timeline)| timeline)).collect()
}
