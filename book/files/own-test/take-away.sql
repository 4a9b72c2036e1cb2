-- 止めてある A から、ロックを取り上げる文。recipe-tests が、載せたとおりに実行する。

-- ANCHOR: advisory
-- 勧告的ロック。:key は、pg_advisory_lock に渡した番号である
SELECT pg_terminate_backend(pid, 5000) FROM pg_locks
WHERE locktype = 'advisory' AND granted
  AND (classid::bigint << 32 | objid::bigint) = :key
  AND database = (SELECT oid FROM pg_database WHERE datname = current_database());
-- ANCHOR_END: advisory

-- ANCHOR: lease
-- リースの行。消すとトークンも消えるので、期限だけを過去にする
UPDATE leases SET expires_at = '2000-01-01'
WHERE name = :name AND expires_at > now();
-- ANCHOR_END: lease
