-- レシピ 6 と、レシピ 1 のインボックスの SQL。tests/sql/statements.rs が、載せたとおりに実行する。

-- ANCHOR: tables
CREATE TABLE lease_tokens (id INT PRIMARY KEY, token BIGINT NOT NULL);
INSERT INTO lease_tokens VALUES (1, 0); -- 保存済みのトークン以上にする
CREATE TABLE leases (
  name       VARBINARY(200) PRIMARY KEY,
  holder     VARCHAR(300),
  token      BIGINT NOT NULL DEFAULT 0,
  expires_at DATETIME(6) NOT NULL DEFAULT '2000-01-01'
);
-- ANCHOR_END: tables

-- ANCHOR: lease
-- 準備。同じ接続で送り、返った値を :token にする
INSERT IGNORE INTO leases (name) VALUES (:name);
UPDATE lease_tokens SET token = LAST_INSERT_ID(token + 1);
SELECT LAST_INSERT_ID();

-- 取得。0 行なら使用中で、試し直すときは準備から送る
UPDATE leases SET holder = :holder, token = :token,
  expires_at = UTC_TIMESTAMP(6) + INTERVAL :ttl SECOND
WHERE name = :name AND token < :token
  AND expires_at <= UTC_TIMESTAMP(6);

-- 延長。0 行なら、失っている
UPDATE leases
SET expires_at = UTC_TIMESTAMP(6) + INTERVAL :ttl SECOND
WHERE name = :name AND token = :token
  AND expires_at > UTC_TIMESTAMP(6);

-- 解放。0 行なら、失っていた
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = :name AND token = :token
  AND expires_at > UTC_TIMESTAMP(6);
-- ANCHOR_END: lease

-- ANCHOR: inbox
CREATE TABLE inbox (
  id VARBINARY(255) PRIMARY KEY, -- 大文字と小文字を区別する
  request LONGTEXT NOT NULL, response LONGTEXT
);

-- 処理と同じトランザクションで、最初に送る。
-- 長すぎるキーは黙って切り詰められるので、先に拒否しておく
INSERT IGNORE INTO inbox (id, request) VALUES (:id, :request);

-- 1 行なら、処理をして応答を保存する
UPDATE inbox SET response = :response WHERE id = :id;

-- 0 行なら、処理をせずに前の応答を返す。FOR SHARE で最新の行を読む
SELECT request, response FROM inbox WHERE id = :id FOR SHARE;
-- ANCHOR_END: inbox
