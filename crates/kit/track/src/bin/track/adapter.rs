//! `lockcheck` のアダプター。1 行ずつ届く操作を、ロックへのリクエストにする。

use std::path::Path;
use std::{env, io, process};

use track::process::{ask, redis};
use track::{Name, Reply, Request, Token};

use crate::project::{Result, read_text};

/// 標準入力が閉じるまで、操作に答える。`script` があれば Redis に、なければロックサーバーに送る。
/// 合否は `lockcheck` が決めるので、最後まで答えたら、つねに `true` を返す。
pub(crate) fn run(script: Option<&Path>) -> Result<bool> {
    let setting = |key| env::var(key).map_err(|_| "アダプターは、lockcheck から起動する。");
    let address = setting("LOCK_ADDRS")?;
    let key = setting("LOCK_NAME")?;
    let ttl = setting("LOCK_TTL_MS")?.parse()?;
    // 読めないファイルを、Redis につながらないことと取り違えさせない。
    script.map(read_text).transpose()?;
    let send = |request: Request| match script {
        Some(script) => redis::eval(&address, script, &key, ttl, request),
        None => ask(&address, request),
    };

    // 最初の行で、準備ができたことと、延長できるリースであることを `lockcheck` に知らせる。
    println!(r#"{{"ev":"ready","v":1,"kind":"lease","can":["renew"],"library":"my-lock"}}"#);

    // トークンの 0 は「まだない」を表すので、取得より前の延長と解放は、どの保持にも合わない。
    let mut holding = Holding { name: Name::new("-"), token: 0 };
    for line in io::stdin().lines() {
        let line = line?;
        let id = field(&line, "id");
        let request = holding.request(field(&line, "op"), id);
        // 通信のエラーは応答として読めないので、`record_reply` が "unknown" にする。
        let reply = send(request).unwrap_or_else(|error| error.to_string());
        let result = holding.record_reply(request, &reply);
        println!(r#"{{"id":{id},"r":{result}}}"#);
    }
    Ok(true)
}

/// 最後に成功した取得。延長と解放には、この名前とトークンを使う。
struct Holding {
    name: Name,
    token: Token,
}

impl Holding {
    /// `id` 番の操作 `operation` のためのリクエスト。
    fn request(&self, operation: &str, id: &str) -> Request {
        let Holding { name, token } = *self;
        match operation {
            // 前の保持と取り違えないように、取得のたびに名前を変える。
            "acquire" => Request::Acquire { name: Name::new(&format!("{}-{id}", process::id())) },
            "renew" => Request::Renew { name, token },
            // `lockcheck` が送る残りの操作は、"release" である。
            _ => Request::Release { name, token },
        }
    }

    /// `reply` を、JSON の `"r":` に続く部分にする。取得に成功していれば、それを控える。
    fn record_reply(&mut self, request: Request, reply: &str) -> String {
        match (request, reply.parse()) {
            (Request::Acquire { name }, Ok(Reply::Granted { token, .. })) => {
                *self = Holding { name, token };
                format!(r#""yes","token":"{token}""#)
            }
            (_, Ok(Reply::Granted { .. } | Reply::Ok)) => r#""yes""#.to_owned(),
            (_, Ok(Reply::Busy { .. } | Reply::Refused)) => r#""no""#.to_owned(),
            _ => {
                // JSON の文字列にそのまま置けないのは、`\` と `"` と制御文字である。
                // `{:?}` は、全角の空白などを JSON にない形でエスケープするので、使えない。
                let escaped = reply.replace('\\', r"\\").replace('"', "\\\"");
                format!(r#""unknown","msg":"{}""#, escaped.replace(char::is_control, " "))
            }
        }
    }
}

/// JSON の行から、数か英単語の値を取り出す。依存を持てないので、`key` の次の語を値とみなす。
/// `key` がなければ空を返す。
fn field<'a>(line: &'a str, key: &str) -> &'a str {
    let words = line.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
    words.skip_while(|word| *word != key).nth(1).unwrap_or_default()
}
