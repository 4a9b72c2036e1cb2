BEGIN;
SET LOCAL idle_in_transaction_session_timeout = '2s';
-- ここで文を実行する。
COMMIT;
