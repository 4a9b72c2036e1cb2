//! S3 互換の MinIO に置いた在庫。リクエストへの署名は、curl に任せる。

use std::process::Command;

use harness::sandbox::{self, Product, Sandbox};
use history::{STOCK, WriteResult};

use super::client::{Grant, Stock};
use super::error::{Error, Result};
use super::redis::Redis;
use super::setup::Setup;
use crate::lab::Guard;

/// ロックを受け持つノードの、`Setup::ports` での位置。
const REDIS: usize = 0;
/// 同じく、在庫を持つノードの位置。
const MINIO: usize = 1;
/// バケット `shop` に置く、在庫のオブジェクトのパス。
const OBJECT: &str = "shop/stock";

/// Redis と MinIO を起動して在庫を置き、MinIO の名前とバージョンを返す。
pub(super) fn start(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<String> {
    let software = sandbox.version(Product::Minio)?;
    // `REDIS`、`MINIO` の順に並べる。
    setup.ports.push(sandbox.start_redis(&[])?);
    setup.ports.push(sandbox.start_minio()?);
    // バケットと在庫を作る。MinIO が受け付けるまで繰り返すので、最後の応答だけを見る。
    let create = |setup: &Setup| {
        let object = Object::new(setup.clone());
        object.send("shop", &["-X", "PUT"])?;
        let response = object.send(OBJECT, &["-X", "PUT", "-d", &STOCK.to_string()])?;
        Ok(response.status == "200")
    };
    sandbox.wait_until("バケットの作成", |sandbox| setup.call(sandbox, create))?;
    Ok(software)
}

/// ロックのクライアント。どのポートも Redis とみなすので、MinIO のポートは渡さない。
pub(super) fn lock(setup: &Setup) -> Redis {
    Redis(Setup { ports: vec![setup.ports[REDIS]], ..setup.clone() })
}

/// HTTP の応答。
struct Response {
    status: String,
    etag: String,
    body: String,
}

impl Response {
    /// curl の出力を読む。本文のあとに、ステータスと ETag が 1 行ずつ続く。
    ///
    /// 欠けた部分は空になり、ステータスか本文を読む側でエラーになる。
    fn parse(output: &str) -> Response {
        // 本文は改行を含むことがあるので、後ろから切り出す。
        let (rest, etag) = output.rsplit_once('\n').unwrap_or_default();
        let (body, status) = rest.rsplit_once('\n').unwrap_or_default();
        Response { status: status.to_owned(), etag: etag.to_owned(), body: body.to_owned() }
    }
}

/// 在庫の数を本文に持つ、1 つのオブジェクト。
pub(super) struct Object {
    setup: Setup,
    /// 読んだときの ETag
    etag: String,
}

impl Object {
    pub(super) fn new(setup: Setup) -> Object {
        Object { setup, etag: String::new() }
    }

    /// `path` に、curl の引数 `arguments` でリクエストを送る。
    fn send(&self, path: &str, arguments: &[&str]) -> Result<Response> {
        let mut curl = Command::new("curl");
        // 利用者の設定ファイルとプロキシは使わない。本文のあとに、ステータスと ETag を出力させる。
        curl.args(["-q", "-s", "--noproxy", "*", "-w", "\n%{http_code}\n%header{etag}"]);
        // MinIO の既定のアカウントで署名する。本文は、署名の対象にしない。
        curl.args(["--aws-sigv4", "aws:amz:us-east-1:s3", "-u", "minioadmin:minioadmin"]);
        curl.args(["-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"]).args(arguments);
        curl.arg(format!("http://127.0.0.1:{}/{path}", self.setup.ports[MINIO]));

        // 終了コードは見ない。接続できなければ、ステータスが 000 になる。
        let missing = sandbox::Error::NotInstalled { program: "curl".to_owned(), packages: "curl" };
        let output = curl.output().map_err(|_| missing)?.stdout;
        Ok(Response::parse(&String::from_utf8_lossy(&output)))
    }
}

impl Stock for Object {
    fn read(&mut self, _: &Grant) -> Result<i64> {
        let Response { etag, body, .. } = self.send(OBJECT, &[])?;
        self.etag = etag;
        Ok(body.parse()?)
    }

    fn write(&mut self, _: &Grant, left: i64) -> Result<WriteResult> {
        let left = left.to_string();
        let condition = format!("If-Match: {}", self.etag);
        let mut arguments = vec!["-X", "PUT", "-d", &left];
        if self.setup.lab.guard == Guard::Version {
            arguments.extend(["-H", &condition]);
        }
        let Response { status, body, .. } = self.send(OBJECT, &arguments)?;
        match status.as_str() {
            "200" => Ok(WriteResult::Accepted),
            // Precondition Failed。読んだあとで、ETag が変わっている。
            "412" => Ok(WriteResult::Rejected),
            _ => Err(Error::Unexpected(body.replace('\n', " "))),
        }
    }
}
