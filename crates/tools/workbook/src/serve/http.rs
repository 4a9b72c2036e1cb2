//! ページを配る。開いているページは [`STATUS`] を見に来て、
//! 本のバージョンが変わっていれば読み込み直す。
//!
//! そのスクリプトは、配るときに足す。`build` の作る本は、サーバーのあるなしで変わらない。

use std::path::{Component, Path, PathBuf};
use std::time::Duration;

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::header::{CACHE_CONTROL, CONTENT_TYPE};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use percent_encoding::percent_decode_str;
use serde::Serialize;
use tokio::net::TcpListener;
use tokio::sync::watch;

use crate::system::interrupt::runtime;

/// どのページにも足す、再読み込みのスクリプト。
const SCRIPT: &str = include_str!("reload.js");
/// [`Status`] を JSON で返すパス。
const STATUS: &str = "/__workbook/status";
const HTML: &str = "text/html; charset=utf-8";
/// 404 のページさえ読めないときの応答。
const LOST: &str = "ビルドした本がない。cargo run を起動し直す。\n";

/// ヘッダーの値が不正なら作れない、1 つの応答。
type HttpResult = hyper::http::Result<Response<Full<Bytes>>>;

/// 開いているページに知らせること。
#[derive(Serialize)]
pub(super) struct Status {
    /// 配っている本の、材料のバージョン
    pub version: String,
    /// ページの隅に見せる文
    pub notice: Option<String>,
}

/// `book` にある本を、別のスレッドで配り始める。
pub(super) fn spawn(
    listener: std::net::TcpListener,
    book: PathBuf,
    status: watch::Receiver<Status>,
) -> std::io::Result<()> {
    listener.set_nonblocking(true)?;
    let runtime = runtime()?;
    // `from_std` は、ランタイムの中でしか呼べない。
    let listener = runtime.block_on(async { TcpListener::from_std(listener) })?;
    std::thread::spawn(move || runtime.block_on(accept(listener, book, status)));
    Ok(())
}

/// 接続を受け付け続け、1 つずつ別のタスクで応答する。
async fn accept(listener: TcpListener, book: PathBuf, status: watch::Receiver<Status>) {
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            // ファイルディスクリプタが尽きたときは、ほかの接続が閉じるのを待つ。
            tokio::time::sleep(Duration::from_millis(100)).await;
            continue;
        };
        let book = book.clone();
        let status = status.clone();
        let service = service_fn(move |request: Request<_>| {
            std::future::ready(respond(&book, &status.borrow(), request.uri().path()))
        });
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

/// URL のパス `address` へのリクエストに答える。
fn respond(book: &Path, status: &Status, address: &str) -> HttpResult {
    if address == STATUS {
        return answer(StatusCode::OK, "application/json", serde_json::json!(status).to_string());
    }
    if let Some(path) = relative_path(address)
        && let Ok(bytes) = std::fs::read(book.join(&path))
    {
        return match mime_guess::from_path(path).first_or_octet_stream().essence_str() {
            "text/html" => page(StatusCode::OK, bytes, status),
            kind => answer(StatusCode::OK, kind, bytes),
        };
    }
    // 本の外を指すパスにも、ないページと同じ応答を返す。
    match std::fs::read(book.join("404.html")) {
        Ok(bytes) => page(StatusCode::NOT_FOUND, bytes, status),
        Err(_) => answer(StatusCode::SERVICE_UNAVAILABLE, HTML, LOST),
    }
}

/// URL のパスを、本の中のファイルのパスにする。
/// `..` やドライブ名で本の外を指せるものは `None` にする。
fn relative_path(address: &str) -> Option<PathBuf> {
    let decoded = percent_decode_str(address.strip_prefix('/')?).decode_utf8().ok()?;
    let path = Path::new(decoded.as_ref());
    if !path.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    Some(if address.ends_with('/') { path.join("index.html") } else { path.to_owned() })
}

/// `html` の末尾に、再読み込みのスクリプトを足した応答。
fn page(code: StatusCode, mut html: Vec<u8>, status: &Status) -> HttpResult {
    let version = &status.version;
    let script =
        format!(r#"<script data-status="{STATUS}" data-version="{version}">{SCRIPT}</script>"#);
    html.extend(script.as_bytes());
    answer(code, HTML, html)
}

/// `Content-Type` が `kind` の応答。
fn answer(code: StatusCode, kind: &str, body: impl Into<Bytes>) -> HttpResult {
    Response::builder()
        .status(code)
        .header(CONTENT_TYPE, kind)
        // ビルドし直したあとに、古いものを見せない。
        .header(CACHE_CONTROL, "no-store")
        .body(Full::new(body.into()))
}
