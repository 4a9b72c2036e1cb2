//! 解答: 失効しているかを、`DO UPDATE` の `WHERE` 句で調べる。この条件は、行をロックしたあとで、最新の行について評価される。

use exercises_heavy::Verdict;
use exercises_heavy::checks::recipes_acquire::check;

const ACQUIRE: &str = "
    INSERT INTO leases (name, holder, token, expires_at)
    VALUES ($1, $2, 1, clock_timestamp() + $3 * INTERVAL '1 ms')
    ON CONFLICT (name) DO UPDATE
    SET holder = $2, token = leases.token + 1,
        expires_at = clock_timestamp() + $3 * INTERVAL '1 ms'
    WHERE leases.expires_at <= clock_timestamp()
    RETURNING token";

pub fn main() -> Verdict {
    check(ACQUIRE).into()
}
