//! ページを配り、開いているページに、読み込み直しと通知を Server-Sent Events で送る。
//!
//! 読み込み直しのスクリプトは、配るときに足す。`build` の作る本は、サーバーのあるなしで変わらない。

use std::convert::Infallible;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::ErrorKind;
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, Weak};
use std::time::Duration;

use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt as _, Full, StreamBody};
use hyper::body::{Bytes, Frame};
use hyper::header::{self, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use percent_encoding::percent_decode_str;
use tokio::net::TcpListener;
use tokio::sync::watch;

use crate::site::output;

const SCRIPT: &str = include_str!("reload.js");
/// ページが通知を聞きに来る口。
const EVENTS: &str = "/__workbook/events";
const FAILED: &str = "本をビルドし直せなかった。理由は端末にある";
/// ビルドした本が消えたときのページ。ビルドし直せたら、本のページに替わる。
const LOST: &str = "<!DOCTYPE html>\n<html lang=\"ja\"><meta charset=\"utf-8\"><title>本がない</title>\n\
    <p>ビルドした本がなくなったので、ビルドし直している。できたら、このページに出る。</p>\n";
const UNREADABLE: &str =
    "このページを読めなかった。読み込み直しても同じなら、cargo run を起動し直す。\n";
/// 読み込み直すページの `<head>` の終わりに足す。末尾のスクリプトを待たせると、ブラウザは読み終えてから一度だけ描く。
/// 途中で描かせると、そのたびにレイアウトをやり直すので、読んでいた位置が出るのはかえって遅い。
const HOLD: &str = r##"<link rel="expect" href="#workbook-end" blocking="render">"##;
const HEAD_END: &[u8] = b"</head>";

const HTML: HeaderValue = HeaderValue::from_static("text/html; charset=utf-8");

type Body = UnsyncBoxBody<Bytes, Infallible>;

/// サーバーの今の状態。変わるたびに、開いているページは自分の内容も確かめる。
#[derive(Clone, Debug, Default)]
pub struct State {
    /// 本の全体より先にビルドしたページの場所。配るときは、本より先に探す
    pub previews: PathBuf,
    /// ビルドした本の場所
    pub book: PathBuf,
    /// 最後のビルドに失敗したか
    pub failed: bool,
    /// 章のコードが、図を固定したときと違うという通知
    pub changed_source: Option<String>,
    /// ブラウザで開かれているページの URL のパス。接続が切れると、指す先がなくなる
    pub open: Vec<Weak<str>>,
}

impl State {
    /// ページに見せる文。なければ、前の文を消す。
    fn notice(&self) -> Option<&str> {
        if self.failed { Some(FAILED) } else { self.changed_source.as_deref() }
    }
}

/// 接続を受け付け、[`respond`] で答え続ける。
pub(super) async fn accept(listener: TcpListener, state: watch::Sender<State>) -> Infallible {
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            // ファイルディスクリプタが尽きたときは、ほかの接続が閉じるのを待つ。
            tokio::time::sleep(Duration::from_millis(100)).await;
            continue;
        };
        let state = state.clone();
        let service = service_fn(move |request: Request<_>| {
            std::future::ready(Ok::<_, Infallible>(respond(&state, &request.map(drop))))
        });
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

/// 1 つのリクエストに、本のファイルか、通知のストリームで答える。
pub fn respond(state: &watch::Sender<State>, request: &Request<()>) -> Response<Body> {
    if !matches!(request.method().as_str(), "GET" | "HEAD") {
        let mut response = html(StatusCode::METHOD_NOT_ALLOWED, Bytes::new());
        response.headers_mut().insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
        return response.map(|bytes| Full::new(bytes).boxed_unsync());
    }
    if request.uri().path() == EVENTS {
        return events(state, request.uri().query());
    }
    let now = state.borrow().clone();
    let response = with_script(request, page(&now, request.uri().path()));
    response.map(|bytes| Full::new(bytes).boxed_unsync())
}

/// URL のパス `address` のファイルを返す。先にビルドしたページがあれば、本のものより優先する。
fn page(state: &State, address: &str) -> Response<Bytes> {
    let Some(relative) = relative_path(address) else { return not_found(state) };
    for folder in [&state.previews, &state.book] {
        match file(&folder.join(&relative)) {
            Ok(response) => return response,
            Err(error) if cannot_be(error.kind()) => {}
            Err(_) => return html(StatusCode::INTERNAL_SERVER_ERROR, UNREADABLE),
        }
    }
    not_found(state)
}

/// URL のパスを、本の中のファイルのパスにする。`..` やドライブ名で本の外を指せるものは `None` にする。
fn relative_path(address: &str) -> Option<PathBuf> {
    let decoded = percent_decode_str(address.strip_prefix('/')?).decode_utf8().ok()?;
    let path = Path::new(decoded.as_ref());
    if !path.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    Some(if address.ends_with('/') { path.join("index.html") } else { path.to_owned() })
}

fn file(path: &Path) -> std::io::Result<Response<Bytes>> {
    let mut response = Response::new(Bytes::from(std::fs::read(path)?));
    let kind = mime_guess::from_path(path).first_raw().unwrap_or("application/octet-stream");
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    Ok(response)
}

fn not_found(state: &State) -> Response<Bytes> {
    match std::fs::read_to_string(state.book.join("404.html")) {
        Ok(page) => html(StatusCode::NOT_FOUND, page),
        Err(_) => html(StatusCode::SERVICE_UNAVAILABLE, LOST),
    }
}

fn html(status: StatusCode, text: impl Into<Bytes>) -> Response<Bytes> {
    let mut response = Response::new(text.into());
    *response.status_mut() = status;
    response.headers_mut().insert(header::CONTENT_TYPE, HTML);
    response
}

/// その名前のページが、あるはずのない誤りか。長すぎる名前や、NUL のある名前も含む。
fn cannot_be(error: ErrorKind) -> bool {
    matches!(
        error,
        ErrorKind::NotFound
            | ErrorKind::IsADirectory
            | ErrorKind::NotADirectory
            | ErrorKind::PermissionDenied
            | ErrorKind::InvalidFilename
            | ErrorKind::InvalidInput
    )
}

/// 今のようすから始めて、変わるたびに知らせる。ページを移っても、通知は見え続ける。
///
/// ページの内容が、配った時と違えば、読み込み直させる。聞き始める前にビルドし直したものも、起動し直す前の本も、
/// これで分かる。どのページかを読めないときは、読み込み直させない。読み込み直しても読めるとは限らず、きりがない。
fn events(state: &watch::Sender<State>, query: Option<&str>) -> Response<Body> {
    let shown = query.and_then(shown).map(|(mark, page)| (mark, Arc::from(page)));
    // ほかのページには関わりがないので、状態が変わったとは知らせない。
    state.send_if_modified(|state| {
        state.open.retain(|page| page.strong_count() > 0);
        state.open.extend(shown.iter().map(|(_, page)| Arc::downgrade(page)));
        false
    });
    let mut receiver = state.subscribe();
    receiver.mark_changed();
    let stream = futures_lite::stream::unfold(receiver, move |mut receiver| {
        let shown = shown.clone();
        async move {
            receiver.changed().await.ok()?;
            let state = receiver.borrow_and_update().clone();
            let is_old = shown.is_some_and(|(mark, page)| is_changed(&state, mark, &page));
            // 中身のない通知は、ブラウザが捨てる。
            let (kind, data) = match state.notice() {
                _ if is_old => ("reload", "reload"),
                Some(notice) => ("notice", notice),
                None => ("quiet", "quiet"),
            };
            let event = Bytes::from(format!("event: {kind}\ndata: {data}\n\n"));
            Some((Ok(Frame::data(event)), receiver))
        }
    });
    let mut response = Response::new(StreamBody::new(stream).boxed_unsync());
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/event-stream"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// `shown=印&page=/lease.html` を読む。
fn shown(query: &str) -> Option<(u64, &str)> {
    let (mark, page) = query.strip_prefix("shown=")?.split_once("&page=")?;
    Some((mark.parse().ok()?, page))
}

/// `address` のページが、`mark` をつけて配った時と違うか。アドレスとして読めなければ、違うとみなさない。
fn is_changed(state: &State, mark: u64, address: &str) -> bool {
    address.starts_with('/') && mark_of(page(state, address).body()) != mark
}

/// 内容の印。内容が同じなら、起動し直しても同じになる。
fn mark_of(page: &Bytes) -> u64 {
    let mut hasher = DefaultHasher::new();
    page.hash(&mut hasher);
    hasher.finish()
}

/// HTML の末尾にスクリプトを足す。ビルドし直した直後に古いものを見せないように、キャッシュさせない。名前に中身の印のある
/// ファイルだけは、中身が変われば名前も変わるので、キャッシュを使わせて、読み直しを速くする。
fn with_script(request: &Request<()>, response: Response<Bytes>) -> Response<Bytes> {
    let is_marked = is_marked(request.uri().path());
    let (mut parts, page) = response.into_parts();
    let kind = parts.headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
    let is_page = kind.is_some_and(|kind| kind.starts_with("text/html"));
    let is_lasting = is_marked && parts.status.is_success();
    let kept = if is_lasting { "max-age=86400, immutable" } else { "no-store" };
    parts.headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(kept));
    if !is_page {
        return Response::from_parts(parts, page);
    }
    parts.headers.insert(header::CONTENT_TYPE, HTML);
    let mark = mark_of(&page);
    let script = format!(
        "<script id=\"workbook-end\" data-events=\"{EVENTS}?shown={mark}&amp;page=\">{SCRIPT}</script>\n"
    );
    let is_reload =
        request.headers().get(header::CACHE_CONTROL).is_some_and(|it| it == "max-age=0");
    let head = page.windows(HEAD_END.len()).position(|it| it == HEAD_END).filter(|_| is_reload);
    let (head, body) = page.split_at(head.unwrap_or_default());
    let hold = if head.is_empty() { "" } else { HOLD };
    let page = [head, hold.as_bytes(), body, script.as_bytes()].concat();
    Response::from_parts(parts, Bytes::from(page))
}

/// 名前に中身の印があるか。数字だけの印は、書き手がつけた日付と見分けられないので、ないとみなす。
fn is_marked(path: &str) -> bool {
    let mark = output::mark(path).unwrap_or_default();
    mark.bytes().any(|byte| byte.is_ascii_alphabetic())
}
