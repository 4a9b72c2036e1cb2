-- batch.py のテーブルと、試すための行。leases と job_runs は、lease-postgres.sql で作る。

CREATE TABLE items (
  sku         TEXT PRIMARY KEY,
  stock       BIGINT NOT NULL,
  fence_token BIGINT NOT NULL DEFAULT 0,
  version     BIGINT NOT NULL DEFAULT 0
);
CREATE TABLE orders (
  id       BIGINT PRIMARY KEY,
  sku      TEXT NOT NULL,
  quantity BIGINT NOT NULL
);
-- 処理した注文の記録。主キーが、同じ注文の 2 回目のコミットを拒否する。
CREATE TABLE allocations (
  order_id BIGINT PRIMARY KEY,
  quantity BIGINT NOT NULL
);

INSERT INTO items (sku, stock) VALUES ('X', 100);
-- 注文 3 には、在庫が足りない。
INSERT INTO orders VALUES (1, 'X', 3), (2, 'X', 5), (3, 'X', 200);
