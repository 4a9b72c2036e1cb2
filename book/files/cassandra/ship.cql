-- STATIC のカラムは、同じ商品のすべての注文の行で共有される。
CREATE TABLE stock (item text, order_id int,
  amount int STATIC, version int STATIC, PRIMARY KEY (item, order_id));

-- 在庫 100 とバージョン 1 を読んでから、注文 41 の 3 個を引く。
BEGIN BATCH
  UPDATE stock SET amount = 97, version = 2 WHERE item = 'tea' IF version = 1;
  INSERT INTO stock (item, order_id) VALUES ('tea', 41) IF NOT EXISTS;
APPLY BATCH;
