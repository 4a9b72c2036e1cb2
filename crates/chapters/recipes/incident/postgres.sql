-- レシピのテーブル leases に残ったリースを、調べて外す。tests/sql/lease/ が、載せたとおりに実行する。

-- ANCHOR: inspect
SELECT name, holder, token,
  ceil(extract(epoch FROM expires_at - now())) AS seconds_left
FROM leases WHERE expires_at > now();
-- ANCHOR_END: inspect

-- ANCHOR: release
-- :name と :token には、調べたときの値を入れる
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = :name AND token = :token;
-- ANCHOR_END: release
