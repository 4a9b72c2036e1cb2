package main

import (
	"context"
	"errors"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	limits = `SET LOCAL lock_timeout = '2s';
		SET LOCAL idle_in_transaction_session_timeout = '15s'`
	next = `
		SELECT id, item_id, quantity FROM orders WHERE NOT done AND id > $1
		ORDER BY id LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED`
	take = `UPDATE items SET stock = stock - $1 WHERE id = $2`
)

// shipNext は、*id より後ろの注文を 1 件取り、*id をそこへ進めて処理する。
func shipNext(ctx context.Context, tx pgx.Tx, id *int64) error {
	if _, err := tx.Exec(ctx, limits); err != nil {
		return err
	}
	var item, quantity int64
	if err := tx.QueryRow(ctx, next, *id).Scan(id, &item, &quantity); err != nil {
		return err
	}
	// ここを自分の処理にする
	if _, err := tx.Exec(ctx, take, quantity, item); err != nil {
		return err
	}
	_, err := tx.Exec(ctx, "UPDATE orders SET done = true WHERE id = $1", *id)
	return err
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	id, status := int64(0), 0
	for {
		last := id
		err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
			return shipNext(ctx, tx, &id)
		})
		switch {
		case id == last && errors.Is(err, pgx.ErrNoRows):
			os.Exit(status)
		case id == last:
			log.Fatal(err)
		case err != nil:
			log.Printf("注文 %d に失敗した: %v", id, err)
			status = 1
		}
	}
}
