INSERT INTO inbox (id) VALUES (:order);
SELECT stock, version FROM items WHERE id = :item;
-- 読んだ在庫から :stock を計算する。:version は読んだ値
UPDATE items SET stock = :stock, version = version + 1
WHERE id = :item AND version = :version;
-- 更新が 0 行なら、ROLLBACK して BEGIN からやり直す
