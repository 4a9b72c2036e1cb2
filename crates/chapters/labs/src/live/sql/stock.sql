CREATE TABLE stock (
    id      INTEGER PRIMARY KEY,
    amount  BIGINT NOT NULL,            -- 在庫の数
    token   BIGINT NOT NULL DEFAULT 0,  -- これまでに見た最大のトークン
    version BIGINT NOT NULL DEFAULT 0,  -- 楽観ロックで使う
    mark    TEXT                        -- Redlock の実験で使う
);
INSERT INTO stock (id, amount) VALUES (1, 10);
