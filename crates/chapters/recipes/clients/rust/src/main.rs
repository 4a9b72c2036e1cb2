//! lockcheck のアダプター。引数は、SQL のディレクトリ。
use lease::db::{Db, Result};
use lease::{Lease, Leases};
use serde_json::{Value, json};
use std::{env::var, fs::read_to_string};

fn connect(dir: &str) -> Result<Box<dyn Db>> {
    let addr = var("LOCK_ADDRS")?;
    Ok(if dir.ends_with("mysql") {
        let url = format!("mysql://root@{addr}/test?prefer_socket=false");
        Box::new(mysql::Conn::new(url.as_str())?)
    } else {
        let url = format!("postgres://postgres@{addr}/postgres");
        Box::new(postgres::Client::connect(&url, postgres::NoTls)?)
    })
}

fn run(mut leases: Leases, held: &mut Option<Lease>, request: &Value) -> Result<Value> {
    let (name, ttl_ms) = (var("LOCK_NAME")?, var("LOCK_TTL_MS")?.parse()?);
    let done = |ok: bool| ok.then(|| json!({"r": "yes"}));
    let reply = match (request["op"].as_str(), &*held) {
        (Some("acquire"), _) => leases.acquire(&name, ttl_ms)?.map(|lease| {
            json!({"r": "yes", "token": held.insert(lease).token.to_string()})
        }),
        (Some("renew"), Some(lease)) => done(leases.renew(lease, ttl_ms)?),
        (Some("release"), Some(lease)) => done(leases.release(lease)?),
        (Some("read"), Some(lease)) => {
            leases.read(lease, &name)?.map(|it| json!({"r": "yes", "value": it}))
        }
        (Some("write"), Some(lease)) => {
            let stock = request["value"].as_i64().ok_or("value がない")?;
            done(leases.write(lease, &name, stock)?)
        }
        _ => None,
    };
    Ok(reply.unwrap_or(json!({"r": "no"})))
}

fn main() -> Result<()> {
    let dir = std::env::args().nth(1).ok_or("SQL のディレクトリを渡す")?;
    let mut db = connect(&dir)?;
    let schema = read_to_string(format!("{dir}/schema.sql"))?;
    for statement in schema.trim().split_terminator(';') {
        let statement = statement.replace("demo", &var("LOCK_NAME")?);
        // 同時の CREATE TABLE は、片方が失敗する。
        db.update(&statement, &[]).or_else(|_| db.update(&statement, &[]))?;
    }
    let sql = &read_to_string(format!("{dir}/lease.sql"))?;

    let can = ["renew", "read", "write"];
    println!("{}", json!({"ev": "ready", "v": 1, "kind": "lease", "can": can}));
    let (mut idle, mut held) = (Some(db), None);
    for line in std::io::stdin().lines() {
        let request: Value = serde_json::from_str(&line?)?;
        // エラーになった接続は、idle に戻さずに捨てる。
        let result = idle.take().map_or_else(|| connect(&dir), Ok).and_then(|mut db| {
            let reply = run(Leases { db: &mut *db, sql }, &mut held, &request)?;
            idle = Some(db);
            Ok(reply)
        });
        let mut reply =
            result.unwrap_or_else(|e| json!({"r": "unknown", "msg": e.to_string()}));
        reply["id"] = request["id"].clone();
        println!("{reply}");
    }
    Ok(())
}
