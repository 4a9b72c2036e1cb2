DROP TABLE IF EXISTS demo_items, demo_shipments;
CREATE TABLE demo_items AS SELECT 42 AS id, 100 AS stock, 1 AS version;
CREATE TABLE demo_shipments (quantity INT);
