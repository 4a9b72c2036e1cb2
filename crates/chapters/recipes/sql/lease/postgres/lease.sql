-- name: acquire (holder, ttl_ms, name)
UPDATE leases
SET holder = $1, token = token + 1,
    expires_at = clock_timestamp() + $2::bigint * INTERVAL '1 ms'
WHERE name = $3 AND expires_at <= clock_timestamp();

-- name: token (name, holder)
SELECT token FROM leases WHERE name = $1 AND holder = $2;

-- name: renew (ttl_ms, name, holder)
UPDATE leases
SET expires_at = clock_timestamp() + $1::bigint * INTERVAL '1 ms'
WHERE name = $2 AND holder = $3 AND expires_at > clock_timestamp();

-- name: release (name, holder)
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = $1 AND holder = $2;

-- name: register (token, sku)
UPDATE items SET token = GREATEST(token, $1) WHERE sku = $2;

-- name: read (sku, token)
SELECT stock FROM items WHERE sku = $1 AND token = $2;

-- name: write (stock, sku, token)
UPDATE items SET stock = $1, version = version + 1
WHERE sku = $2 AND token = $3;
