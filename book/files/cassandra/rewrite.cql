CREATE TABLE sales (day text, item text, total int, PRIMARY KEY (day, item));

BEGIN BATCH
  DELETE FROM sales USING TIMESTAMP 2097153 WHERE day = '2026-04-01';
  INSERT INTO sales (day, item, total) VALUES ('2026-04-01', 'tea', 8)
    USING TIMESTAMP 2097154;
APPLY BATCH;

SELECT WRITETIME(total) FROM sales WHERE day = '2026-04-01' AND item = 'tea';
