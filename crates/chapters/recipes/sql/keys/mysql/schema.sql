CREATE TABLE idempotency_keys (
  user_id    BIGINT NOT NULL,
  id         VARBINARY(255) NOT NULL, -- Idempotency-Key ヘッダーの値
  request    TEXT NOT NULL,           -- メソッド、パス、本文のハッシュ値
  response   TEXT,
  created_at DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (user_id, id)
);
