// レシピ 6: 店ごとの価格表を、リースの下で作り直す
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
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
	WHERE shop = $1 AND fence_token = $2`

type Work func(ctx context.Context, shop string) (string, error)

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

func rebuild(shop string, work Work) lease.Work {
	return func(ctx context.Context, token int64) error {
		isDue, err := fenced(ctx, register, shop, token)
		if err != nil {
			return err
		}
		if !isDue {
			return nil // 待つ間に、ほかの実行が済ませた
		}
		list, err := work(ctx, shop)
		if err != nil {
			return err
		}
		_, err = fenced(ctx, write, shop, token, list) // 引き継がれていたら、拒否される
		return err
	}
}

// RebuildDue は、予定を過ぎた店の価格表を work で作り直し、失敗をまとめて返す。
func RebuildDue(ctx context.Context, work Work) error {
	shops, err := lease.Query[string](ctx, due)
	if err != nil {
		return err
	}
	var failed []error
	for _, shop := range shops {
		_, err := lease.With(ctx, "prices/"+shop, rebuild(shop, work))
		if err != nil {
			failed = append(failed, fmt.Errorf("失敗: %s: %w", shop, err))
		}
	}
	return errors.Join(failed...)
}

// ここを自分の処理にする。トークンが守るのは返した値だけなので、ここでは書き込まない
func compute(ctx context.Context, shop string) (string, error) {
	time.Sleep(2 * time.Second) // 相場を読み、何分もかけて計算する
	if ctx.Err() != nil {       // 区切りごとに調べ、失っていたらやめる
		return "", ctx.Err()
	}
	return fmt.Sprintf("%s の価格表(%s)", shop, time.Now().UTC()), nil
}

func main() {
	if err := RebuildDue(context.Background(), compute); err != nil {
		log.Fatal(err)
	}
}
