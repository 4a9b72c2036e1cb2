//! ORM で注文を処理する A のリクエストの 1 つずつに、故障を起こす。

use anyhow::{Result, bail, ensure};
use harness::sandbox::Trap;

use crate::client::{Client, DATABASE, job, order};
use crate::server::Server;

/// 自分ではやり直さない ORM のアプリケーションに、成功するまで、
/// `count` 個の注文をやり直させる。トークンは、`token` から 1 つずつ増やす。
pub fn until_done(server: &mut Server, client: &mut Client, count: u64, token: u64) -> Result<()> {
    let mut last_error = String::new();
    for token in token..token + 50 {
        let reply = client.call(job(server, order(server, count), token))?;
        if reply.is_ok() {
            return Ok(());
        }
        last_error = reply.message().to_owned();
        std::thread::sleep(std::time::Duration::from_millis(200));
    }
    bail!("やり直しても進まない: {last_error}")
}

/// どのリクエストで `trap` を起こしても、B が先へ進め、
/// やり直したあとの在庫が、100 個から A の 3 個と B の 5 個を引いた 92 個になることを確かめる。
///
/// トークンは、あとの取得ほど大きくする。
/// [`until_done`] が 50 個まで使うので、それより広く間を空ける。
pub fn sweep(server: &mut Server, a: &mut Client, b: &mut Client, trap: Trap) -> Result<()> {
    // 故障のあとで A がエラーを受け取った場合の、A の注文の記録の数。
    let mut recorded = Vec::new();
    for nth in 1.. {
        // プールに接続がある状態から始めると、リクエストの番号がずれない。
        server.begin()?;
        until_done(server, a, 3, 1)?;
        server.begin()?;
        a.arm(DATABASE, nth, trap);
        let first = a.send(job(server, order(server, 3), 1))?;
        // `nth` 番目のリクエストがなければ、すべて試し終えている。
        if !a.is_trapped_before(first)? {
            a.proxy.heal();
            a.reply(first)?.ok()?;
            break;
        }
        // A を止めている間に、B が追い越す。
        if trap == Trap::Hold {
            until_done(server, b, 5, 100)?;
            a.proxy.heal();
        }

        if !a.reply(first)?.is_ok() {
            recorded.push(server.number("SELECT count(*) FROM inbox WHERE id = '{name}-3'")?);
        }

        // 両方の注文をやり直す。処理済みの注文が、もう一度引かれてはならない。
        a.proxy.heal();
        until_done(server, b, 5, 200)?;
        until_done(server, a, 3, 300)?;
        let stock = server.stock()?;
        ensure!(stock == 92, "{nth} 番目の {:?} の {trap:?} で、在庫が {stock}", a.trapped());
    }
    // 応答を失えば、エラーなのに記録は残る。止められて拒否されれば、記録は残らない。
    let wanted = if trap == Trap::LoseReply { 1 } else { 0 };
    ensure!(recorded.contains(&wanted), "COMMIT の応答を失う場合か、拒否される場合に届いていない");
    Ok(())
}
