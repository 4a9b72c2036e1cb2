//! コマンド `play`。ページと同じパズルを、今のコードで 1 手ずつ動かす。

use std::io::{BufRead as _, IsTerminal as _, Read as _};

use anyhow::{Context as _, Result, anyhow, ensure};
use percent_encoding::percent_decode_str;
use playground::{Advice, Discovery, Error, Listing, Position, Role, Session, View};
use workbook::cli::runner::Play;
use workbook::system::names::no_such;
use workbook::system::terminal::{print, say};

use crate::show::aligned;

/// 入力の 1 行の、バイト数の上限。
const LONGEST: usize = 4096;

/// パズルを始め、解けるか読者がやめるまで続ける。名前がなければ、パズルの一覧を見せる。
///
/// # Errors
/// その名前のパズルがないとき、今のコードでは図にできないとき、入力を読めないとき。
pub fn run(arguments: &Play) -> Result<()> {
    let Some(wanted) = &arguments.level else {
        print(&list());
        return Ok(());
    };
    // ページの URL を渡されたら、`#play=` より後ろだけをアドレスとして読む。
    let address = wanted.split_once("#play=").map_or(wanted.as_str(), |(_, address)| address);
    let mut turn = Turn::at(&percent_decode_str(address).decode_utf8_lossy())?;
    let level = &turn.session.level;
    say(&format!("{}\n目標: {}", level.title, level.goal));
    turn.show(None);

    // 入力が終わったら、`q` と同じくやめる。
    while !turn.is_won() {
        let Some(typed) = ask(turn.commands())? else { break };
        match turn.obey(&typed) {
            Next::Stay => {}
            Next::Quit => break,
            Next::Open(address) => {
                let opened = Turn::at(&address)?;
                opened.show(Some(&turn.view));
                turn = opened;
            }
        }
    }
    Ok(())
}

/// パズルの名前と題の一覧。
fn list() -> String {
    let mut rows = Vec::new();
    for level in playground::LEVELS {
        let role = if level.role == Role::Defend { "(守る側) " } else { "" };
        rows.push((level.id.to_owned(), format!("{role}{}", level.title)));
    }
    format!("{}\nパズルは、cargo run -- play zombie のように始める。\n", aligned(&rows))
}

/// 1 行を読む。入力が終わっていれば `None`。
/// 日本語入力のままでも打てるように、全角の英数字は半角にする。
fn ask(commands: &str) -> Result<Option<String>> {
    print(&format!("{commands}\n> "));
    let input = std::io::stdin();
    let mut line = Vec::new();
    // 読めなかったときも改行を補うので、エラーはそのあとで返す。
    let read = input.lock().take(LONGEST as u64).read_until(b'\n', &mut line);
    // 改行が端末に表示されなかったときは、次の出力がプロンプトに続かないように補う。
    if line.is_empty() || !input.is_terminal() {
        say("");
    }

    let length = read.context("入力を読めない")?;
    ensure!(length < LONGEST, "入力の行が長すぎる。1 行に、番号か英字を 1 つ書く。");
    if line.is_empty() {
        return Ok(None);
    }
    let typed: String = String::from_utf8_lossy(&line).trim().chars().map(narrow).collect();
    Ok(Some(typed.to_ascii_lowercase()))
}

/// 全角の英数字と記号を、半角にする。どちらも同じ順に並んでいる。
fn narrow(letter: char) -> char {
    let pair = ('！'..='～').zip('!'..).find(|(wide, _)| *wide == letter);
    pair.map_or(letter, |(_, narrow)| narrow)
}

/// 1 つの入力のあとにすること。
enum Next {
    /// 同じ局面で、もう一度尋ねる
    Stay,
    /// このアドレスの局面へ移る
    Open(String),
    /// パズルを終える
    Quit,
}

/// 読者が次の入力を選んでいる局面。
struct Turn {
    session: Session,
    view: View,
    /// 壊す側のパズルでだけ求める
    advice: Advice,
    /// この局面で見せたヒントの数
    hinted: usize,
}

impl Turn {
    /// `address` の局面を開く。
    fn at(address: &str) -> Result<Turn> {
        let session = Session::open(address).map_err(|error| refusal(address, error))?;
        let view = session.view()?;
        let mut turn = Turn { session, view, advice: Advice::default(), hinted: 0 };
        if turn.attacks() {
            turn.advice = turn.session.advise();
        }
        Ok(turn)
    }

    /// 読者が壊す側か。サンドボックスは、壊す側でも守る側でもない。
    fn attacks(&self) -> bool {
        self.session.level.role == Role::Attack
    }

    /// 読者が守る側か。
    fn defends(&self) -> bool {
        self.session.level.role == Role::Defend
    }

    /// 壊す側の読者が、目標の性質を破ったか。守る側の勝ちは、[`Turn::claim`] が判定する。
    fn is_won(&self) -> bool {
        self.attacks() && self.view.breach.is_some()
    }

    /// プロンプトの上に出す、使えるコマンドの案内。
    fn commands(&self) -> &'static str {
        match self.session.level.role {
            Role::Attack => {
                "番号で選ぶ。u: 1 手戻す  r: 最初から  h: ヒント  \
                 n: 「壊せない」と答える  q: やめる"
            }
            Role::Defend => "番号で設計を変える。n: この設計を攻撃させる  q: やめる",
            Role::Sandbox => "番号で選ぶ。u: 1 手戻す  r: 最初から  q: やめる",
        }
    }

    /// 番号で選べるものの (言葉, 選んだあとのアドレス)。
    fn menu(&self) -> Vec<(String, String)> {
        let View { position: Position { moves, played, .. }, next, settings, .. } = &self.view;
        let mut menu = Vec::new();
        // 守る側は、手を打たずに設計だけを選ぶ。
        if !self.defends() {
            // `next` の後ろに手のキーをつなぐと、その手を打ったあとのアドレスになる。
            menu.extend(moves.iter().map(|it| (it.words(), format!("{next}{}", it.key))));
        }
        if let Some(end) = &self.advice.dead_end {
            menu.push(("まだ壊せた局面に戻る".to_owned(), end.rewind.clone()));
        }

        // 設定を変えると最初に戻るので、自分で手を打っている途中では、設定を出さない。
        if !played.is_empty() && !self.defends() {
            return menu;
        }
        for setting in settings {
            for (at, (choice, address)) in setting.choices.iter().enumerate() {
                if at != setting.chosen {
                    menu.push((format!("{}を「{choice}」にする", setting.label), address.clone()));
                }
            }
        }
        menu
    }

    /// 局面と、番号で選べるものを見せる。
    /// `before` は直前の局面である。範囲と設定は、変わったときだけ見せる。
    fn show(&self, before: Option<&View>) {
        // 初期状態のアドレスが違えば、設定が変わっている。
        if before.is_none_or(|it| it.restart != self.view.restart) {
            self.show_settings();
        }
        self.show_position();
        if self.is_won() {
            let verdict = self.session.judge();
            say(&format!("クリア。{}\n{}", verdict.sentence, self.session.level.lesson));
        }
        say(&format!("アドレス: {}", self.view.address));
        for (number, (words, _)) in (1..).zip(self.menu()) {
            say(&format!("{number:>3}  {words}"));
        }
    }

    /// 選ばれている設定と、選べる手の範囲を見せる。
    fn show_settings(&self) {
        for setting in &self.view.settings {
            let (choice, _) = setting.choices[setting.chosen];
            say(&format!("{}: {choice}", setting.label));
        }
        say(&format!("範囲: {}", self.view.bounds));
    }

    /// ここまでに起きたこと。行き詰まっていれば、そのことも伝える。
    fn show_position(&self) {
        let view = &self.view;
        match &view.breach {
            Some(breach) => say(&format!("\n{}\n{}", view.timeline.text(), breach.sentence)),
            // 守る側には、破れた実行のほかに見せる図がない。
            None if self.defends() => say(""),
            None => say(&format!("\n{}\n{}", view.timeline.rows(), situation(view))),
        }
        if let Some(Discovery { sentence, page }) = &view.discovery {
            let pointer = page.map(|page| format!("詳しくは book/{page}.md で扱う。"));
            say(&format!("別の壊し方を見つけた。{sentence}{}", pointer.unwrap_or_default()));
        }
        if let Some(notice) = &view.notice {
            say(notice);
        }
        if let Some(end) = &self.advice.dead_end {
            say(&end.sentence);
        } else if let Some(stuck) = &view.stuck {
            say(stuck);
        }
    }

    /// 1 行の入力に応じる。打たれた文字は、制御文字を含みうるので表示しない。
    fn obey(&mut self, typed: &str) -> Next {
        let stay = |sentence: &str| {
            say(sentence);
            Next::Stay
        };
        match typed {
            "q" => Next::Quit,
            "u" => match &self.view.undo {
                Some(address) => Next::Open(address.clone()),
                None => stay("まだ 1 手も打っていない。"),
            },
            "r" => Next::Open(self.view.restart.clone()),
            "h" if self.attacks() => {
                self.hinted += 1;
                // 出し尽くしたあとは、最後のヒントを繰り返す。
                let hint = self.advice.hints.iter().take(self.hinted).next_back();
                stay(hint.map_or("", String::as_str))
            }
            "n" if self.attacks() || self.defends() => self.claim(),
            _ => match self.chosen(typed) {
                Some(address) => Next::Open(address),
                None => stay("その番号やコマンドはない。"),
            },
        }
    }

    /// `typed` が [`Turn::menu`] の番号なら、選んだあとのアドレス。番号は 1 から始まる。
    fn chosen(&self, typed: &str) -> Option<String> {
        let number: usize = typed.parse().ok()?;
        let (_, address) = self.menu().into_iter().nth(number.checked_sub(1)?)?;
        Some(address)
    }

    /// 「壊せない」という答えや設計を、探索で判定する。破れた設計には、その攻撃を見せる。
    fn claim(&self) -> Next {
        let verdict = self.session.judge();
        say(&verdict.sentence);
        if verdict.holds {
            say(&format!("クリア。{}", self.session.level.lesson));
            return Next::Quit;
        }
        match verdict.attack {
            // 壊す側には、答えになる手順を見せない。
            Some(address) if self.defends() => Next::Open(address),
            _ => Next::Stay,
        }
    }
}

/// 最後の手で起きたことと、次の手を選ぶのに要る情報。
fn situation(view: &View) -> String {
    let Position { listing, facts, .. } = &view.position;
    // ワーカーの様子と局面の情報は、コードの下に 1 行で並べる。
    let mut notes = Vec::new();
    for cursor in listing.cursors.iter().filter(|cursor| !cursor.condition.is_empty()) {
        notes.push(format!("{}: {}", cursor.who, cursor.condition));
    }
    for fact in facts {
        notes.push(format!("{}: {}", fact.name, fact.value));
    }
    format!("{}\n{}{}", view.last, program(listing), notes.join(" / ")).trim().to_owned()
}

/// ワーカーのコード。それぞれが次に実行する行の左に名前を置く。
fn program(Listing { lines, cursors }: &Listing) -> String {
    let mut text = String::new();
    for (at, line) in lines.iter().enumerate() {
        let here = cursors.iter().filter(|cursor| cursor.line == Some(at));
        let names: String = here.map(|cursor| format!("{}> ", cursor.who)).collect();
        text += &format!("{names:>7}{line}\n");
    }
    text
}

/// `address` を開けなかった理由。パズルの名前の誤りには、近い名前を添える。
fn refusal(address: &str, error: Error) -> anyhow::Error {
    if error != Error::UnknownLevel {
        return error.into();
    }
    // アドレスは `パズル~設定/手.手` の形である。
    let name = address.split(['~', '/']).next().unwrap_or_default();
    let names: Vec<_> = playground::LEVELS.iter().map(|level| level.id.to_owned()).collect();
    anyhow!("{}すべてのパズルは cargo run -- play で見られる。", no_such("パズル", name, &names))
}
