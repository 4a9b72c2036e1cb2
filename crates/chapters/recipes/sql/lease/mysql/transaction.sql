SET SESSION wait_timeout = 2;
BEGIN;
-- ここで文を実行する。
COMMIT;
SET SESSION wait_timeout = DEFAULT;
