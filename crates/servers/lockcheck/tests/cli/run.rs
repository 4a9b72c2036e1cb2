//! lockcheck を専用のディレクトリで動かし、終わり方と、残したものを調べる。

use std::fs::{self, File};
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use tempfile::TempDir;

/// 混んだマシンでも、これより長くはかからない。
const PATIENCE: Duration = Duration::from_secs(600);

/// lockcheck の待つ上限を、どれも数分にする引数。
/// `#[ignore]` のないテストは、これを渡すか、アダプターを起動する前に終わる。
pub(super) const UNHURRIED: &str = "--ttl 60000 --patience 600";

/// lockcheck のカレントディレクトリ。
/// `TMPDIR` はその中の `tmp` で、`lockcheck.sh` は [`SHELL_ADAPTER`] である。
pub(super) struct Place(TempDir);

/// ファイルをロックにするアダプターの部品。使う側は、関数を上書きしてから `serve` を呼ぶ。
///
/// `set -C` により、すでにあるファイルへのリダイレクトは失敗する。これが排他になる。
/// `serve` は、リクエストの JSON を記号で区切り、位置で `id` と `op` を取り出す。
///
/// `ready` と `serve` の `$1` は宣言に、`reply` の `$2` は応答に足す項目で、省いてもよい。
/// どちらも `,"ttl_ms":500` のように、コンマから書く。`reply` の `$1` は、`r` の値である。
const SHELL_ADAPTER: &str = r#"set -C
lock=$LOCK_DIR/lock
ready() { echo "{\"ev\":\"ready\",\"v\":1,\"kind\":\"session\"$1}"; }
reply() { echo "{\"id\":$id,\"r\":\"$1\"$2}"; }
acquire() {
  if true 2>/dev/null >"$lock"; then
    held=1
    reply yes
  else
    refuse
  fi
}
refuse() { reply no; }
release() {
  if test -n "$held"; then
    held=
    rm "$lock"
    reply yes
  else
    reply no
  fi
}
perform() { "$op"; }
serve() {
  ready "$1"
  while IFS='":,' read -r _ _ _ id _ _ _ _ op _; do
    perform
  done
}"#;

/// [`SHELL_ADAPTER`] に `script` を続けたものをアダプターにする引数を、`arguments` に足す。
pub(super) fn with_script(arguments: &str, script: &str) -> Result<String> {
    let script = format!(". ./lockcheck.sh; {script}");
    Ok(format!("{arguments} -- /bin/sh -c {}", shlex::try_quote(&script)?))
}

impl Place {
    /// 一時ディレクトリを作り、`tmp` と `lockcheck.sh` を置く。
    pub(super) fn new() -> Result<Place> {
        let place = Place(tempfile::tempdir()?);
        fs::create_dir(place.path("tmp"))?;
        fs::write(place.path("lockcheck.sh"), SHELL_ADAPTER)?;
        Ok(place)
    }

    /// このディレクトリの中の、`name` のパス。
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// このディレクトリの中の、`name` の中身。
    pub(super) fn read(&self, name: &str) -> Result<String> {
        Ok(fs::read_to_string(self.path(name))?)
    }

    /// シェルと同じ規則で区切った `arguments` で、lockcheck を起動するコマンド。
    pub(super) fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_lockcheck"));
        command.args(shlex::Shlex::new(arguments));
        command.current_dir(&self.0).env("TMPDIR", self.path("tmp"));
        command
    }

    /// `command` を、専用のプロセスグループで起動する。
    /// 標準出力と標準エラー出力は、`stdout` と `stderr` というファイルに書かせる。
    pub(super) fn start(&self, mut command: Command) -> Result<Run<'_>> {
        let file = |name| File::create(self.path(name));
        command.stdin(Stdio::null()).stdout(file("stdout")?).stderr(file("stderr")?);
        Ok(Run { child: command.process_group(0).spawn()?, place: self })
    }

    /// 終わりまで動かす。
    pub(super) fn run(&self, arguments: &str) -> Result<Ended> {
        self.start(self.command(arguments))?.end()
    }

    /// `script` をアダプターにして、終わりまで動かす。
    pub(super) fn shell(&self, arguments: &str, script: &str) -> Result<Ended> {
        self.run(&with_script(arguments, script)?)
    }

    /// ここで動いているプロセスと、その `/proc/ID/stat`。
    pub(super) fn processes(&self) -> Result<Vec<(Pid, String)>> {
        let root = self.0.path().canonicalize()?;
        // プロセスでない項目と、調べている間に終了したプロセスは、`None` にして除く。
        let process_here = |entry: fs::DirEntry| {
            let pid = entry.file_name().to_str()?.parse().ok().and_then(Pid::from_raw)?;
            // カレントディレクトリで見分けるので、グループを抜けたプロセスも見つかる。
            fs::read_link(entry.path().join("cwd")).ok().filter(|it| it.starts_with(&root))?;
            Some((pid, fs::read_to_string(entry.path().join("stat")).ok()?))
        };
        Ok(fs::read_dir("/proc")?.flatten().filter_map(process_here).collect())
    }

    /// `TMPDIR` に、何も残っていないか。
    pub(super) fn is_tidy(&self) -> Result<bool> {
        Ok(fs::read_dir(self.path("tmp"))?.next().is_none())
    }
}

impl Drop for Place {
    /// 失敗したテストも、プロセスを残さない。
    fn drop(&mut self) {
        for (pid, _) in self.processes().unwrap_or_default() {
            let _ = kill_process(pid, Signal::KILL);
        }
    }
}

/// 動いている lockcheck。
pub(super) struct Run<'a> {
    child: Child,
    place: &'a Place,
}

impl Run<'_> {
    /// 端末の Ctrl-C と同じく、プロセスグループに送る。
    pub(super) fn signal(&self, signal: Signal) -> Result<()> {
        Ok(kill_process_group(Pid::from_child(&self.child), signal)?)
    }

    /// 終わるのを待ち、プロセスもファイルも残っていないことを確かめる。
    pub(super) fn end(mut self) -> Result<Ended> {
        until("終了", || Ok(self.child.try_wait()?.is_some()))?;
        let place = self.place;
        let code = self.child.wait()?.code();
        // 殺されたのでなければ、ファイルは、終わる前に消してある。
        ensure!(code.is_none() || place.is_tidy()?, "ファイルが残った");
        until("片づけ", || Ok(place.is_tidy()? && place.processes()?.is_empty()))?;
        Ok(Ended { code, shown: place.read("stdout")?, told: place.read("stderr")? })
    }
}

/// 終わった lockcheck。
#[derive(Debug)]
pub(super) struct Ended {
    /// シグナルで終わったなら `None`
    pub code: Option<i32>,
    /// 標準出力
    pub shown: String,
    /// 標準エラー出力
    pub told: String,
}

impl Ended {
    /// `code` で終わった。
    pub(super) fn exits(&self, code: i32) -> Result<()> {
        self.shows(code, "")
    }

    /// `code` で終わり、標準出力に `words` を書いた。
    pub(super) fn shows(&self, code: i32, words: &str) -> Result<()> {
        let Ended { shown, told, .. } = self;
        ensure!(self.code == Some(code) && shown.contains(words), "{:?}: {told}{shown}", self.code);
        Ok(())
    }

    /// `code` で終わり、進み具合のほかには、`words` と対処を含む 1 文だけを書いた。
    pub(super) fn says(&self, code: i32, words: &str) -> Result<()> {
        // 進み具合の文は「〜ている。」で終わる。対処の文は「〜ので、〜する。」の形である。
        let lines: Vec<_> = self.told.lines().skip_while(|it| it.ends_with("ている。")).collect();
        let [line] = lines[..] else { bail!("1 行ではない: {self:?}") };
        let is_sentence = line.ends_with('。') && line.matches('。').count() == 1;
        ensure!(is_sentence && !line.contains(char::is_control), "1 文ではない: {line}");
        ensure!(line.contains(words) && line.contains("ので、"), "「{words}」か対処がない: {line}");
        ensure!(self.shown.is_empty(), "標準出力にも書いた");
        self.exits(code)
    }
}

/// `is_done` が成り立つまで待つ。`what` は、待ちきれなかったときのメッセージに入る。
pub(super) fn until(what: &str, mut is_done: impl FnMut() -> Result<bool>) -> Result<()> {
    let since = Instant::now();
    while !is_done()? {
        ensure!(since.elapsed() < PATIENCE, "{what}を待ちきれない");
        std::thread::sleep(Duration::from_millis(50));
    }
    Ok(())
}

/// 時間のほとんどは待ちなので、`cases` を同時に試す。
pub(super) fn each<T: Sync>(
    cases: &[T],
    test: impl Fn(&Place, &T) -> Result<()> + Sync,
) -> Result<()> {
    std::thread::scope(|scope| {
        let mut threads = Vec::new();
        for case in cases {
            threads.push(scope.spawn(|| test(&Place::new()?, case)));
        }
        for thread in threads {
            thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;
        }
        Ok(())
    })
}
