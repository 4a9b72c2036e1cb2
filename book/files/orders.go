// レシピ 3: 未処理の注文を、何台かで分担する
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	pending = `SELECT id FROM orders WHERE NOT done ORDER BY id`
	claim   = `SELECT id FROM orders WHERE id = $1 AND NOT done
		FOR NO KEY UPDATE SKIP LOCKED`
	finish = `UPDATE orders SET done = true WHERE id = $1`
)

type Work func(ctx context.Context, tx pgx.Tx, orderID int64) error

// ProcessOrders は、未処理の注文を 1 件ずつ処理し、失敗をまとめて返す。
func ProcessOrders(ctx context.Context, db *pgxpool.Pool, work Work) error {
	rows, _ := db.Query(ctx, pending) // エラーは CollectRows が返す
	ids, err := pgx.CollectRows(rows, pgx.RowTo[int64])
	if err != nil {
		return err
	}
	var failed []error
	for _, id := range ids {
		err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
			return processOne(ctx, tx, id, work)
		})
		if err != nil {
			failed = append(failed, fmt.Errorf("注文 %d に失敗した: %w", id, err))
		}
	}
	return errors.Join(failed...)
}

func processOne(ctx context.Context, tx pgx.Tx, id int64, work Work) error {
	claimed, err := tx.Exec(ctx, claim, id)
	if err != nil || claimed.RowsAffected() == 0 {
		return err // 0 行なら、ほかのサーバーが処理しているか、済ませた
	}
	if _, err := tx.Exec(ctx, "SET LOCAL lock_timeout = '2s'"); err != nil {
		return err
	}
	// done と一緒にコミットするので 1 回になる
	if err := work(ctx, tx, id); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, finish, id)
	return err
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
func takeStock(ctx context.Context, tx pgx.Tx, orderID int64) error {
	const ordered = `SELECT quantity, item_id FROM order_lines WHERE order_id = $1
		ORDER BY item_id -- ID の順ならデッドロックしない`
	const take = `UPDATE items SET stock = stock - $1 WHERE id = $2`
	rows, _ := tx.Query(ctx, ordered, orderID)
	lines, err := pgx.CollectRows(rows, pgx.CollectableRow.Values)
	if err != nil {
		return err
	}
	for _, line := range lines {
		if _, err := tx.Exec(ctx, take, line...); err != nil {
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
	if err := ProcessOrders(ctx, db, takeStock); err != nil {
		log.Fatal(err)
	}
}
