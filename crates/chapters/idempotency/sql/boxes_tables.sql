CREATE TABLE inbox (
  id         VARCHAR(200) PRIMARY KEY, -- 注文番号から作った ID
  done       BOOLEAN NOT NULL DEFAULT FALSE,
  created_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE TABLE outbox (
  id      VARCHAR(200) PRIMARY KEY, -- 宛先へのべき等キー
  payload TEXT NOT NULL
);
