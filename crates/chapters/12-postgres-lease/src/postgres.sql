-- リースと在庫。「-- ACQUIRE」のような見出しの下の文を順に実行し、応答の形をした行が返ったら、そこで終える。

CREATE TABLE leases (
  name       TEXT PRIMARY KEY,
  holder     TEXT,
  token      BIGINT NOT NULL DEFAULT 0,
  expires_at TIMESTAMPTZ NOT NULL DEFAULT '-infinity'
);
CREATE TABLE items (
  sku         TEXT PRIMARY KEY,
  stock       BIGINT NOT NULL,
  fence_token BIGINT NOT NULL DEFAULT 0
);
CREATE TABLE orders (id BIGINT PRIMARY KEY);
INSERT INTO leases (name) VALUES ('stock');
INSERT INTO items (sku, stock) VALUES ('X', 100);

-- ANCHOR: acquire
-- ACQUIRE
UPDATE leases SET holder = :holder, token = token + 1,
  expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
WHERE name = :name AND expires_at <= clock_timestamp()
RETURNING 'GRANTED', token, :ms;
SELECT 'BUSY', holder, token,
  ceil(1000 * extract(epoch FROM expires_at - clock_timestamp()))
FROM leases WHERE name = :name AND expires_at > clock_timestamp();
SELECT 'REFUSED'; -- 上の 2 つの文の間に、空いた
-- ANCHOR_END: acquire

-- ANCHOR: lease
-- RENEW
UPDATE leases
SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
WHERE name = :name AND holder = :holder
  AND expires_at > clock_timestamp() AND token = :token
RETURNING 'GRANTED', token, :ms;
SELECT 'REFUSED';

-- RELEASE
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = :name AND holder = :holder
  AND expires_at > clock_timestamp() AND token = :token
RETURNING 'OK';
SELECT 'REFUSED';
-- ANCHOR_END: lease

-- READ
SELECT 'VALUE', stock FROM items WHERE sku = :sku;

-- ANCHOR: store
-- REGISTER
UPDATE items SET fence_token = :token
WHERE sku = :sku AND fence_token < :token;
SELECT 'VALUE', stock FROM items
WHERE sku = :sku AND fence_token = :token;
SELECT 'STALE', fence_token FROM items WHERE sku = :sku;

-- APPLY
SELECT 'OK' FROM orders WHERE id = :order;
BEGIN;
UPDATE items SET stock = :value, fence_token = :token
WHERE sku = :sku AND fence_token <= :token;
SELECT 'STALE', fence_token FROM items
WHERE sku = :sku AND fence_token > :token;
INSERT INTO orders (id) VALUES (:order); -- 重なれば、在庫も戻る
SELECT 'OK';
COMMIT;
-- ANCHOR_END: store
