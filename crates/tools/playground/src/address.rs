//! 局面を表す文字列。`パズル~設定=選択肢~…/手.手.手` の形で、URL にそのまま書ける。

use std::fmt;

/// 1 つの実行で打てる手の数。誰かから届いた長いアドレスで、ページが止まらないようにする。
pub(crate) const MAX_MOVES: usize = 60;

/// 区切り文字で分けただけのアドレス。名前が実在するかは、`Session` が確かめる。
#[derive(Clone)]
pub(crate) struct Address {
    /// パズルの名前
    pub(crate) level: String,
    /// (設定, 選択肢)
    pub(crate) settings: Vec<(String, String)>,
    /// 手の名前(`Narrate::key`)
    pub(crate) keys: Vec<String>,
}

impl Address {
    /// `text` を区切る。欠けている部分は空とするので、失敗しない。
    pub(crate) fn parse(text: &str) -> Address {
        let (head, moves) = text.split_once('/').unwrap_or((text, ""));
        let mut parts = head.split('~');
        let level = parts.next().unwrap_or_default().to_owned();
        let setting = |part: &str| {
            let (switch, choice) = part.split_once('=').unwrap_or((part, ""));
            (switch.to_owned(), choice.to_owned())
        };
        let keys = moves.split_terminator('.').map(str::to_owned).collect();
        Address { level, settings: parts.map(setting).collect(), keys }
    }

    /// 同じパズルと設定で、`keys` を打った局面。
    pub(crate) fn with_keys(&self, keys: &[String]) -> Address {
        Address { keys: keys.to_vec(), ..self.clone() }
    }

    /// 設定 `switch` を `choice` にした初期状態。設定が変われば、同じ手を選べるとは限らない。
    pub(crate) fn with_setting(&self, switch: &str, choice: &str) -> Address {
        let mut changed = self.with_keys(&[]);
        for (_, chosen) in changed.settings.iter_mut().filter(|(id, _)| id == switch) {
            choice.clone_into(chosen);
        }
        changed
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.level)?;
        for (switch, choice) in &self.settings {
            write!(f, "~{switch}={choice}")?;
        }
        if !self.keys.is_empty() {
            write!(f, "/{}", self.keys.join("."))?;
        }
        Ok(())
    }
}
