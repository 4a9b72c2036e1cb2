-- レシピのテーブルと、試すための行。空のデータベースで実行する。DATETIME は、どれも UTC である。

CREATE TABLE items (
  id    BIGINT PRIMARY KEY,
  stock BIGINT NOT NULL CHECK (stock >= 0)
);
CREATE TABLE customers (id BIGINT PRIMARY KEY, reserved INT NOT NULL DEFAULT 0);
CREATE TABLE reservations (
  customer_id BIGINT NOT NULL,
  FOREIGN KEY (customer_id) REFERENCES customers (id)
);
CREATE TABLE shipments (
  shipped_at DATETIME NOT NULL,
  item_id    BIGINT NOT NULL,
  quantity   INT NOT NULL,
  FOREIGN KEY (item_id) REFERENCES items (id)
);
CREATE TABLE coupons (id BIGINT PRIMARY KEY, used_by BIGINT);
CREATE TABLE exports (tenant_id BIGINT NOT NULL, done BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE accounts (
  id      BIGINT PRIMARY KEY,
  balance BIGINT NOT NULL CHECK (balance >= 0)
);
CREATE TABLE transfers (
  payer  BIGINT NOT NULL,
  payee  BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  FOREIGN KEY (payer) REFERENCES accounts (id),
  FOREIGN KEY (payee) REFERENCES accounts (id)
);
CREATE TABLE subscriptions (id BIGINT PRIMARY KEY, status TEXT);

-- ANCHOR: orders
CREATE TABLE orders (
  id      BIGINT PRIMARY KEY,
  done    BOOLEAN NOT NULL DEFAULT false,        -- レシピ 3 の処理が済んだか
  payment VARCHAR(20) NOT NULL DEFAULT 'unpaid', -- レシピ 4 の請求の状態
  attempt INT NOT NULL DEFAULT 0,                -- 何回目の請求か
  INDEX (done)
);
-- ANCHOR_END: orders
CREATE TABLE order_lines (
  order_id BIGINT,
  item_id  BIGINT,
  quantity INT NOT NULL,
  PRIMARY KEY (order_id, item_id),
  FOREIGN KEY (order_id) REFERENCES orders (id),
  FOREIGN KEY (item_id) REFERENCES items (id)
);

-- ANCHOR: scheduled_runs
CREATE TABLE scheduled_runs (
  job VARCHAR(100),
  day DATE, -- 何日の分が済んだか
  PRIMARY KEY (job, day)
);
-- ANCHOR_END: scheduled_runs

-- ANCHOR: outbox
CREATE TABLE outbox (
  -- べき等キー。既定の照合順序は、大文字と小文字を区別しない
  id             VARCHAR(200) COLLATE utf8mb4_0900_bin PRIMARY KEY,
  order_id       BIGINT,
  payload        TEXT NOT NULL,
  created_at     DATETIME NOT NULL DEFAULT (utc_timestamp()),
  first_tried_at DATETIME,
  last_tried_at  DATETIME,
  status         INT, -- 宛先の応答。NULL なら、まだ済んでいない
  response       LONGTEXT,
  FOREIGN KEY (order_id) REFERENCES orders (id),
  INDEX (status, created_at)
);
-- ANCHOR_END: outbox

-- ANCHOR: inbox
CREATE TABLE inbox (
  id         VARBINARY(255) PRIMARY KEY, -- 大文字と小文字を区別する
  request    LONGTEXT NOT NULL,
  response   LONGTEXT,
  created_at DATETIME NOT NULL DEFAULT (utc_timestamp())
);
-- ANCHOR_END: inbox

-- ANCHOR: sends
CREATE TABLE sends (id VARBINARY(255) PRIMARY KEY, sent_at DATETIME);
-- ANCHOR_END: sends

INSERT INTO items VALUES (42, 100), (43, 100);
INSERT INTO customers (id) VALUES (7);
INSERT INTO coupons VALUES (1, NULL);
INSERT INTO accounts VALUES (1, 100), (2, 100);
INSERT INTO shipments
VALUES (utc_timestamp() - INTERVAL 2 DAY, 42, 3), (utc_timestamp() - INTERVAL 2 DAY, 42, 5);
INSERT INTO orders (id) VALUES (40), (41);
INSERT INTO order_lines VALUES (40, 42, 5), (40, 43, 1), (41, 42, 3);
INSERT INTO outbox (id, order_id, payload) VALUES ('ship-order-40', 40, '{"order": 40}');
