-- レシピ 6 と、レシピ 1 のインボックスの SQL。tests/sql/statements.rs が、載せたとおりに実行する。

-- ANCHOR: lease
-- 取得。返った値が :token で、0 行なら使用中
INSERT INTO leases (name, holder, token, expires_at)
VALUES (:name, :holder, nextval('lease_tokens'),
  clock_timestamp() + :ttl * INTERVAL '1 second')
ON CONFLICT (name) DO UPDATE
SET holder = :holder, token = nextval('lease_tokens'),
  expires_at = clock_timestamp() + :ttl * INTERVAL '1 second'
WHERE leases.expires_at <= clock_timestamp()
RETURNING token;

-- 延長。0 行なら、失っている
UPDATE leases
SET expires_at = clock_timestamp() + :ttl * INTERVAL '1 second'
WHERE name = :name AND token = :token
  AND expires_at > clock_timestamp();

-- 解放。0 行なら、失っていた
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = :name AND token = :token
  AND expires_at > clock_timestamp();
-- ANCHOR_END: lease

-- ANCHOR: start
SELECT setval('lease_tokens',
  greatest(nextval('lease_tokens'), max(fence_token))) FROM prices;
-- ANCHOR_END: start

-- 次の 3 つの文は、MySQL でも同じである。
-- ANCHOR: shared
-- 登録して読む。SELECT が 0 行なら、トークンが古い
UPDATE items SET fence_token = :token, version = version + 1
WHERE sku = :sku AND fence_token < :token;
SELECT stock, version FROM items
WHERE sku = :sku AND fence_token = :token;

-- 計算のあとで書く。0 行なら、登録からやり直す
UPDATE items SET stock = :stock, version = version + 1
WHERE sku = :sku AND version = :version;
-- ANCHOR_END: shared

-- ANCHOR: inbox
CREATE TABLE inbox (
  id TEXT PRIMARY KEY, request TEXT NOT NULL, response TEXT
);

-- 処理と同じトランザクションで、最初に送る
INSERT INTO inbox (id, request) VALUES (:id, :request)
ON CONFLICT DO NOTHING;

-- 1 行なら、処理をして応答を保存する
UPDATE inbox SET response = :response WHERE id = :id;

-- 0 行なら、処理をせずに前の応答を返す
SELECT request, response FROM inbox WHERE id = :id;
-- ANCHOR_END: inbox
