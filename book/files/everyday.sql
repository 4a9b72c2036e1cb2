-- レシピのテーブルと、試すための行。空のデータベースで実行する。

CREATE TABLE items (
  id    BIGINT PRIMARY KEY,
  stock BIGINT NOT NULL CHECK (stock >= 0)
);
CREATE TABLE customers (id BIGINT PRIMARY KEY, reserved INT NOT NULL DEFAULT 0);
CREATE TABLE reservations (customer_id BIGINT NOT NULL REFERENCES customers);
CREATE INDEX ON reservations (customer_id);
CREATE TABLE shipments (
  shipped_at TIMESTAMPTZ NOT NULL,
  item_id    BIGINT NOT NULL REFERENCES items,
  quantity   INT NOT NULL
);
CREATE TABLE coupons (id BIGINT PRIMARY KEY, used_by BIGINT);
CREATE TABLE exports (tenant_id BIGINT NOT NULL, done BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE bookings (room BIGINT NOT NULL, during TSTZRANGE NOT NULL);
CREATE TABLE accounts (
  id      BIGINT PRIMARY KEY,
  balance BIGINT NOT NULL CHECK (balance >= 0)
);
CREATE TABLE transfers (
  payer  BIGINT NOT NULL REFERENCES accounts,
  payee  BIGINT NOT NULL REFERENCES accounts,
  amount BIGINT NOT NULL
);
CREATE TABLE counters (id TEXT PRIMARY KEY, n BIGINT NOT NULL);
CREATE TABLE invoices (number BIGINT PRIMARY KEY);
CREATE TABLE subscriptions (id BIGINT PRIMARY KEY, status TEXT);
CREATE TABLE credentials (
  id         BIGINT PRIMARY KEY,
  access     TEXT NOT NULL,
  refresh    TEXT NOT NULL,
  expires_at TIMESTAMPTZ NOT NULL
);

-- ANCHOR: orders
CREATE TABLE orders (
  id      BIGINT PRIMARY KEY,
  done    BOOLEAN NOT NULL DEFAULT false, -- レシピ 3 の処理が済んだか
  payment TEXT NOT NULL DEFAULT 'unpaid', -- レシピ 4 の請求の状態
  attempt INT NOT NULL DEFAULT 0          -- 何回目の請求か
);
CREATE INDEX ON orders (id) WHERE NOT done;
-- ANCHOR_END: orders
CREATE TABLE order_lines (
  order_id BIGINT REFERENCES orders,
  item_id  BIGINT REFERENCES items,
  quantity INT NOT NULL,
  PRIMARY KEY (order_id, item_id)
);

-- ANCHOR: scheduled_runs
CREATE TABLE scheduled_runs (
  job TEXT,
  day DATE, -- 何日の分が済んだか
  PRIMARY KEY (job, day)
);
-- ANCHOR_END: scheduled_runs

-- ANCHOR: outbox
CREATE TABLE outbox (
  id             TEXT PRIMARY KEY, -- べき等キー
  order_id       BIGINT REFERENCES orders,
  payload        TEXT NOT NULL,
  created_at     TIMESTAMPTZ NOT NULL DEFAULT now(),
  first_tried_at TIMESTAMPTZ,
  last_tried_at  TIMESTAMPTZ,
  status         INT, -- 宛先の応答。NULL なら、まだ済んでいない
  response       TEXT
);
CREATE INDEX ON outbox (created_at) WHERE status IS NULL;
-- ANCHOR_END: outbox

-- ANCHOR: inbox
CREATE TABLE inbox (
  id         TEXT PRIMARY KEY,
  request    TEXT NOT NULL,
  response   TEXT,
  created_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
-- ANCHOR_END: inbox

-- ANCHOR: sends
CREATE TABLE sends (id TEXT PRIMARY KEY, sent_at TIMESTAMPTZ);
-- ANCHOR_END: sends

INSERT INTO items VALUES (42, 100), (43, 100);
INSERT INTO customers (id) VALUES (7);
INSERT INTO coupons VALUES (1, NULL);
INSERT INTO accounts VALUES (1, 100), (2, 100);
INSERT INTO credentials VALUES (1, 'old', 'once', now());
INSERT INTO shipments
VALUES (now() - INTERVAL '2 days', 42, 3), (now() - INTERVAL '2 days', 42, 5);
INSERT INTO orders (id) VALUES (40), (41);
INSERT INTO order_lines VALUES (40, 42, 5), (40, 43, 1), (41, 42, 3);
INSERT INTO outbox (id, order_id, payload) VALUES ('ship-order-40', 40, '{"order": 40}');
