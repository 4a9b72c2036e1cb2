package main

import (
	"context"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	job     = "shipping"
	origin  = `SELECT 1 FROM scheduled_runs WHERE job = $1 LIMIT 1`
	missing = `
		WITH runs AS (SELECT scheduled_at FROM scheduled_runs WHERE job = $1)
		SELECT generate_series(min(scheduled_at),
		  now() AT TIME ZONE 'Asia/Tokyo', '1 day')::text FROM runs
		EXCEPT SELECT scheduled_at::text FROM runs ORDER BY 1`
	// SQL の合間の処理が 15 秒を超えるなら、延ばす
	limit  = `SET LOCAL idle_in_transaction_session_timeout = '15s'`
	record = `INSERT INTO scheduled_runs VALUES ($1, $2) ON CONFLICT DO NOTHING`
	work   = `
		UPDATE items SET stock = stock - total
		FROM (SELECT item_id, sum(quantity) AS total FROM shipments
		  WHERE shipped_on = $1::timestamp::date - 1 GROUP BY item_id) AS shipped
		WHERE id = item_id`
)

func run(ctx context.Context, tx pgx.Tx, at string) error {
	if _, err := tx.Exec(ctx, limit); err != nil {
		return err
	}
	recorded, err := tx.Exec(ctx, record, job, at)
	if err != nil || recorded.RowsAffected() == 0 {
		return err // 0 行なら、ほかのサーバーが済ませた
	}
	if _, err := tx.Exec(ctx, "SET LOCAL lock_timeout = '2s'"); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, work, at) // ここを自分の処理にする
	return err
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	if err := db.QueryRow(ctx, origin, job).Scan(nil); err != nil {
		log.Fatal("scheduled_runs の起点の行を読めない: ", err)
	}
	rows, _ := db.Query(ctx, missing, job) // エラーは CollectRows が返す
	times, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		log.Fatal(err)
	}
	status := 0
	for _, at := range times {
		err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
			return run(ctx, tx, at)
		})
		if err != nil {
			log.Printf("%s の回に失敗した: %v", at, err)
			status = 1
		}
	}
	os.Exit(status)
}
