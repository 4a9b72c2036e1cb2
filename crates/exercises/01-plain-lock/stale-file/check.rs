//! ロックファイルの中身と、動いているプロセスの組をすべて試す。

// 答えで、`Gone` のように型の名前を省いて書けるようにする。
pub use Finding::*;

use crate::Verdict;
use crate::judge::case;

/// ロックファイルに書いてある、ファイルを作ったプロセス。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Owner {
    /// サーバーの名前
    pub host: &'static str,
    /// ブート ID。サーバーが起動するたびに変わる
    pub boot: u64,
    /// プロセス ID。終了したプロセスの ID は再利用される
    pub pid: u32,
    /// プロセスの開始時刻。サーバーの起動から数える
    pub started: u64,
}

/// ロックファイルを見つけたサーバー。
#[derive(Clone, Debug)]
pub struct Machine {
    /// サーバーの名前
    pub host: &'static str,
    /// 今のブート ID
    pub boot: u64,
    /// このサーバーで動いている、ただ 1 つのプロセス
    running: Process,
}

/// 動いているプロセス。フィールドの意味は [`Owner`] と同じである。
#[derive(Clone, Copy, Debug)]
struct Process {
    pid: u32,
    started: u64,
}

impl Machine {
    /// プロセス `pid` が、このサーバーで動いているか。
    pub fn is_running(&self, pid: u32) -> bool {
        self.running.pid == pid
    }

    /// プロセス `pid` の開始時刻。このサーバーで動いていなければ 0。
    pub fn start_time(&self, pid: u32) -> u64 {
        if self.is_running(pid) { self.running.started } else { 0 }
    }
}

/// 持ち主について分かったこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// もういない。ファイルを消してよい
    Gone,
    /// 生きている
    Alive,
    /// どちらとも分からない
    Unknown,
}

// 不合格の文。誤った答えを本番で使うと起きることを述べる。
const TWO: &str = "生きているかもしれない持ち主のファイルを消すので、2 つのバッチが同じ行を書く。";
const STUCK: &str = "持ち主がもういないことに気づかないので、バッチは朝まで始まらない。";
const UNSEEN: &str = "確かめられない持ち主を生きているとみなすので、落ちていても誰も見に行かない。";
const WOKEN: &str = "生きていると確かめられるのに分からないと答えるので、夜中に人が起こされる。";

/// 答えを確かめる。
pub fn check(find_out: fn(Option<Owner>, &Machine) -> Finding) -> Verdict {
    // 持ち主は、今のブート、別のブート(ID が小さいものと大きいもの)、別のサーバーにいる。
    let boots = [("batch-1", 58), ("batch-1", 31), ("batch-1", 64), ("batch-12", 17)];
    let owners = boots.map(|(host, boot)| Some(Owner { host, boot, pid: 42, started: 5 }));
    // `None` は、ロックファイルを作った直後で、中身がまだない場合である。
    for owner in owners.into_iter().chain([None]) {
        // 持ち主と同じプロセスのほかに、開始時刻だけが違うものと、ID だけが違うものを動かす。
        for (pid, started) in [(42, 5), (42, 300), (42, 6), (43, 5)] {
            let machine = Machine { host: "batch-1", boot: 58, running: Process { pid, started } };
            let alive = Owner { host: machine.host, boot: machine.boot, pid, started };
            // 生死が分かるのは、持ち主が同じサーバーにいるときだけである。
            let truth = match owner {
                Some(owner) if owner == alive => Alive,
                Some(owner) if owner.host == machine.host => Gone,
                _ => Unknown,
            };

            // 答えが違えば、誤り方に応じた害を示す。
            let mut case = case!(owner, machine);
            match (truth, case.ask(|| find_out(owner, &machine))?) {
                (_, given) if given == truth => {}
                (_, Gone) => return case.fail(TWO),
                (Gone, _) => return case.fail(STUCK),
                (Unknown, _) => return case.fail(UNSEEN),
                (Alive, _) => return case.fail(WOKEN),
            }
        }
    }
    Ok(())
}
