-- 「よくある用途のレシピ」のテーブルと、試すための行。空のデータベースで実行する。

CREATE TABLE items (
  id    BIGINT PRIMARY KEY,
  stock BIGINT NOT NULL CHECK (stock >= 0)
);
CREATE TABLE customers (id BIGINT PRIMARY KEY);
CREATE TABLE reservations (customer_id BIGINT NOT NULL REFERENCES customers);
CREATE INDEX ON reservations (customer_id);
CREATE TABLE shipments (
  shipped_on DATE NOT NULL,
  item_id    BIGINT NOT NULL REFERENCES items,
  quantity   BIGINT NOT NULL
);
CREATE TABLE coupons (id BIGINT PRIMARY KEY, used_by BIGINT);
CREATE TABLE exports (tenant_id BIGINT NOT NULL, done BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE bookings (room BIGINT NOT NULL, during TSTZRANGE NOT NULL);
CREATE TABLE accounts (
  id      BIGINT PRIMARY KEY,
  balance BIGINT NOT NULL CHECK (balance >= 0)
);
CREATE TABLE counters (id TEXT PRIMARY KEY, n BIGINT NOT NULL);
CREATE TABLE invoices (number BIGINT PRIMARY KEY);
CREATE TABLE parcels (id BIGINT PRIMARY KEY, status TEXT NOT NULL, seq BIGINT NOT NULL);
CREATE TABLE credentials (
  id         BIGINT PRIMARY KEY,
  access     TEXT NOT NULL,
  refresh    TEXT NOT NULL,
  expires_at TIMESTAMPTZ NOT NULL
);

-- ANCHOR: nightly
CREATE TABLE scheduled_runs (
  job          TEXT,
  scheduled_at TIMESTAMP, -- 日本時間
  PRIMARY KEY (job, scheduled_at)
);
-- 起点。本番では、もう済んでいる最後の回の時刻に書き換える
INSERT INTO scheduled_runs
VALUES ('shipping', current_date - 2 + time '02:00');
-- ANCHOR_END: nightly

-- ANCHOR: orders
CREATE TABLE orders (
  id       BIGINT PRIMARY KEY CHECK (id > 0),
  item_id  BIGINT NOT NULL REFERENCES items,
  quantity BIGINT NOT NULL,
  done     BOOLEAN NOT NULL DEFAULT false
);
CREATE INDEX ON orders (id) WHERE NOT done;
-- ANCHOR_END: orders

-- ANCHOR: payments
CREATE TABLE outbox (
  id         TEXT PRIMARY KEY, -- べき等キー
  payload    TEXT NOT NULL,
  created_at TIMESTAMPTZ NOT NULL DEFAULT now(),
  status     INT -- API の応答。NULL なら未送信
);
CREATE INDEX ON outbox (id) WHERE status IS NULL;
-- 請求を決めたトランザクションの中で書く
INSERT INTO outbox (id, payload)
VALUES ('charge-order-41', '{"amount": 3000}')
ON CONFLICT DO NOTHING;
-- ANCHOR_END: payments

INSERT INTO items VALUES (42, 100);
INSERT INTO customers VALUES (7);
INSERT INTO coupons VALUES (1, NULL);
INSERT INTO accounts VALUES (1, 100), (2, 100);
INSERT INTO counters VALUES ('invoice', 0);
INSERT INTO credentials VALUES (1, 'old', 'once', now());
INSERT INTO shipments VALUES (current_date - 2, 42, 3), (current_date - 2, 42, 5);
-- 注文 2 には、在庫が足りない。
INSERT INTO orders VALUES (1, 42, 3), (2, 42, 200), (3, 42, 5);
