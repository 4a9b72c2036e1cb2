//! 1 行に 1 手を書いた、筋書きのファイルを読む。

use super::event::{Client, Delivery, Loss, Setup};
use super::script::{Action, CallName};
use crate::api::io::Order;
use crate::api::protocol::Role;

/// 筋書きのファイルの、手の書いてある 1 行。
#[derive(Clone, Copy, Debug)]
pub struct Line<'a> {
    /// 1 から数えた、行の番号
    pub number: usize,
    /// コメントを除いた中身
    code: &'a str,
}

impl Line<'_> {
    /// `text` の行のうち、手のあるもの。`#` から行末までは、コメントである。
    pub fn all(text: &str) -> impl Iterator<Item = Line<'_>> {
        // Windows のエディターは、先頭に BOM をつけることがある。
        let lines = text.trim_start_matches('\u{feff}').lines();
        let codes = lines.map(|line| line.split(['#', '＃']).next().unwrap_or_default().trim());
        (1..)
            .zip(codes)
            .map(|(number, code)| Line { number, code })
            .filter(|it| !it.code.is_empty())
    }

    /// この行を指して、`reason` を述べる文。
    pub fn blame(self, reason: &str) -> String {
        format!("{} 行目の「{}」: {reason}", self.number, self.code)
    }

    /// この行の手。
    ///
    /// # Errors
    /// 手として読めないとき。エラーは、書き方を述べる文である。
    pub fn action(self) -> Result<Action, String> {
        let code = half_width(self.code).to_lowercase();
        Ok(match code.split_whitespace().collect::<Vec<_>>()[..] {
            ["order", name, quantity] => {
                let order = Order { quantity: number(quantity)?, ..Setup::STORY.order(Client::A) };
                Action::Order(worker(name)?, order)
            }
            ["redeliver", from, to] => Action::Redeliver(worker(from)?, worker(to)?),
            ["before", name, word] => Action::Before(worker(name)?, call(word)?),
            ["after", name, word] => Action::Call(worker(name)?, call(word)?, Delivery::Prompt),
            ["lose", name, word] => Action::Call(worker(name)?, call(word)?, Delivery::ReplyLost),
            ["hold", name, word] => Action::Call(worker(name)?, call(word)?, Delivery::Held),
            ["land"] => Action::Land,
            ["pause", name] => Action::Pause(worker(name)?),
            ["resume", name] => Action::Resume(worker(name)?),
            ["crash", name] => Action::Crash(worker(name)?),
            ["wait", seconds] => Action::Wait(number(seconds)? * 1_000),
            ["restart", "lock"] => Action::Restart(Role::Lock, Loss::Nothing),
            ["restart", "store"] => Action::Restart(Role::Store, Loss::Nothing),
            _ => return Err("この形の手はない。書ける手は、ファイルの先頭にある。".into()),
        })
    }
}

/// 日本語入力のままで打った全角の英数字と引用符を、半角にする。
pub fn half_width(text: &str) -> String {
    let narrow = |letter| match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xFEE0).unwrap_or(letter),
        '’' | '‘' | '′' => '\'',
        _ => letter,
    };
    text.chars().map(narrow).collect()
}

fn worker(name: &str) -> Result<Client, String> {
    let name = name.to_uppercase();
    let found =
        [Client::A, Client::Twin, Client::B, Client::C].into_iter().find(|it| it.label() == name);
    found.ok_or(format!("{name} というワーカーはいない。A、B、C から選ぶ。"))
}

fn call(word: &str) -> Result<CallName, String> {
    let word = word.to_uppercase();
    let found = CallName::ALL.into_iter().find(|it| it.to_string().eq_ignore_ascii_case(&word));
    found.ok_or(format!("{word} という呼び出しはない。書ける名前は、ファイルの先頭にある。"))
}

/// 個数か秒数。
fn number(word: &str) -> Result<u64, String> {
    let found = word.parse().ok().filter(|number| (1..=30).contains(number));
    found.ok_or("個数と秒数は、1 から 30 の整数で書く。".into())
}
