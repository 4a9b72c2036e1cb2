SELECT id, payload, attempts FROM outbox
WHERE due_at <= CURRENT_TIMESTAMP ORDER BY due_at LIMIT 100;

-- 行ごとに、次に送る時刻を先に延ばす。0 行なら、その行は飛ばす
UPDATE outbox
SET attempts = attempts + 1,
    due_at = CURRENT_TIMESTAMP + INTERVAL '1' MINUTE
WHERE id = :key AND attempts = :attempts;

-- :key をべき等キーにして送り、成功の応答が届いたら削除する
DELETE FROM outbox WHERE id = :key;
