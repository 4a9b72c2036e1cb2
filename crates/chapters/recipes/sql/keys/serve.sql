INSERT INTO idempotency_keys (user_id, id, request)
VALUES (:user, :key, :request);
-- API の本来の処理をして、:response を作る
UPDATE items SET stock = stock - :count
WHERE id = :item AND stock >= :count;

UPDATE idempotency_keys SET response = :response
WHERE user_id = :user AND id = :key;
