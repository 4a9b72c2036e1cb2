CREATE TABLE prices (
  shop        TEXT PRIMARY KEY,
  list        TEXT,
  due_at      TIMESTAMPTZ NOT NULL DEFAULT now(), -- 作り直す時刻
  fence_token BIGINT NOT NULL DEFAULT 0
);
INSERT INTO prices (shop) VALUES ('tokyo'), ('osaka');
