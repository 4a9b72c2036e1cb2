//! 取得と延長の途中で本当に時間を過ぎさせ、リースが答えた残りより早く切れないかを確かめる。
//!
//! 見るのは書かれた期限だけで、どの関数で時刻を求めたかは問わない。
//! 比べる時刻は続きを動かす前に読むので、マシンが混んでいても、正しい SQL は落ちない。

use std::thread;
use std::time::Duration;

use super::driver::{Driver, Result};
use super::{Start, acquire, at_every_gap, probe, renew};
use crate::api::protocol::{Ms, Reply, Request, Role};

/// 時刻の丸めに見込む誤差。
const MARGIN: Ms = 10;
/// 本当に止める時間。
const PAUSE: Ms = 3 * MARGIN;

/// 期限を書いた時刻を控える。
/// 止めたセッションに尋ねると、スナップショットを取らせて動きを変えてしまうので、トリガーを使う。
const LOG_WRITES: &str = "
CREATE TABLE judge_writes AS SELECT expires_at, now() AS judge_time FROM leases;
CREATE FUNCTION judge_log() RETURNS trigger LANGUAGE plpgsql AS
  'BEGIN INSERT INTO judge_writes VALUES (NEW.expires_at, clock_timestamp()); RETURN NULL; END';
CREATE TRIGGER judge_log AFTER INSERT OR UPDATE ON leases
  FOR EACH ROW EXECUTE FUNCTION judge_log()";

/// 文の切れ目で止まる場合と、行ロックを待たされる場合を試す。
pub(super) fn check(driver: &mut Driver) -> Result {
    let renewal = renew("A", Start::Held.reach(driver)?);
    at_every_gap(driver, Start::Held, renewal, |driver| resend(driver, renewal))?;
    for (start, request) in [(Start::Expired, acquire("B")), (Start::Held, renewal)] {
        stall(driver, start, request)?;
        keep_waiting(driver, start, request)?;
    }
    // 初めての取得では、別の文で行を作る SQL もある。
    stall(driver, Start::Unused, acquire("A"))?;
    expire_while_waiting(driver, renewal)
}

/// 止めてある延長が、再送した延長の期限を縮めないかを確かめる。
fn resend(driver: &mut Driver, renewal: Request) -> Result {
    let resent = pause(driver)?;
    driver.interleave(renewal, &[renewal])?;
    let reply = driver.history.entries.last().and_then(|entry| entry.reply);
    let Some(Reply::Granted { left, .. }) = reply else { return Ok(()) };
    expect_lease(driver, &resent, left, "2 に")
}

/// `request` を文の切れ目で止め、そのあとで書く期限から、止まった時間が欠けないかを確かめる。
fn stall(driver: &mut Driver, start: Start, request: Request) -> Result {
    for count in 1.. {
        start.reach(driver)?;
        driver.admin.run(LOG_WRITES)?;
        if !driver.stall_after(request, count)? {
            break;
        }
        let resumed = pause(driver)?;
        let Some(left) = driver.resume(request)? else { continue };
        let was_written = format!(
            "SELECT min(judge_time) < '{resumed}' FROM judge_writes \
             WHERE expires_at = (SELECT max(expires_at) FROM leases)"
        );
        // 書いたあとで止まるのは、応答が遅れて届くのと同じで、どの SQL にも防げない。
        if driver.admin.run(&was_written)? == "t" {
            break;
        }
        expect_lease(driver, &resumed, left, "")?;
    }
    Ok(())
}

/// 行ロックを待った時間が、`request` の書く期限から欠けないかを確かめる。
fn keep_waiting(driver: &mut Driver, start: Start, request: Request) -> Result {
    block(driver, start, request)?;
    let resumed = pause(driver)?;
    // 貸さなかったのなら、古い時刻を使っていても害はない。
    if let Some(left) = unblock(driver, request)? {
        expect_lease(driver, &resumed, left, "")?;
    }
    probe(driver, Role::Lock)
}

/// 行ロックを待つ間に失効したリースを、延長しないかを確かめる。
fn expire_while_waiting(driver: &mut Driver, renewal: Request) -> Result {
    block(driver, Start::Held, renewal)?;
    pause(driver)?;
    let expire =
        format!("UPDATE leases SET expires_at = clock_timestamp() - INTERVAL '{MARGIN} ms'");
    driver.admin.run(&expire)?;
    driver.note("   (A のリースが切れる)".to_owned());
    if unblock(driver, renewal)?.is_some() {
        let mut sentence = format!("失効したリースを延長した。{}", stale_time(driver));
        if driver.history.executed.contains("ADVISORY") {
            sentence +=
                "\n     2 は勧告的ロックを取らずに更新するので、1 のロックでは止められない。";
        }
        return Err(driver.blame(&sentence));
    }
    Ok(())
}

/// 値を変えない `UPDATE` で行ロックを取り、`request` を、待たされる文まで進める。
fn block(driver: &mut Driver, start: Start, request: Request) -> Result {
    start.reach(driver)?;
    driver.admin.run("BEGIN; UPDATE leases SET expires_at = expires_at")?;
    driver.note("2  (leases の行を更新し、まだコミットしない)".to_owned());
    driver.stall_after(request, usize::MAX)?;
    Ok(())
}

/// 行ロックを外して `request` を終えさせ、貸したなら、答えた残りを返す。
fn unblock(driver: &mut Driver, request: Request) -> Result<Option<Ms>> {
    driver.admin.run("COMMIT")?;
    driver.note("2  (コミットする)".to_owned());
    driver.resume(request)
}

/// 本当に時間を過ぎさせ、そのあとのサーバーの時刻を返す。
fn pause(driver: &mut Driver) -> Result<String> {
    thread::sleep(Duration::from_millis(PAUSE));
    driver.note(format!("   (1 が止まったまま、{PAUSE} ミリ秒あまりたつ)"));
    driver.admin.run("SELECT clock_timestamp()")
}

/// リースが、時刻 `since` から `left` の間は続くことを確かめる。`whom` は、そう答えた相手である。
fn expect_lease(driver: &mut Driver, since: &str, left: Ms, whom: &str) -> Result {
    let lasts = format!("extract(epoch FROM greatest(max(expires_at), '{since}') - '{since}')");
    let shortfall =
        driver.admin.run(&format!("SELECT {left} - ceil(1000 * {lasts}) FROM leases"))?;
    // 足りていれば負の数になり、`Ms` としては読めない。
    if shortfall.parse().unwrap_or(0) <= MARGIN {
        return Ok(());
    }
    let cause = stale_time(driver);
    Err(driver.blame(&format!(
        "expires_at までは、{whom}答えた残りより短い。{shortfall} ミリ秒早く失効する。{cause}"
    )))
}

/// 古い時刻を使ってしまうわけ。`now()` を挙げるのは、この実行の文にあるときだけである。
fn stale_time(driver: &Driver) -> &'static str {
    if ["NOW()", "CURRENT_TIMESTAMP"].iter().any(|it| driver.history.executed.contains(it)) {
        return "\n     now() と CURRENT_TIMESTAMP は、トランザクションを始めた時刻のまま進まない。";
    }
    "\n     止まる前に求めた時刻や確かめた期限は、止まっている間に古くなる。"
}
