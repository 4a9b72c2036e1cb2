-- 「よくある用途のレシピ」のテーブルと、試すための行。空のデータベースで実行する。

CREATE TABLE items (
  id    BIGINT PRIMARY KEY,
  stock BIGINT NOT NULL CHECK (stock >= 0)
);
CREATE TABLE customers (id BIGINT PRIMARY KEY);
CREATE TABLE reservations (
  customer_id BIGINT NOT NULL,
  FOREIGN KEY (customer_id) REFERENCES customers (id)
);
CREATE TABLE shipments (
  shipped_on DATE NOT NULL,
  item_id    BIGINT NOT NULL,
  quantity   BIGINT NOT NULL,
  FOREIGN KEY (item_id) REFERENCES items (id)
);

-- ANCHOR: nightly
CREATE TABLE scheduled_runs (
  job          VARCHAR(100),
  scheduled_at DATETIME, -- 日本時間
  PRIMARY KEY (job, scheduled_at)
);
-- 起点。本番では、もう済んでいる最後の回の時刻に書き換える
INSERT INTO scheduled_runs
VALUES ('shipping', timestamp(current_date - INTERVAL 2 DAY, '02:00'));
-- ANCHOR_END: nightly

-- ANCHOR: orders
CREATE TABLE orders (
  id       BIGINT PRIMARY KEY CHECK (id > 0),
  item_id  BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  done     BOOLEAN NOT NULL DEFAULT false,
  FOREIGN KEY (item_id) REFERENCES items (id),
  INDEX (done, id)
);
-- ANCHOR_END: orders

-- ANCHOR: payments
CREATE TABLE outbox (
  -- べき等キー。既定の照合順序は、大文字と小文字を区別しない
  id         VARCHAR(200) COLLATE utf8mb4_0900_bin PRIMARY KEY,
  payload    TEXT NOT NULL,
  created_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  status     INT, -- API の応答。NULL なら未送信
  INDEX (status, id)
);
-- 請求を決めたトランザクションの中で書く
INSERT INTO outbox (id, payload)
VALUES ('charge-order-41', '{"amount": 3000}')
ON DUPLICATE KEY UPDATE id = id;
-- ANCHOR_END: payments

INSERT INTO items VALUES (42, 100);
INSERT INTO customers VALUES (7);
INSERT INTO shipments
VALUES (current_date - INTERVAL 2 DAY, 42, 3), (current_date - INTERVAL 2 DAY, 42, 5);
-- 注文 2 には、在庫が足りない。
INSERT INTO orders VALUES (1, 42, 3, false), (2, 42, 200, false), (3, 42, 5, false);
