-- book/recipes_everyday.md と book/comparison.md に載せる、PostgreSQL の短い SQL。
-- tests/sql/shapes.rs が、載せたとおりに実行する。

-- ANCHOR: once
UPDATE coupons SET used_by = 7
WHERE id = 1 AND used_by IS NULL; -- 0 行なら、使用済み
-- ANCHOR_END: once

-- ANCHOR: unique
CREATE UNIQUE INDEX ON exports (tenant_id) WHERE NOT done;

INSERT INTO exports (tenant_id) VALUES (7)
ON CONFLICT DO NOTHING; -- 0 行なら、もうある
-- ANCHOR_END: unique

-- ANCHOR: slot
CREATE EXTENSION IF NOT EXISTS btree_gist;
ALTER TABLE bookings ADD EXCLUDE USING gist (room WITH =, during WITH &&);

INSERT INTO bookings (room, during)
VALUES (1, tstzrange('2030-04-01 10:00+09', '2030-04-01 11:00+09'))
ON CONFLICT DO NOTHING; -- 0 行なら、先約がある
-- ANCHOR_END: slot

-- ANCHOR: transfer
BEGIN;
SELECT * FROM accounts WHERE id IN (1, 2) ORDER BY id FOR UPDATE;
UPDATE accounts SET balance = balance - 30 WHERE id = 2;
UPDATE accounts SET balance = balance + 30 WHERE id = 1;
COMMIT;
-- ANCHOR_END: transfer

-- ANCHOR: number
WITH issued AS (
  UPDATE counters SET n = n + 1 WHERE id = 'invoice' RETURNING n)
INSERT INTO invoices (number) SELECT n FROM issued RETURNING number;
-- ANCHOR_END: number

-- ANCHOR: latest
INSERT INTO parcels AS p (id, status, seq) VALUES (41, 'delivered', 3)
ON CONFLICT (id) DO UPDATE
SET status = excluded.status, seq = excluded.seq
WHERE p.seq < excluded.seq; -- 0 行なら、古い通知
-- ANCHOR_END: latest

-- ANCHOR: migrate
DO $$ BEGIN
  PERFORM pg_advisory_xact_lock(1002);
  CREATE TABLE IF NOT EXISTS migrations (id INT PRIMARY KEY);
  INSERT INTO migrations VALUES (1) ON CONFLICT DO NOTHING;
  IF FOUND THEN
    SET LOCAL lock_timeout = '2s';
    ALTER TABLE orders ADD note TEXT;
  END IF;
END $$;
-- ANCHOR_END: migrate

-- ANCHOR: ordered
AND NOT EXISTS (SELECT 1 FROM orders AS o
  WHERE o.item_id = orders.item_id AND o.id < orders.id AND NOT o.done)
-- ANCHOR_END: ordered

-- ANCHOR: send
CREATE TABLE sends (id TEXT PRIMARY KEY, sent_at TIMESTAMPTZ);

-- 先にコミットし、挿入した行数が 1 だった側だけが送る
INSERT INTO sends (id) VALUES ('pay-41') ON CONFLICT DO NOTHING;
-- 送れたら記録する
UPDATE sends SET sent_at = now() WHERE id = 'pay-41';
-- ANCHOR_END: send
