//! 時系列の、時間の単位。

use std::fmt;

use serde::{Deserialize, Serialize};

/// 時間の単位。JSON には、[`TimeUnit::word`] の言葉で書く。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "&str", try_from = "String")]
pub enum TimeUnit {
    /// 順序しかない実行。時刻は描かない
    Untimed,
    /// 単位のない論理時刻
    Logical,
    /// 秒
    Seconds,
    /// ミリ秒
    Milliseconds,
}

impl TimeUnit {
    const ALL: [TimeUnit; 4] =
        [TimeUnit::Untimed, TimeUnit::Logical, TimeUnit::Seconds, TimeUnit::Milliseconds];

    /// 時刻の見出しと、時刻に添える言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            TimeUnit::Untimed => "",
            TimeUnit::Logical => "時刻",
            TimeUnit::Seconds => "秒",
            TimeUnit::Milliseconds => "ミリ秒",
        }
    }
}

impl fmt::Display for TimeUnit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())
    }
}

impl From<TimeUnit> for &str {
    fn from(unit: TimeUnit) -> &'static str {
        unit.word()
    }
}

impl TryFrom<String> for TimeUnit {
    type Error = String;

    fn try_from(word: String) -> Result<TimeUnit, String> {
        let found = TimeUnit::ALL.into_iter().find(|unit| unit.word() == word);
        found.ok_or_else(|| format!("{word:?} という時間の単位はない"))
    }
}
