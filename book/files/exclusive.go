package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	lock    = 1001 // ジョブごとに違う番号にする
	begin   = `BEGIN; SET LOCAL idle_in_transaction_session_timeout = '15s'`
	tryLock = `SELECT pg_try_advisory_xact_lock($1)`
)

func job() error { // ここを自分の処理にする。exit は呼ばずに戻る
	fmt.Println("実行中。Enter で終わる")
	_, err := fmt.Scanln()
	return err
}

func confirm(db *pgx.Conn) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if _, err := db.Exec(ctx, "SELECT 1"); err != nil {
		log.Fatal("ロックを確かめられないので止める: ", err)
	}
}

func main() {
	ctx := context.Background()
	db, err := pgx.Connect(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	// コミットせず、プロセスが終わるまでロックを持つ
	if _, err := db.Exec(ctx, begin); err != nil {
		log.Fatal(err)
	}
	var locked bool
	if err := db.QueryRow(ctx, tryLock, lock).Scan(&locked); err != nil {
		log.Fatal(err)
	}
	if !locked {
		fmt.Println("ほかで動いているので、今回は見送る")
		return
	}
	confirm(db)
	done := make(chan error)
	go func() { done <- job() }()
	for {
		select {
		case <-time.After(time.Second):
			confirm(db)
		case err := <-done:
			if err != nil {
				log.Fatal(err)
			}
			confirm(db)
			return
		}
	}
}
