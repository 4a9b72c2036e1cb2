INSERT INTO inbox (id) VALUES (:order);
SELECT stock FROM items WHERE id = :item FOR UPDATE;
-- 読んだ在庫から :stock を計算する
UPDATE items SET stock = :stock WHERE id = :item;
