-- shapes.sql のうち、MySQL では書き方の違うもの。

-- ANCHOR: unique
-- 済んだ行は NULL になり、NULL どうしは重複とみなされない
ALTER TABLE exports ADD UNIQUE ((IF(done, NULL, tenant_id)));

INSERT IGNORE INTO exports (tenant_id) VALUES (7); -- 0 行なら、もうある
-- ANCHOR_END: unique

-- ANCHOR: inbox
-- 処理と同じトランザクションで、最初に送る。
-- 長すぎるキーは黙って切り詰められるので、先に拒否しておく
INSERT IGNORE INTO inbox (id, request) VALUES (:id, :request);

-- 1 行なら、処理をして応答を保存する
UPDATE inbox SET response = :response WHERE id = :id;

-- 0 行なら、処理をせずに前の応答を返す。FOR SHARE で最新の行を読む
SELECT request, response FROM inbox WHERE id = :id FOR SHARE;
-- ANCHOR_END: inbox

-- ANCHOR: send
-- :id は 'reminder/2030-04-01/7' のように、ジョブ、予定の日、宛先から作る。
-- トランザクションの外で実行し、挿入が 1 行だったサーバーだけが送る
INSERT IGNORE INTO sends (id) VALUES (:id);

-- 送れたら記録する。空のまま残った行は、届いたかどうかが分からない
UPDATE sends SET sent_at = utc_timestamp() WHERE id = :id;
-- ANCHOR_END: send
