//! 別の書き方の正解。

use exercises_heavy::checks::recipes_acquire::check;

use crate::Right;

const BOTH_CONDITIONS: &str = "
    INSERT INTO leases SELECT $1, $2, 1, now() + $3 * INTERVAL '1 ms'
    WHERE NOT EXISTS (SELECT FROM leases WHERE name = $1 AND expires_at > now())
    ON CONFLICT (name) DO UPDATE
    SET holder = $2, token = leases.token + 1, expires_at = EXCLUDED.expires_at
    WHERE leases.expires_at <= now() RETURNING token";

const UPDATE_OR_INSERT: &str = "
    WITH updated AS (
        UPDATE leases SET holder = $2, token = token + 1, expires_at = now() + $3 * INTERVAL '1 ms'
        WHERE name = $1 AND expires_at <= now() RETURNING token
    ), inserted AS (
        INSERT INTO leases SELECT $1, $2, 1, now() + $3 * INTERVAL '1 ms'
        WHERE NOT EXISTS (SELECT FROM updated) ON CONFLICT DO NOTHING RETURNING token
    )
    SELECT token FROM updated UNION ALL SELECT token FROM inserted";

const IN_SECONDS: &str = "
    INSERT INTO leases AS old
    VALUES ($1, $2, 100, statement_timestamp() + make_interval(secs => $3 / 1000.0))
    ON CONFLICT (name) DO UPDATE
    SET (holder, token, expires_at) = ($2, old.token + 100, EXCLUDED.expires_at)
    WHERE old.expires_at < statement_timestamp() RETURNING token";

pub fn answers() -> Vec<Right> {
    vec![
        Right {
            about: "サブクエリを残し、更新にも条件をつける。",
            checked: check(BOTH_CONDITIONS),
        },
        Right {
            about: "更新と挿入を、WITH 句に並べる。", checked: check(UPDATE_OR_INSERT)
        },
        Right {
            about: "TTL を小数の秒に直し、トークンを 100 ずつ増やす。",
            checked: check(IN_SECONDS),
        },
    ]
}
