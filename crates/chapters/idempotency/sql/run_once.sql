BEGIN;
-- この回が済んでいれば、主キーの重複でエラーになる
INSERT INTO scheduled_runs (job, scheduled_at)
VALUES ('shipping', '2026-12-21T02:00+09:00');

UPDATE items SET stock = stock - 8 WHERE id = 42;
COMMIT;
