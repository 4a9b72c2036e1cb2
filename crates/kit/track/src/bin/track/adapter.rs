//! `lockcheck` のアダプター。1 行ずつ届く操作を、ロックへのリクエストにする。

use std::path::Path;
use std::{env, io, process};

use track::process::{ask, redis};
use track::{Name, Reply, Request};

use crate::project::Outcome;

/// 標準入力が閉じるまで、操作に答える。`script` があれば Redis に、なければロックサーバーに送る。
pub fn run(script: Option<&Path>) -> Outcome<bool> {
    let setting = |key| env::var(key).map_err(|_| "アダプターは、lockcheck から起動する。");
    let address = setting("LOCK_ADDRS")?;
    let key = setting("LOCK_NAME")?;
    let ttl = setting("LOCK_TTL_MS")?.parse()?;
    let send = |request: Request| match script {
        Some(script) => redis::eval(&address, script, &key, ttl, request),
        None => ask(&address, request),
    };
    println!(r#"{{"ev":"ready","v":1,"kind":"lease","can":["renew"],"library":"my-lock"}}"#);
    // 延長と解放には、最後に成功した取得の名前とトークンを使う。
    let mut name = Name::new("-");
    let mut token = 0;
    for line in io::stdin().lines() {
        let line = line?;
        let id = field(&line, "id");
        let fresh = Name::new(&format!("{}-{id}", process::id()));
        let request = match field(&line, "op") {
            "acquire" => Request::Acquire { name: fresh },
            "renew" => Request::Renew { name, token },
            _ => Request::Release { name, token },
        };
        let reply = send(request).unwrap_or_else(|error| error.to_string());
        let result = match (request, reply.parse()) {
            (Request::Acquire { .. }, Ok(Reply::Granted { token: granted, .. })) => {
                name = fresh;
                token = granted;
                format!(r#""yes","token":"{token}""#)
            }
            (_, Ok(Reply::Granted { .. } | Reply::Ok)) => r#""yes""#.to_owned(),
            (_, Ok(Reply::Busy { .. } | Reply::Refused)) => r#""no""#.to_owned(),
            _ => format!(r#""unknown","msg":{:?}"#, reply.replace(char::is_control, " ")),
        };
        println!(r#"{{"id":{id},"r":{result}}}"#);
    }
    Ok(true)
}

/// JSON の行から、数か英単語の値を取り出す。依存を持てないので、`key` の次の語を値とみなす。
fn field<'a>(line: &'a str, key: &str) -> &'a str {
    let words = line.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
    words.skip_while(|word| *word != key).nth(1).unwrap_or_default()
}
