// レシピ 4: アウトボックスの出荷の依頼を、べき等キーを添えて送る
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	// 試した行は後ろに回す。応答のない行が並んでも、ほかの行に順番が来る
	unsent = `SELECT id FROM outbox WHERE status IS NULL AND starts_with(id, $1)
		ORDER BY last_tried_at NULLS FIRST, created_at, id`
	claim = `
		UPDATE outbox
		SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
		WHERE id = $1 AND status IS NULL
		  AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
		RETURNING payload, first_tried_at < now() - INTERVAL '12 hours'`
	finish = `UPDATE outbox SET status = $1, response = $2
		WHERE id = $3 AND status IS NULL`
)

type Send func(key, payload string) (status int, body string, err error)
type Work func(ctx context.Context, tx pgx.Tx, key, body string) error

// Relay は、キーが prefix で始まる行を送り、応答を work に渡す。
func Relay(ctx context.Context, db *pgxpool.Pool, prefix string, send Send, work Work) error {
	rows, _ := db.Query(ctx, unsent, prefix) // エラーは CollectRows が返す
	keys, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return err
	}
	failed := 0
	for _, key := range keys {
		if err := relayOne(ctx, db, key, send, work); err != nil {
			log.Printf("%s に失敗した: %v", key, err)
			failed++
		}
	}
	if failed > 0 {
		return fmt.Errorf("%d 件が残った", failed)
	}
	return nil
}

func relayOne(ctx context.Context, db *pgxpool.Pool, key string, send Send, work Work) error {
	var payload string
	var isStale bool
	// 試したことを、送る前にコミットする
	err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, "SET LOCAL lock_timeout = '2s'"); err != nil {
			return err
		}
		return tx.QueryRow(ctx, claim, key).Scan(&payload, &isStale)
	})
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return nil // 済んだか、1 分以内に誰かが試した
	case err != nil:
		return err
	case isStale:
		return errors.New("宛先がキーを忘れたおそれがあるので、送らない")
	}
	status, body, err := send(key, payload)
	if err != nil {
		return err // 次の起動が再送する
	}
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		finished, err := tx.Exec(ctx, finish, status, body, key)
		if err != nil || finished.RowsAffected() == 0 {
			return err
		}
		return work(ctx, tx, key, body) // 応答と一緒にコミットするので 1 回になる
	})
}

var warehouse = http.Client{
	Timeout: 10 * time.Second,
	CheckRedirect: func(*http.Request, []*http.Request) error {
		return http.ErrUseLastResponse
	},
}

// ここを自分の宛先にする。知らない応答は、200 でもエラーにする
func ship(key, payload string) (int, string, error) {
	url := os.Getenv("WAREHOUSE_URL")
	request, err := http.NewRequest("POST", url, strings.NewReader(payload))
	if err != nil {
		return 0, "", err
	}
	request.Header.Set("Idempotency-Key", key)
	request.Header.Set("Content-Type", "application/json")
	reply, err := warehouse.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	if err != nil {
		return 0, "", err
	}
	var shipment struct{ Status string }
	err = json.Unmarshal(body, &shipment)
	if err != nil || reply.StatusCode/100 != 2 || shipment.Status != "accepted" {
		return 0, "", fmt.Errorf("知らない応答: %d %s", reply.StatusCode, body)
	}
	return reply.StatusCode, string(body), nil
}

// ここを自分の処理にする。1 回になるのは、リレーに呼ばれて tx で書いた分だけである
func recordShipment(ctx context.Context, tx pgx.Tx, key, body string) error {
	const record = `INSERT INTO shipments SELECT now(), item_id, quantity
		FROM order_lines JOIN outbox USING (order_id) WHERE outbox.id = $1`
	_, err := tx.Exec(ctx, record, key)
	return err
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	if err := Relay(ctx, db, "ship-", ship, recordShipment); err != nil {
		log.Fatal(err)
	}
}
