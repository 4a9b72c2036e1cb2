//! アドレスの指す局面を開き、読者に見せるものと、探索で分かることを文にする。

use chart::{Timeline, grouped};
use model_types::HarmKind;
use serde::Serialize;
use snapshot_format::Role;
use track_chart::LATEST_TOKEN;

use crate::address::{Address, MAX_MOVES};
use crate::game::{Field, Game, Move, Position, SEARCH_LIMIT, SearchResult, first_harm};
use crate::level::{Level, Settings};

/// 要求に答えられない理由。アドレスは誰が書いたか分からないので、文には引用しない。
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum Error {
    /// その名前のパズルがない
    #[error("このアドレスのパズルは、今の本にはない。パズルの一覧から選び直す。")]
    UnknownLevel,
    /// [`answer`](crate::answer) の知らない要求
    #[error("プレイグラウンドが要求を読み取れなかった。ページを読み込み直す。")]
    UnknownRequest,
    /// 読者のコードが、判定の結果の代わりに送ったもの
    #[error("判定の結果を読み取れなかった。コードから postMessage を除く。")]
    ForgedReport,
    /// この名前のつまみでは選べない値
    #[error("「{0}」に、その値は選べない。つまみの範囲の中で選び直す。")]
    OutOfRange(String),
    /// 実行はできたが、図にできない
    #[error("この局面を図にできない({0})。1 手戻すか、最初からやり直す。")]
    Undrawable(String),
}

/// 読者に見せる局面。
#[derive(Debug, Serialize)]
pub struct View {
    /// この局面のアドレス。読めなかった部分は除いてある
    pub address: String,
    /// 1 手前のアドレス。初期状態では `None`
    pub undo: Option<String>,
    /// 同じ設定の初期状態のアドレス
    pub restart: String,
    /// アドレスに読めない部分があったことを伝える文
    pub notice: Option<String>,
    /// 選べる手の範囲を述べる文
    pub bounds: String,
    /// 設定と、その選択肢
    pub settings: Vec<Setting>,
    /// 打った手、選べる手、次の手を選ぶのに要る情報
    #[serde(flatten)]
    pub position: Position,
    /// 最後の手で起きたことを述べる文。初期状態では空
    pub last: String,
    /// これに [`Move::key`] を続けると、その手を打ったあとのアドレスになる
    pub next: String,
    /// 性質が破れていないのに選べる手がないとき、その理由の文
    pub stuck: Option<String>,
    /// 破れた性質
    pub breach: Option<Violation>,
    /// 目標の性質が破れないうちに起きた、別の害
    pub discovery: Option<OtherHarm>,
    /// 横に描いた図の SVG
    pub across: String,
    /// 縦に描いた図の SVG
    pub down: String,
    /// ここまでの図
    #[serde(skip)]
    pub timeline: Timeline,
}

/// 設定の今の様子。
#[derive(Debug, Serialize)]
pub struct Setting {
    /// 設定の名前
    pub label: &'static str,
    /// 選択肢の (名前, 選んだときのアドレス)
    pub choices: Vec<(&'static str, String)>,
    /// 選ばれている選択肢の番号
    pub chosen: usize,
}

/// 目標の性質が破れたこと。
#[derive(Debug, PartialEq, Serialize)]
pub struct Violation {
    /// 破れた手の番号。1 から数える
    pub step: usize,
    /// どの手でどの性質が破れ、何が起きたかを述べる文
    pub sentence: String,
}

/// 目標ではない害を、読者が起こしたこと。パズルは、そのまま続けられる。
#[derive(Debug, PartialEq, Serialize)]
pub struct OtherHarm {
    /// 何が起きたかを述べる文
    pub sentence: String,
    /// その害を扱うページの、拡張子を除いた名前
    pub page: Option<&'static str>,
}

/// 今の局面から先を探索して分かること。
#[derive(Debug, Default, PartialEq, Serialize)]
pub struct Advice {
    /// 順に見せるヒント。壊せる局面では、残りの手数、次の 1 手、手順の全部の 3 つである
    pub hints: Vec<String>,
    /// 最短の手順の、次の手の [`Move::key`]
    pub next: Option<String>,
    /// 最短の手順を打ち終えた局面のアドレス
    pub attack: Option<String>,
    /// 途中で壊せなくなったときの案内。初めから壊せない設定では `None`
    pub dead_end: Option<DeadEnd>,
}

/// もう壊せない局面からの戻り方。
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DeadEnd {
    /// どの手で壊せなくなったかを述べる文
    pub sentence: String,
    /// まだ壊せた、最後の局面のアドレス
    pub rewind: String,
}

/// 選んだ設定の初期状態から探索した結論。最短の手数と、守る側の設計の判定に使う。
#[derive(Debug, PartialEq, Serialize)]
pub struct Verdict {
    /// 範囲の中のどの順序でも破れないか。探索を打ち切ったときは `false` である
    pub holds: bool,
    /// 調べた状態の数
    pub states: usize,
    /// 最短の手数
    pub par: Option<usize>,
    /// 最短の手順を打ち終えた局面のアドレス
    pub attack: Option<String>,
    /// 結論を述べる文
    pub sentence: String,
}

/// 開いた局面。
pub struct Session {
    /// 局面のあるパズル
    pub level: Level,
    /// 読み取れた設定と、実行できた手だけを書いたアドレス
    address: Address,
    settings: Settings,
    game: Box<dyn Game>,
    position: Position,
    /// アドレスに読めない部分があったことを伝える文
    notice: Option<String>,
}

impl Session {
    /// `address` を開く。読めない設定は既定に戻し、手は、実行できる先頭の部分だけを使う。
    ///
    /// # Errors
    /// その名前のパズルがないとき。
    pub fn open(address: &str) -> Result<Session, Error> {
        let asked = Address::parse(address);
        let level = crate::LEVELS.iter().find(|level| level.id == asked.level);
        let level = *level.ok_or(Error::UnknownLevel)?;

        // 選ばれた設定でモデルを作り、手を、実行できるところまで打つ。
        let (settings, named) = choose(&level, &asked);
        let game = (level.game)(&settings);
        let within_limit = asked.keys.len().min(MAX_MOVES);
        let position = game.position(&asked.keys[..within_limit]);
        let count = position.played.len();
        let notice = dropped_notice(&asked, &named, count);

        // 読み取れた設定と、実行できた手だけで、アドレスを書き直す。
        let address = Address { settings: named, ..asked.with_keys(&asked.keys[..count]) };
        Ok(Session { level, address, settings, game, position, notice })
    }

    /// 図と、選べる手。
    ///
    /// # Errors
    /// 図にできないとき。章の規則を書き換えたときに起こりうる。
    pub fn view(&self) -> Result<View, Error> {
        let mut timeline = self
            .game
            .timeline(&self.address.keys)
            .map_err(|error| Error::Undrawable(error.to_string()))?;
        timeline.title = self.level.title.into();

        // 手数の上限に達したら、それ以上は選ばせない。
        let mut position = self.position.clone();
        let step = position.played.len();
        if step >= MAX_MOVES {
            position.moves.clear();
        }

        // ストアの中は局面からは見えないので、届いた書き込みを描いた図から読む。
        let latest = timeline.steps.iter().rev().find_map(|it| it.facts.get(LATEST_TOKEN));
        position.facts.extend(latest.map(|token| Field::new(LATEST_TOKEN, token)));

        // 性質が破れると先へは進めないので、破れたのは最後の手である。
        let sentence =
            |name| format!("{step} 手目で、「{name}」という保証が破れた。{}。", timeline.outcome);
        Ok(View {
            address: self.address.to_string(),
            undo: step.checked_sub(1).map(|count| self.address_after(count)),
            restart: self.address_after(0),
            notice: self.notice.clone(),
            bounds: self.game.bounds(),
            settings: self.shown_settings(),
            last: timeline.steps.last().map(|last| last.words.clone()).unwrap_or_default(),
            // アドレスでは、最初の手の前に `/` を、手と手の間に `.` を書く。
            next: format!("{}{}", self.address, if step == 0 { '/' } else { '.' }),
            stuck: why_stuck(&position),
            breach: position.broken.map(|name| Violation { step, sentence: sentence(name) }),
            discovery: discovery(&timeline).filter(|_| position.broken.is_none()),
            position,
            across: timeline.horizontal(),
            down: timeline.vertical(),
            timeline,
        })
    }

    /// 今の局面から先を探索する。
    #[must_use]
    pub fn advise(&self) -> Advice {
        let hint_only = |hint: String| Advice { hints: vec![hint], ..Advice::default() };
        let (conclusion, _) = self.game.search(&self.address.keys);
        match conclusion {
            // 壊せる手順はあるが、手数の上限までに打ち終えられない。
            SearchResult::Breakable(path) if self.address.keys.len() + path.len() > MAX_MOVES => {
                hint_only(too_long())
            }
            SearchResult::Breakable(path) => self.hints(&path),
            SearchResult::Unknown => hint_only(gave_up()),
            SearchResult::Unbreakable(_) => match self.dead_end() {
                Some(end) => Advice { dead_end: Some(end.clone()), ..hint_only(end.sentence) },
                None => hint_only("この設定は、範囲の中のどの順序でも壊せない。".to_owned()),
            },
        }
    }

    /// 選んだ設定の初期状態から探索する。
    #[must_use]
    pub fn judge(&self) -> Verdict {
        let (conclusion, states) = self.game.search(&[]);
        // 結論が出なかったときの判定。ほかの結論では、これと違う項目だけを書く。
        let undecided =
            Verdict { holds: false, states, par: None, attack: None, sentence: gave_up() };
        match conclusion {
            SearchResult::Unknown => undecided,
            SearchResult::Unbreakable(Some(stalled)) => Verdict {
                sentence: format!("壊せないが、どの順序でも{stalled}。"),
                ..undecided
            },
            SearchResult::Unbreakable(None) => {
                let states = grouped(states);
                let goals = self.game.goals().join("」「");
                let sentence = format!(
                    "この範囲では、「{goals}」という保証は壊せない。\
                     起こりうる {states} 個の状態を、すべて調べた。"
                );
                Verdict { holds: true, sentence, ..undecided }
            }
            SearchResult::Breakable(path) => {
                let subject = if self.level.role == Role::Defend {
                    "この設計は"
                } else {
                    "このパズルは"
                };
                let sentence = format!("{subject}、最短 {} 手で壊せる。", path.len());
                let attack = Some(self.address.with_keys(&path).to_string());
                Verdict { par: Some(path.len()), attack, sentence, ..undecided }
            }
        }
    }

    /// 選んだ設定で起こりうる状態の数。性質が破れた先も数える。探索の上限を超えれば `None`。
    ///
    /// 超えなければ、どの局面からの探索にも結論が出る。
    #[must_use]
    pub fn state_count(&self) -> Option<usize> {
        self.game.state_count()
    }

    /// 初めの `count` 手を打った局面のアドレス。
    fn address_after(&self, count: usize) -> String {
        self.address.with_keys(&self.address.keys[..count]).to_string()
    }

    /// 設定ごとの選択肢と、それを選んだときのアドレス。
    fn shown_settings(&self) -> Vec<Setting> {
        let mut settings = Vec::new();
        for switch in self.level.switches {
            let mut choices = Vec::new();
            for &(id, label) in switch.choices {
                choices.push((label, self.address.with_setting(switch.id, id).to_string()));
            }
            let chosen = self.settings.index(switch.id);
            settings.push(Setting { label: switch.label, choices, chosen });
        }
        settings
    }

    /// ここから `path` の手を続ければ壊せるときのヒント。
    fn hints(&self, path: &[String]) -> Advice {
        // 手の言葉は局面によって変わるので、最後まで打ってみて、これからの手の分を取る。
        let keys = [&self.address.keys, path].concat();
        let played = self.game.position(&keys).played;
        let words: Vec<_> = played.iter().skip(self.address.keys.len()).map(Move::words).collect();
        // 続ける手がなければ、もう破れている。
        let Some(first) = words.first() else { return Advice::default() };
        let hints = vec![
            format!("ここから、あと {} 手で壊せる。", words.len()),
            format!("次の手は「{first}」である。"),
            format!("残りの手順は、「{}」である。", words.join("」→「")),
        ];
        let attack = self.address.with_keys(&keys).to_string();
        Advice { hints, next: path.first().cloned(), attack: Some(attack), dead_end: None }
    }

    /// 壊せなくなった手と、その手前への戻り方。初めから壊せない設定では `None`。
    ///
    /// 壊せない局面の先はすべて壊せないので、境目は 1 つである。
    /// たいていは最後の手なので、後ろから探す。
    fn dead_end(&self) -> Option<DeadEnd> {
        let keys = &self.address.keys;
        let is_lost = |count: &usize| {
            matches!(self.game.search(&keys[..*count]), (SearchResult::Unbreakable(_), _))
        };
        // 手がなければ、呼び出し元が初期状態を探索したばかりなので、やり直さない。
        if keys.is_empty() || is_lost(&0) {
            return None;
        }
        // 初めの `count` 手までは壊せたので、壊せなくしたのは、その次の手である。
        let count = (0..keys.len()).rev().find(|count| !is_lost(count))?;
        let number = count + 1;
        let words = self.position.played.get(count)?.words();
        let sentence =
            format!("もう目標には届かない。{number} 手目の「{words}」が分かれ目だった。");
        Some(DeadEnd { sentence, rewind: self.address_after(count) })
    }
}

/// アドレスが選んだ設定と、その (設定, 選択肢) の名前。
/// 書かれていない設定は、既定である先頭の選択肢になる。
fn choose(level: &Level, asked: &Address) -> (Settings, Vec<(String, String)>) {
    let mut indices = Vec::new();
    let mut named = Vec::new();
    for switch in level.switches {
        // この設定で選べるものを、アドレスと同じ (設定, 選択肢) の形に並べる。
        let offered: Vec<_> =
            switch.choices.iter().map(|&(id, _)| (switch.id.to_owned(), id.to_owned())).collect();
        let index = offered.iter().position(|it| asked.settings.contains(it)).unwrap_or(0);
        indices.push((switch.id, index));
        named.push(offered[index].clone());
    }
    (Settings(indices), named)
}

/// `asked` のうち、設定 `named` と初めの `count` 手のほかに書かれていたものを、捨てたと伝える文。
fn dropped_notice(asked: &Address, named: &[(String, String)], count: usize) -> Option<String> {
    let mut notice = String::new();
    if !asked.settings.iter().all(|setting| named.contains(setting)) {
        notice += "アドレスに読み取れない設定があったので、その設定は既定に戻した。";
    }
    if count < asked.keys.len() {
        let number = count + 1;
        notice +=
            &format!("アドレスの {number} 手目からあとは実行できないので、その手前までを開いた。");
    }
    if notice.is_empty() { None } else { Some(notice) }
}

/// `timeline` に印のある害。図から読むので、どのモデルのパズルでも同じように見つかる。
fn discovery(timeline: &Timeline) -> Option<OtherHarm> {
    // ほかの害は、読者が章の規則を書き換えたときにだけ起きる。
    let pages = [
        (HarmKind::LostUpdate, "read-modify-write"),
        (HarmKind::TokenReused, "restart"),
        (HarmKind::LostCommit, "consensus_raft"),
    ];
    let harm = first_harm(timeline)?;
    let page = pages.into_iter().find(|(kind, _)| kind.matches(harm)).map(|(_, page)| page);
    let sentence = format!("{}。このパズルの目標とは別の害である。", timeline.outcome);
    Some(OtherHarm { sentence, page })
}

/// 保証が破れないまま、選べる手がなくなっていれば、その理由。
fn why_stuck(position: &Position) -> Option<String> {
    if !position.moves.is_empty() || position.broken.is_some() {
        return None;
    }
    if position.played.len() >= MAX_MOVES {
        return Some(too_long());
    }
    Some("範囲の中で選べる手を使い切った。1 手戻すか、最初からやり直す。".to_owned())
}

/// 手数の上限を伝える文。
fn too_long() -> String {
    format!("1 回の実行で打てるのは {MAX_MOVES} 手までである。手を戻すか、最初からやり直す。")
}

/// 探索を打ち切ったことを伝える文。
fn gave_up() -> String {
    let limit = grouped(SEARCH_LIMIT);
    format!(
        "{limit} 個の状態を調べても結論が出なかった。\
         事故の起きそうな局面まで手を進めてから、もう一度試す。"
    )
}
