//! 本を手元だけに配る。材料が変われば、ビルドし直す。

mod http;

use std::convert::Infallible;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, anyhow};
use tokio::sync::watch;

use crate::site::build;
use crate::site::sources::Sources;
use crate::system::terminal::{complain, say};
use http::Status;

/// 指定がなければ待ち受けるポート。
pub(crate) const PORT: u16 = 3000;
/// 材料を見に行く間隔。短くすると、読んでいるだけの間も CPU を使う。
const INTERVAL: Duration = Duration::from_secs(1);
/// ビルドし直せなかったときに、開いているページに見せる文。
const REBUILD_FAILED: &str = "本をビルドし直せなかった。理由は端末にある";
/// 1 ページだけをビルドしたときに添える、省いた処理の案内。
const FULL_BUILD_HINT: &str =
    "リンクの検査と、検索やほかのページへの反映は、cargo run -- build で行う。";

/// 本をビルドして、止められるまで配る。
///
/// # Errors
/// ポートが使われているとき、初めの本をビルドできないとき。
pub fn run(root: &Path, port: u16, open: bool) -> Result<Infallible> {
    // ビルドするのを待たせてから拒否しないように、先にポートを取る。
    let listener = bind(port)?;
    let address = format!("http://{}/", listener.local_addr().context("アドレスが分からない")?);
    let sources = Sources::read(root);
    let status = watch::Sender::new(refresh(root, &sources, None)?);
    http::spawn(listener, root.join(build::FOLDER), status.subscribe())
        .context("サーバーを起動できない")?;
    say(&format!("{address} で読める。Ctrl-C で終わる。"));
    if open && let Err(error) = open::that_detached(&address) {
        complain(&anyhow!(error).context("ブラウザを開けない。上のアドレスを自分で開く"));
    }
    follow(root, sources, &status)
}

/// `built` から材料が変わるたびに、ビルドし直して、開いているページに知らせる。
fn follow(root: &Path, mut built: Sources, status: &watch::Sender<Status>) -> ! {
    // 失敗した材料では、次に変わるまでやり直さない。
    let mut tried = built.clone();
    loop {
        std::thread::sleep(INTERVAL);
        let now = Sources::read(root);
        if now == tried {
            continue;
        }
        tried = now.clone();
        match refresh(root, &now, now.only_change(&built)) {
            Ok(fresh) => {
                status.send_replace(fresh);
                built = now;
            }
            Err(error) => {
                complain(&error.context("ビルドし直せなかったので、前の本を配信し続ける"));
                status.send_modify(|status| status.notice = Some(REBUILD_FAILED.to_owned()));
            }
        }
    }
}

/// 本を `sources` に合わせ、ページに知らせることを返す。
/// `saved` は、ただ 1 つ変わったファイルである。
fn refresh(root: &Path, sources: &Sources, saved: Option<&Path>) -> Result<Status> {
    let version = sources.version();
    build_if_stale(root, &version, saved)?;
    Ok(Status { version, notice: None })
}

/// 今ある本が `version` のものでなければ、ビルドする。
/// 全体のビルドには数秒かかるので、`saved` が原稿なら、そのページだけで済ませる。
fn build_if_stale(root: &Path, version: &str, saved: Option<&Path>) -> Result<()> {
    if build::is_built_from(root, version) {
        say("前にビルドした本から、何も変わっていない。");
        return Ok(());
    }
    let started = Instant::now();
    let elapsed = || format!("{:.1} 秒", started.elapsed().as_secs_f64());
    if let Some(file) = saved {
        let is_rebuilt = build::rebuild_page(root, file)?;
        if is_rebuilt {
            say(&format!("保存したページをビルドした({})。{FULL_BUILD_HINT}", elapsed()));
            return Ok(());
        }
    }
    build::build(root)?;
    say(&format!("本をビルドした({})。", elapsed()));
    Ok(())
}

/// 127.0.0.1 の `port` で待ち受ける。エラーには、対処を添える。
fn bind(port: u16) -> Result<TcpListener> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => anyhow!(
            "ポート {port} はほかのプログラムが使っている。\
             --port で別の番号を指定する(例: cargo run -- serve --port {})。",
            port.checked_add(1).unwrap_or(PORT)
        ),
        _ => {
            anyhow!(error).context(format!("ポート {port} を使えない。--port で別の番号を指定する"))
        }
    })
}
