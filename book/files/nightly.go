// レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	// 日本時間で翌日の 02:00 を過ぎたのに記録のない日と、その始まりと終わり
	missing = `
		SELECT d::date::text, d AT TIME ZONE 'Asia/Tokyo',
		  (d + '1 day') AT TIME ZONE 'Asia/Tokyo'
		FROM generate_series($1::timestamp,
		  now() AT TIME ZONE 'Asia/Tokyo' - INTERVAL '1 day 02:00', '1 day') AS d
		WHERE d::date NOT IN (SELECT day FROM scheduled_runs WHERE job = $2)
		ORDER BY d`
	tryLock = `SELECT 1 WHERE pg_try_advisory_xact_lock(hashtext($1))`
	record  = `INSERT INTO scheduled_runs (job, day) VALUES ($1, $2)
		ON CONFLICT (job, day) DO NOTHING`
)

type Day struct {
	Date       string
	Start, End time.Time
}

type Work func(context.Context, pgx.Tx, Day) error

var errBusy = errors.New("ほかのサーバーが実行している")

// RunDaily は、firstDay 以降の済んでいない日を処理し、失敗をまとめて返す。
func RunDaily(ctx context.Context, db *pgxpool.Pool, job, firstDay string, work Work) error {
	rows, _ := db.Query(ctx, missing, firstDay, job) // エラーは CollectRows が返す
	days, err := pgx.CollectRows(rows, pgx.RowToStructByPos[Day])
	if err != nil {
		return err
	}
	var failed []error
	for _, day := range days {
		err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
			return runDay(ctx, tx, job, day, work)
		})
		if err == errBusy {
			break // 実行中のサーバーを待たず、残りも任せる
		}
		if err != nil {
			failed = append(failed, fmt.Errorf("%s の分に失敗した: %w", day.Date, err))
		}
	}
	return errors.Join(failed...)
}

func runDay(ctx context.Context, tx pgx.Tx, job string, day Day, work Work) error {
	locked, err := tx.Exec(ctx, tryLock, job)
	if err != nil {
		return err
	}
	if locked.RowsAffected() == 0 {
		return errBusy
	}
	recorded, err := tx.Exec(ctx, record, job, day.Date)
	if err != nil || recorded.RowsAffected() == 0 {
		return err // 0 行なら、ほかのサーバーが済ませた
	}
	if _, err := tx.Exec(ctx, "SET LOCAL lock_timeout = '2s'"); err != nil {
		return err
	}
	return work(ctx, tx, day) // 記録と一緒にコミットするので 1 回になる
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
func subtractShipments(ctx context.Context, tx pgx.Tx, day Day) error {
	const shipped = `SELECT sum(quantity), item_id FROM shipments
		WHERE shipped_at >= $1 AND shipped_at < $2 -- ::date では UTC の日になる
		GROUP BY item_id ORDER BY item_id -- ID の順ならデッドロックしない`
	const take = `UPDATE items SET stock = stock - $1 WHERE id = $2`
	rows, _ := tx.Query(ctx, shipped, day.Start, day.End)
	totals, err := pgx.CollectRows(rows, pgx.CollectableRow.Values)
	if err != nil {
		return err
	}
	for _, total := range totals {
		if _, err := tx.Exec(ctx, take, total...); err != nil {
			return err
		}
	}
	return nil
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	firstDay := os.Getenv("FIRST_DAY")
	if err := RunDaily(ctx, db, "shipping", firstDay, subtractShipments); err != nil {
		log.Fatalf("FIRST_DAY=%s: %v", firstDay, err)
	}
}
