//! よくある誤答。

use exercises_heavy::checks::recipes_acquire::check;

use crate::Mistake;

const RIGHT: &str = "
    INSERT INTO leases VALUES ($1, $2, 1, now() + $3 * INTERVAL '1 ms')
    ON CONFLICT (name) DO UPDATE
    SET holder = $2, token = leases.token + 1, expires_at = EXCLUDED.expires_at
    WHERE leases.expires_at <= now() RETURNING token";

const DOUBLE: &str =
    "持ち主がいるのに、取得が成功している。2 つのワーカーが、同じ注文を同時に処理する。";
const SHUT_OUT: &str = "空いているリースを取得できない。その注文は、いつまでも処理されない。";
const STALE: &str =
    "トークンが、前の持ち主より大きくない。止まっていた持ち主の書き込みを、拒否できなくなる。";
const UNTRUE: &str =
    "行の持ち主かトークンが、取得の結果と合わない。持ち主が、延長も解放もできなくなる。";
const EXPIRY: &str = "期限が、取得の時刻に TTL を足した時刻になっていない。持ち主の見込みとは違う時刻に、リースが失効する。";
const ERROR: &str =
    "文がエラーになる。呼び出し側は、ほかに持ち主がいるのか、故障なのかを区別できない。";

pub fn mistakes() -> Vec<Mistake> {
    let one = |about, old, new, told| Mistake {
        about,
        checked: check(&RIGHT.replace(old, new)),
        told,
        timelines: 1,
    };
    let (condition, is_free) = (
        "leases.expires_at <= now()",
        "NOT EXISTS (SELECT FROM leases WHERE name = $1 AND expires_at > now())",
    );
    vec![
        one("サブクエリのまま、更新の条件に移す。", condition, is_free, DOUBLE),
        one("挿入しようとした行の期限を比べる。", "WHERE leases.", "WHERE EXCLUDED.", SHUT_OUT),
        one("挿入しようとした行のトークンに足す。", "leases.token", "EXCLUDED.token", STALE),
        one("持ち主を書き換えない。", "holder = $2, ", "", UNTRUE),
        one(
            "TTL を整数の秒に切り捨てる。",
            "$3 * INTERVAL '1 ms'",
            "$3 / 1000 * INTERVAL '1 s'",
            EXPIRY,
        ),
        one("どちらの行のカラムかを書かない。", "WHERE leases.", "WHERE ", ERROR),
    ]
}
