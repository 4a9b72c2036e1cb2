-- name: acquire (holder, ttl_ms, name)
UPDATE leases
SET holder = ?, token = token + 1,
    expires_at = UTC_TIMESTAMP(6) + INTERVAL ? * 1000 MICROSECOND
WHERE name = ? AND expires_at <= UTC_TIMESTAMP(6);

-- name: token (name, holder)
SELECT token FROM leases WHERE name = ? AND holder = ?;

-- name: renew (ttl_ms, name, holder)
UPDATE leases
SET expires_at = UTC_TIMESTAMP(6) + INTERVAL ? * 1000 MICROSECOND
WHERE name = ? AND holder = ? AND expires_at > UTC_TIMESTAMP(6);

-- name: release (name, holder)
UPDATE leases SET holder = NULL, expires_at = DEFAULT
WHERE name = ? AND holder = ?;

-- name: register (token, sku)
UPDATE items SET token = GREATEST(token, ?) WHERE sku = ?;

-- name: read (sku, token)
SELECT stock FROM items WHERE sku = ? AND token = ?;

-- name: write (stock, sku, token)
UPDATE items SET stock = ?, version = version + 1
WHERE sku = ? AND token = ?;
