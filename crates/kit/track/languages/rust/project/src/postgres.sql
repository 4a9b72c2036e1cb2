-- ステップ 11 で直す。それまでは使わない。ロックサーバーとストアの処理を、そのまま SQL にしてある。
-- 「-- ACQUIRE」のような見出しの下の文を順に実行し、応答の形をした行が返ったら、そこまでをコミットして終える。
-- 使える値は、:name('stock')、:sku('X')、:ms(リース期間)と、リクエストの :holder、:token、:value、:order である。

-- ANCHOR: schema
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
-- ANCHOR_END: schema

-- ACQUIRE
SELECT 'BUSY', holder, token,
  ceil(1000 * extract(epoch FROM expires_at - now()))
FROM leases WHERE name = :name AND expires_at > now();
UPDATE leases SET holder = :holder, token = token + 1,
  expires_at = now() + :ms * INTERVAL '1 ms'
WHERE name = :name
RETURNING 'GRANTED', token, :ms;

-- RENEW
SELECT 'REFUSED' FROM leases WHERE name = :name
  AND (holder <> :holder OR token <> :token OR expires_at <= now());
UPDATE leases SET expires_at = now() + :ms * INTERVAL '1 ms'
WHERE name = :name
RETURNING 'GRANTED', token, :ms;

-- RELEASE
SELECT 'REFUSED' FROM leases WHERE name = :name
  AND (holder <> :holder OR token <> :token OR expires_at <= now());
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = :name
RETURNING 'OK';

-- READ
SELECT 'VALUE', stock FROM items WHERE sku = :sku;

-- REGISTER
SELECT 'STALE', fence_token FROM items
WHERE sku = :sku AND fence_token > :token;
UPDATE items SET fence_token = :token WHERE sku = :sku;
SELECT 'VALUE', stock FROM items WHERE sku = :sku;

-- ANCHOR: apply
-- APPLY
SELECT 'OK' FROM orders WHERE id = :order;
SELECT 'STALE', fence_token FROM items
WHERE sku = :sku AND fence_token > :token;
UPDATE items SET stock = :value, fence_token = :token
WHERE sku = :sku;
INSERT INTO orders (id) VALUES (:order);
SELECT 'OK';
-- ANCHOR_END: apply
