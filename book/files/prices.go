package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"app/lease"
)

const due = `SELECT shop FROM prices
	WHERE due_at <= now() ORDER BY fence_token`
const register = `UPDATE prices SET fence_token = $2
	FROM set_config('lock_timeout', '2s', true) -- この文だけの SET LOCAL
	WHERE shop = $1 AND fence_token < $2 RETURNING due_at <= now()`
const write = `UPDATE prices
	SET list = $3, due_at = now() + INTERVAL '1 hour'
	WHERE shop = $1 AND fence_token = $2 RETURNING true`

func compute(ctx context.Context, shop string) (string, error) {
	time.Sleep(2 * time.Second) // ここで相場を読み、何分もかけて計算する
	if ctx.Err() != nil {       // 区切りごとに調べ、失っていたらやめる
		return "", ctx.Err()
	}
	return fmt.Sprintf("%s の価格表(%s)", shop, time.Now().UTC()), nil
}

func fenced(ctx context.Context, sql string, args ...any) (bool, error) {
	rows, err := lease.Query[bool](ctx, sql, args...)
	if err != nil {
		return false, err
	}
	if len(rows) == 0 {
		return false, errors.New("トークンが古い")
	}
	return rows[0], nil
}

func rebuild(shop string) lease.Work {
	return func(ctx context.Context, token int64) error {
		isDue, err := fenced(ctx, register, shop, token)
		if err != nil {
			return err
		}
		if !isDue {
			return nil // 待つ間に、ほかの実行が済ませた
		}
		list, err := compute(ctx, shop)
		if err != nil {
			return err
		}
		_, err = fenced(ctx, write, shop, token, list)
		return err
	}
}

func main() {
	ctx := context.Background()
	shops, err := lease.Query[string](ctx, due)
	if err != nil {
		log.Fatal(err)
	}
	status := 0
	for _, shop := range shops {
		_, err := lease.With(ctx, "prices/"+shop, rebuild(shop))
		if err != nil {
			log.Printf("失敗: %s: %v", shop, err)
			status = 1
		}
	}
	os.Exit(status)
}
