CREATE SEQUENCE lease_tokens; -- 順序が崩れるので、CACHE はつけない
CREATE TABLE leases (
  name       TEXT PRIMARY KEY,
  holder     TEXT, -- ホスト名:プロセス ID
  token      BIGINT NOT NULL,
  expires_at TIMESTAMPTZ NOT NULL DEFAULT '-infinity'
);
