INSERT INTO inbox (id) VALUES (:order);
UPDATE items SET stock = stock - :count
WHERE id = :item AND stock >= :count;
-- :payload は、更新が 1 行なら出荷の依頼、0 行なら欠品の通知
INSERT INTO outbox (id, payload) VALUES (:key, :payload);
