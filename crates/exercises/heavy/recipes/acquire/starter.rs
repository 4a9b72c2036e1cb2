//! 演習: 行がまだないリースを、1 つの文で取得する
//!
//! `ACQUIRE` は、本物の PostgreSQL で、既定の READ COMMITTED のまま実行される。テーブルは次のとおりである。
//!
//! ```sql
//! CREATE TABLE leases (
//!   name TEXT PRIMARY KEY, holder TEXT NOT NULL,
//!   token BIGINT NOT NULL, expires_at TIMESTAMPTZ NOT NULL
//! );
//! ```
//!
//! - `$1` はリースの名前、`$2` は持ち主の名前、`$3` は TTL(`BIGINT` のミリ秒で、1 以上)である。
//! - 行がないか失効していれば取得し、1 以上で前の持ち主より大きいトークンを、1 行で返す。
//! - 持ち主がいれば、行を変えず、エラーにもせずに、0 行を返す。

use exercises_heavy::Verdict;
use exercises_heavy::checks::recipes_acquire::check;

const ACQUIRE: &str = "
    INSERT INTO leases (name, holder, token, expires_at)
    SELECT $1, $2, 1, clock_timestamp() + $3 * INTERVAL '1 ms'
    WHERE NOT EXISTS (
        SELECT FROM leases WHERE name = $1 AND expires_at > clock_timestamp()
    )
    ON CONFLICT (name) DO UPDATE
    SET holder = $2, token = leases.token + 1, expires_at = EXCLUDED.expires_at
    RETURNING token";

pub fn main() -> Verdict {
    check(ACQUIRE).into()
}
