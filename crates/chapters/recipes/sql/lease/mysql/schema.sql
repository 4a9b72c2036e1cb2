-- キーが VARCHAR だと、既定の照合順序では ab-1 と AB-1 が同じ行になる。
CREATE TABLE IF NOT EXISTS leases (
  name       VARBINARY(200) PRIMARY KEY,
  holder     VARCHAR(64),
  token      BIGINT NOT NULL DEFAULT 0,
  expires_at DATETIME(6) NOT NULL DEFAULT '1970-01-01'  -- UTC
);
CREATE TABLE IF NOT EXISTS items (
  sku     VARBINARY(200) PRIMARY KEY,
  stock   BIGINT NOT NULL,
  token   BIGINT NOT NULL DEFAULT 0,
  version BIGINT NOT NULL DEFAULT 0
);
INSERT IGNORE INTO leases (name) VALUES ('demo');
INSERT IGNORE INTO items (sku, stock) VALUES ('demo', 0);
