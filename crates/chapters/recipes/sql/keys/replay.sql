SELECT request, response FROM idempotency_keys
WHERE user_id = :user AND id = :key;
