//! コンパイラや読者のコードを動かす。待つのを途中でやめると、それが起動したプロセスもろとも終わる。

use std::io;
use std::process::{Command, ExitStatus, Output, Stdio};
use std::time::Duration;

use harness::ProcessGroup;
use tokio::io::{AsyncRead, AsyncReadExt as _};
use tokio::process::Child;

/// 出力の終わりを覚えておく量(バイト)。
/// 検査は答えを何千回も呼ぶが、読みたいのは最後の 1 回の出力である。
const KEPT: usize = 8 * 1024;
/// 読者のコードが使ってよいメモリ(バイト)。
const MEMORY: u64 = 1 << 30;
/// 読者のコードの使った時間を見に行く間隔。
const INTERVAL: Duration = Duration::from_millis(100);

/// 読者のコードを動かした結果。
pub(crate) struct RunResult {
    /// 時間の上限で止めたなら `None`
    pub(crate) status: Option<ExitStatus>,
    /// 標準出力の終わりに、標準エラー出力の終わりを続けたもの
    pub(crate) output: String,
}

/// `command` を起動し、終わるまで待つ。標準エラー出力は、端末に出さずに返す。
pub(crate) async fn wait(mut command: Command) -> io::Result<Output> {
    command.stderr(Stdio::piped());
    let (child, _group) = spawn(command)?;
    child.wait_with_output().await
}

/// 時間とメモリを限って動かす。子の標準入力は、終わるまで開いたままにする。
pub(crate) async fn run(mut command: Command, limit: Duration) -> io::Result<RunResult> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let (mut child, group) = spawn(command)?;
    group.limit_memory(MEMORY);
    // `wait` は標準入力を閉じるので、先に取り出して持っておく。子は、入力が閉じると終わる。
    let _stdin = child.stdin.take();
    let mut stdout = Vec::new();
    let mut stderr = Vec::new();
    // パイプがいっぱいになると子が止まるので、待ちながら読む。
    let reading_stdout = keep(child.stdout.take(), &mut stdout);
    let reading_stderr = keep(child.stderr.take(), &mut stderr);
    let exhausted = exhaust(child.id(), limit);
    let ending = async { tokio::join!(child.wait(), reading_stdout, reading_stderr) };
    let status = tokio::select! {
        (status, (), ()) = ending => Some(status?),
        () = exhausted => None,
    };
    Ok(RunResult { status, output: text(&stdout) + &text(&stderr) })
}

/// プロセス `pid` が、`limit` の時間を使い切るまで待つ。
async fn exhaust(pid: Option<u32>, limit: Duration) {
    let mut spent = CpuTime::default();
    while spent.total() < limit {
        tokio::time::sleep(INTERVAL).await;
        let stat = pid.and_then(|pid| std::fs::read_to_string(format!("/proc/{pid}/stat")).ok());
        spent.observe(&stat.unwrap_or_default());
    }
}

/// プロセスが、自分で使った時間。
/// 混んだマシンで CPU やディスクを待たされた時間まで数えると、正しい答えも無限ループに見える。
#[derive(Default)]
struct CpuTime {
    cpu: Duration,
    asleep: Duration,
}

impl CpuTime {
    /// [`INTERVAL`] ごとに読んだ `/proc/ID/stat` を数える。
    /// `/proc` のない OS では `stat` が空で、過ぎた時間をすべて数える。
    fn observe(&mut self, stat: &str) {
        // コマンド名のあとは、状態で始まる。12 番目と 13 番目が、CPU 時間(10 ミリ秒単位)である。
        let after_name = stat.rsplit(')').next().unwrap_or_default();
        let mut fields = after_name.split_whitespace();
        // R は実行中か CPU の順番待ち、D はディスクの待ち、T はシグナルによる停止である。
        if !matches!(fields.next(), Some("R" | "D" | "T")) {
            self.asleep += INTERVAL;
        }
        let ticks: u64 = fields.skip(10).take(2).filter_map(|it| it.parse::<u64>().ok()).sum();
        self.cpu = Duration::from_millis(10 * ticks);
    }

    fn total(&self) -> Duration {
        self.cpu + self.asleep
    }
}

/// 子を、新しいプロセスグループで起動する。返した値を捨てると、子も孫も終わる。
fn spawn(mut command: Command) -> io::Result<(Child, ProcessGroup)> {
    ProcessGroup::configure(&mut command);
    let child = tokio::process::Command::from(command).kill_on_drop(true).spawn()?;
    let group = ProcessGroup::of(child.id());
    Ok((child, group))
}

/// 終わりまで読み、最後の [`KEPT`] バイトを `tail` に残す。
async fn keep(source: Option<impl AsyncRead + Unpin>, tail: &mut Vec<u8>) {
    let Some(mut source) = source else { return };
    let mut buffer = [0; KEPT];
    // 0 バイトは、出力の終わりである。読めなくなったときも、そこまでの出力を残す。
    while let Ok(count @ 1..) = source.read(&mut buffer).await {
        tail.extend(&buffer[..count]);
        tail.drain(..tail.len().saturating_sub(KEPT));
    }
}

/// [`keep`] が残したバイト列を、改行で終わる文字列にする。
fn text(tail: &[u8]) -> String {
    let mut text = String::new();
    // 上限まで埋まっていれば、初めを捨てたものとみなす。
    if tail.len() == KEPT {
        text += "(出力が長いので、初めを省いた)\n";
    }
    for line in String::from_utf8_lossy(tail).lines() {
        text += line;
        text += "\n";
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 同じ `stat` を 1 分間見続けたときに、使ったと数える秒数。
    fn seconds_in_a_minute(stat: &str) -> u64 {
        let mut spent = CpuTime::default();
        for _ in 0..600 {
            spent.observe(stat);
        }
        spent.total().as_secs()
    }

    #[test]
    fn only_running_and_sleeping_are_counted() {
        // ユーザー空間で 1.5 秒、カーネルで 0.5 秒を使ったプロセス。
        let stat = |state| format!("7 (a) b) {state} 1 7 7 0 -1 4194304 101 0 0 0 150 50 900 900");
        for held_up in ["R", "D", "T"] {
            assert_eq!(seconds_in_a_minute(&stat(held_up)), 2);
        }
        assert_eq!(seconds_in_a_minute(&stat("S")), 62);
        assert_eq!(seconds_in_a_minute(""), 60);
    }
}
