BEGIN;
SET LOCAL lock_timeout = '2s';
SET LOCAL idle_in_transaction_session_timeout = '5s';
-- ここでレシピの文を実行する
COMMIT;
