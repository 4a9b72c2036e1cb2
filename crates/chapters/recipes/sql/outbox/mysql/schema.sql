CREATE TABLE outbox (
  id       VARBINARY(255) PRIMARY KEY, -- 宛先に添えるべき等キー
  payload  TEXT NOT NULL,
  attempts INT NOT NULL DEFAULT 0,     -- 送信を試みた回数
  due_at   DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE INDEX outbox_due ON outbox (due_at);
