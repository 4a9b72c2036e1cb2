package shop

import (
	"context"
	"errors"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/jackc/pgx/v5"
)

// ErrConflict は、競合して出荷しなかったことを表す。
var ErrConflict = errors.New("先に書かれた")

func Ship(ctx context.Context, db *pgx.Conn, locks *redsync.Redsync, quantity int) error {
	lock := locks.NewMutex("lock:demo:42", redsync.WithExpiry(30*time.Second))
	if err := lock.LockContext(ctx); err != nil {
		return err
	}
	defer lock.Unlock()
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		var stock int
		const read = "SELECT stock FROM demo_items WHERE id = 42"
		if err := tx.QueryRow(ctx, read).Scan(&stock); err != nil {
			return err
		}
		const write = "UPDATE demo_items SET stock = $1 WHERE id = 42"
		if _, err := tx.Exec(ctx, write, stock-quantity); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, "INSERT INTO demo_shipments VALUES ($1)", quantity)
		return err
	})
}
