WITH due (scheduled_at) AS (VALUES
  ('2026-12-20T02:00+09:00'),
  ('2026-12-21T02:00+09:00'),
  ('2026-12-22T02:00+09:00'))
SELECT scheduled_at FROM due
WHERE NOT EXISTS (
  SELECT 1 FROM scheduled_runs
  WHERE job = 'shipping' AND scheduled_runs.scheduled_at = due.scheduled_at)
ORDER BY scheduled_at;
