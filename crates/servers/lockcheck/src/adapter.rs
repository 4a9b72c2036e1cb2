//! アダプターの 1 つのプロセスと、その出力の読み取り。

use std::io::{self, BufRead as _, BufReader, PipeReader, PipeWriter, Read as _, Write as _};
use std::process::Command;
use std::sync::mpsc::Sender;
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::Instant;

use harness::sandbox::{Process, Sandbox};
use report_card::protocol::{Answer, Capability, Ready, Reply, VERSION};
use serde::Deserialize as _;
use serde_json::Value;

use crate::error::{Error, Result, cause, printable};
use crate::mutex::locked;

/// 1 行として読む長さの上限(バイト)。超えた分は、次の行として読む。
const LONGEST_LINE: u64 = 1 << 16;
/// 1 つの出力から読む量の上限。行のバイト数に、下の 2 つのコストを足して数える。
const MOST_OUTPUT: usize = 32 << 20;
/// どの行にも足すコスト。短い行ばかりでも、すぐ上限に届くようにする。
const LINE_COST: usize = 64;
/// ログでも応答でもない行に足すコスト。履歴に残って判定を重くするので、1000 行までにする。
const NOTICE_COST: usize = MOST_OUTPUT / 1000;
/// ログの行を、エラーらしいとみなす単語。
const ERROR_WORDS: [&str; 5] = ["Error", "error", "Exception", "exception", "panic"];
/// 履歴に残す `msg` の長さの上限(文字)。
const LONGEST_MESSAGE: usize = 300;
/// 終了したアダプターの出力のあとに、lockcheck が書き足す行。
const END: &[u8] = b"\0lockcheck\n";

// プロトコルに合わない行の直し方。`Error::Malformed` の文の後半になる。
const FIX_READY: &str = "v は 1、kind は lease、auto、session のどれか、\
    時間は 1 時間までのミリ秒で書き、\
    ほかのキーは can、ttl_ms、early_ms、late_ms、backoff_ms、library から選ぶ";
const FIX_CAN: &str = "can は wait、renew、check、lost、cancel、reenter、threads、read、write \
    から選び、read と write は組で書く";
const FIX_REPLY: &str = "id は受け取った整数、r は yes、no、unknown のどれか、\
    token は 10 進数の文字列、value は整数で書く";

/// 標準出力の行のうち、ログでないもの。
pub(crate) enum Line {
    /// 起動を終えたアダプターの宣言
    Ready(Ready),
    /// リクエストの ID と、それへの応答
    Reply(u64, Reply),
    /// ロックを失ったスレッド
    Lost(u64),
}

/// どのプロセスの行を、いつ読み終えたか。
pub(crate) struct Message {
    /// プロセスを起動するときに渡した番号
    pub serial: u64,
    pub at: Instant,
    pub line: Result<Line>,
}

/// 動いているアダプター。drop すると、プロセスグループごと終了させる。
pub(crate) struct Adapter {
    pub process: Process,
    /// このプロセスの [`Message`] につく番号
    pub serial: u64,
    /// ready の行を書いたか
    pub is_ready: bool,
    /// 最後に、動いていると確かめた時刻(履歴の時刻 0 からのマイクロ秒)
    pub seen: u64,
    /// アダプターの標準入力
    input: PipeWriter,
    /// ログのうち、エラーメッセージに引く 1 行
    log: Arc<Mutex<String>>,
    /// 出力ごとの、パイプに書く端と、読むスレッド
    readers: Vec<(PipeWriter, JoinHandle<()>)>,
}

impl Adapter {
    /// `command` を起動する。その行は、読み終えるたびに `messages` に届く。
    pub(crate) fn spawn(
        sandbox: &Sandbox,
        mut command: Command,
        serial: u64,
        messages: &Sender<Message>,
    ) -> Result<Adapter> {
        // `stdin`、`stdout`、`stderr` は子の使う端で、残りは lockcheck の使う端である。
        let (stdin, input) = io::pipe()?;
        let (output, stdout) = io::pipe()?;
        let (errors, stderr) = io::pipe()?;
        command.stdin(stdin).stdout(stdout.try_clone()?).stderr(stderr.try_clone()?);
        let spawned = sandbox.spawn_group(&mut command);
        let program = printable(&command.get_program().to_string_lossy());
        let process = spawned.map_err(|error| Error::Spawn(program, cause(&error)))?;

        // 2 つの出力を、それぞれのスレッドで読む。標準エラー出力は、どの行もログとして読む。
        let log = Arc::default();
        let start_reading = |pipe, parser: Parser| {
            let log = Arc::clone(&log);
            let messages = messages.clone();
            let send = move |at, line| messages.send(Message { serial, at, line }).is_ok();
            std::thread::Builder::new().spawn(move || read(pipe, parser, &log, send))
        };
        let readers = vec![
            (stderr, start_reading(errors, |_| None)?),
            (stdout, start_reading(output, parse)?),
        ];
        Ok(Adapter { process, serial, is_ready: false, seen: 0, input, log, readers })
    }

    /// 終了したプロセスの出力を、パイプに残っている分まで読み終えるのを待つ。
    ///
    /// 孫のプロセスがいるとパイプは閉じないので、[`END`] を書き足して、そこまでを読ませる。
    pub(crate) fn finish_reading(&mut self) {
        for (mut pipe, reader) in self.readers.drain(..) {
            // 書きかけの行は、改行で終わらせる。書けないのは、読むのをもうやめているときである。
            let _ = pipe.write_all(&[b"\n", END].concat());
            let _ = reader.join();
        }
    }

    /// `request` を、標準入力に 1 行で書く。
    ///
    /// 止まっているアダプターは、再開したあとで読む。終了していたことには、プロセスを見て気づく。
    pub(crate) fn send(&self, request: &Value) {
        let _ = (&self.input).write_all(format!("{request}\n").as_bytes());
    }

    /// エラーメッセージに引く、ログの 1 行。ログがなければ空。
    pub(crate) fn last_output(&self) -> String {
        printable(&locked(&self.log))
    }
}

/// エラーメッセージに引く行 `kept` を、ログの `line` で更新する。
///
/// 空でない最後の行を残す。ただし、エラーらしい行は、次のエラーらしい行でしか置き換えない。
fn note(kept: &mut String, line: &str) {
    let is_error = |line: &str| ERROR_WORDS.iter().any(|word| line.contains(word));
    // スタックトレースの続きや、実行系のバージョンの行で、例外の行を消さない。
    let is_new_error = is_error(line) && !line.starts_with([' ', '\t']);
    let may_replace = is_new_error || !is_error(kept);
    let line = line.trim();
    if may_replace && !line.is_empty() {
        *kept = line.chars().take(LONGEST_MESSAGE).collect();
    }
}

/// 1 行を読み取る関数。ログなら `None` を返す。
type Parser = fn(&str) -> Option<Result<Line>>;

/// `pipe` が閉じるか、[`END`] が届くか、`send` の相手がいなくなるまで読む。
///
/// 読んだ量が [`MOST_OUTPUT`] に達したら、[`Error::Flood`] を送ってやめる。
fn read(
    pipe: PipeReader,
    parser: Parser,
    log: &Mutex<String>,
    send: impl Fn(Instant, Result<Line>) -> bool,
) {
    let mut reader = BufReader::new(pipe);
    let mut volume = 0;
    while volume < MOST_OUTPUT {
        let mut bytes = Vec::new();
        let length = reader.by_ref().take(LONGEST_LINE).read_until(b'\n', &mut bytes);
        // 読めなくなったパイプは、閉じたものとして扱う。
        let Ok(1..) = length else { return };
        if bytes == END {
            return;
        }
        let at = Instant::now();
        let text = String::from_utf8_lossy(&bytes);
        volume += bytes.len() + LINE_COST;

        // ログは送らず、エラーメッセージのために控える。
        let Some(line) = parser(&text) else {
            note(&mut locked(log), &text);
            continue;
        };
        if !matches!(line, Ok(Line::Reply(..))) {
            volume += NOTICE_COST;
        }
        if !send(at, line) {
            return;
        }
    }
    send(Instant::now(), Err(Error::Flood(printable(&locked(log)))));
}

/// 標準出力の 1 行を読み取る。ログなら `None`。
fn parse(text: &str) -> Option<Result<Line>> {
    let json: Value = serde_json::from_str(text).ok()?;
    // JSON のログと見分けるため、知っている `r` がある行と、`id` も `r` もある行を応答とする。
    let is_reply =
        Answer::deserialize(&json["r"]).is_ok() || json.get("id").and(json.get("r")).is_some();
    // プロトコルに合わない行は、直し方を添えたエラーにする。
    let line = match json["ev"].as_str() {
        // `thread` を省いた通知は、スレッド 0 のものである。
        Some("lost") => Ok(Line::Lost(json["thread"].as_u64().unwrap_or(0))),
        Some("ready") if !has_sound_capabilities(&json) => Err(FIX_CAN),
        Some("ready") => ready(json).ok_or(FIX_READY),
        _ if is_reply => reply(&json).ok_or(FIX_REPLY),
        _ => return None,
    };
    Some(line.map_err(|remedy| Error::Malformed(printable(text.trim()), remedy)))
}

/// `can` が知っている名前だけからなり、`read` と `write` が組になっているか。
fn has_sound_capabilities(ready: &Value) -> bool {
    // `can` は省いてもよく、そのときは空として扱う。
    let can = Option::<Vec<Capability>>::deserialize(&ready["can"]).map(Option::unwrap_or_default);
    can.is_ok_and(|it| it.contains(&Capability::Read) == it.contains(&Capability::Write))
}

/// ready の行を読み取る。形かバージョンが違えば `None`。
fn ready(mut json: Value) -> Option<Line> {
    // `Ready` は知らないキーを拒否するので、行の種類を表す `ev` は先に除く。
    json.as_object_mut()?.remove("ev");
    Ready::deserialize(json).ok().filter(|it| it.v == VERSION).map(Line::Ready)
}

/// 応答の行を読み取る。形が違えば `None`。
fn reply(json: &Value) -> Option<Line> {
    let mut reply = Reply::deserialize(json).ok()?;
    reply.msg = reply.msg.chars().take(LONGEST_MESSAGE).collect();
    Some(Line::Reply(json["id"].as_u64()?, reply))
}
