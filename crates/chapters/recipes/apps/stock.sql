-- book/recipes_everyday.md のレシピ 1。テストは、アンカーの名前で取り出して実行する。

-- ANCHOR: take
UPDATE items SET stock = stock - 3
WHERE id = 42 AND stock >= 3; -- 0 行なら、売り切れ
-- ANCHOR_END: take

-- ANCHOR: postgres
BEGIN ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '2s';
SET LOCAL idle_in_transaction_session_timeout = '15s';
SELECT id FROM customers WHERE id = 7 FOR UPDATE;
INSERT INTO reservations (customer_id) -- 0 行なら、もう上限
SELECT 7 WHERE (
  SELECT count(*) FROM reservations WHERE customer_id = 7) < 3;
COMMIT;
-- ANCHOR_END: postgres

-- ANCHOR: mysql
SET innodb_lock_wait_timeout = 2;
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
BEGIN;
SELECT id FROM customers WHERE id = 7 FOR UPDATE;
INSERT INTO reservations (customer_id) -- 0 行なら、もう上限
SELECT 7 WHERE (
  SELECT count(*) FROM reservations WHERE customer_id = 7) < 3;
COMMIT;
-- ANCHOR_END: mysql
