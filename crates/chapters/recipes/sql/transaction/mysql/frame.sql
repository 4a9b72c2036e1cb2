SET SESSION innodb_lock_wait_timeout = 2, wait_timeout = 5;
BEGIN;
-- ここでレシピの文を実行する
COMMIT;
-- 設定は接続に残るので、ROLLBACK のあとでも元に戻す
SET SESSION innodb_lock_wait_timeout = DEFAULT, wait_timeout = DEFAULT;
