-- 行は注文ごとで、STATIC の在庫は商品に 1 つ。最初の在庫も IF NOT EXISTS で入れる。
CREATE TABLE stock (item text, order_id int,
  amount int STATIC, version int STATIC, PRIMARY KEY (item, order_id));

-- 在庫 100 とバージョン 1 を読んでから、注文 41 の 3 個を引く。
BEGIN BATCH
  UPDATE stock SET amount = 97, version = 2 WHERE item = 'tea' IF version = 1;
  INSERT INTO stock (item, order_id) VALUES ('tea', 41) IF NOT EXISTS;
APPLY BATCH;
