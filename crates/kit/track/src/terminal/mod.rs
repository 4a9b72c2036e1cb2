//! ステップと演習に共通の、端末での見せ方と、`--watch` の選択肢。

mod progress_line;
mod remedy;

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::mpsc::{self, Receiver};
use std::{env, thread};

pub use progress_line::{ProgressLine, bar};
pub use remedy::{remedy, with_remedy};

use crate::engine::half_width;

/// 印と、その色の SGR の番号。
const SIGNS: [(&str, u8); 5] = [("✓", 32), ("✗", 31), ("↑", 35), ("【害】", 31), ("【保護】", 32)];

/// 標準出力が、制御シーケンスの分かる端末か。
fn is_screen() -> bool {
    io::stdout().is_terminal() && env::var("TERM").is_ok_and(|it| it != "dumb")
}

/// 色をつけてよいか。<https://no-color.org/>
pub fn has_color() -> bool {
    is_screen() && env::var_os("NO_COLOR").is_none_or(|it| it.is_empty())
}

/// 色をつけてよければ、`text` の印から、その文の終わりまでに色をつける。
pub fn paint(text: &str) -> String {
    let mut painted = String::new();
    let has_color = has_color();
    for sentence in text.split_inclusive(['。', '\n']) {
        let signs = SIGNS.iter().filter_map(|(sign, color)| Some((sentence.find(sign)?, color)));
        let Some((at, color)) = signs.min().filter(|_| has_color) else {
            painted += sentence;
            continue;
        };
        let (words, newline) = sentence.split_at(sentence.trim_end().len());
        painted += &format!("{}\x1b[1;{color}m{}\x1b[0m{newline}", &words[..at], &words[at..]);
    }
    painted
}

/// `text` を、色をつけて標準出力に書く。`| head` のように読み手が先に閉じても、騒がない。
pub fn print(text: &str) {
    let mut out = io::stdout();
    progress_line::above(|| drop(out.write_all(paint(text).as_bytes()).and_then(|()| out.flush())));
}

/// [`print()`] して、改行する。
pub fn say(line: &str) {
    print(&format!("{line}\n"));
}

/// 端末なら、画面を消す。さかのぼって読める履歴は消さない。
pub fn clear() {
    print(if is_screen() { "\x1b[H\x1b[2J" } else { "\n" });
}

/// `--watch` の間に、読者が打った 1 行。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Choice {
    /// 次の問題へ進む
    Next,
    /// 次のヒントを見る
    Hint,
    /// 終わる。Ctrl-D も同じである
    Quit,
    /// どれでもない
    Other,
}

/// 読者の打つ行。標準入力が端末でなければ、何も届かない。
pub struct Choices(Option<Receiver<Choice>>);

impl Choices {
    /// 標準入力を読み始める。
    pub fn listen() -> Choices {
        if !io::stdin().is_terminal() {
            return Choices(None);
        }
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            for line in crate::process::lines_of(io::stdin()) {
                sender.send(match half_width(&line).to_lowercase().trim() {
                    "n" | "ん" | "next" => Choice::Next,
                    "h" | "hint" => Choice::Hint,
                    "q" | "quit" | "exit" => Choice::Quit,
                    _ => Choice::Other,
                })?;
            }
            sender.send(Choice::Quit)
        });
        Choices(Some(receiver))
    }

    /// 読者が打てるか。
    pub fn is_open(&self) -> bool {
        self.0.is_some()
    }

    /// 打たれた行があれば、待たずに返す。
    pub fn poll(&self) -> Option<Choice> {
        self.0.as_ref()?.try_recv().ok()
    }

    /// 選べることを見せる。
    pub fn offer(&self, has_next: bool) {
        if !self.is_open() {
            return say("保存すると判定する。Ctrl-C で終わる。");
        }
        let first = if has_next { "n: 次へ / " } else { "保存すると判定する。" };
        print(&format!("{first}h: ヒント / q: 終わる (打って Enter) > "));
    }
}
