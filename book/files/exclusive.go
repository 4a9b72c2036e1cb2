// レシピ 5: ジョブが動いている間、同じジョブの起動を見送る
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	tryLock = `SELECT pg_try_advisory_xact_lock($1)`
	// プロセスが落ちたら、実行中の SQL も止めさせる
	watch = `SET LOCAL client_connection_check_interval = '1s'`
)

type Work func(context.Context, pgx.Tx) error

// RunExclusive は、ジョブごとの番号 lock をロックできたら work を呼ぶ。ロックできたかを返す。
func RunExclusive(ctx context.Context, db *pgxpool.Pool, lock int64, work Work) (bool, error) {
	var locked bool
	err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		err := tx.QueryRow(ctx, tryLock, lock).Scan(&locked)
		if err != nil || !locked {
			return err
		}
		if _, err := tx.Exec(ctx, watch); err != nil {
			return err
		}
		return work(ctx, tx) // ロックは、このトランザクションが終わるまで外れない
	})
	return locked, err
}

// ここを自分の処理にする。全体が 1 つのトランザクションなので、中でコミットしない。
// 重ならないのは tx で送った SQL だけで、ほかの処理はロックが外れても続く
func report(ctx context.Context, tx pgx.Tx) error {
	fmt.Println("実行中。Enter で集計して終わる")
	fmt.Scanln()
	var count int64
	if err := tx.QueryRow(ctx, "SELECT count(*) FROM orders").Scan(&count); err != nil {
		return err
	}
	fmt.Println(count)
	return nil
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	ran, err := RunExclusive(ctx, db, 1001, report)
	if err != nil {
		log.Fatal(err)
	}
	if !ran {
		fmt.Println("ほかで動いているので、今回は見送る")
	}
}
