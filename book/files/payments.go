// レシピ 4: アウトボックスの請求を、べき等キーを添えて送る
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
	unsent = `SELECT id FROM outbox WHERE status IS NULL ORDER BY created_at, id`
	claim  = `
		UPDATE outbox
		SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
		WHERE id = $1 AND status IS NULL
		  AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
		RETURNING payload, first_tried_at < now() - INTERVAL '12 hours'`
	finish = `UPDATE outbox SET status = $1, response = $2
		WHERE id = $3 AND status IS NULL`
)

type Result struct {
	Outcome string
	Status  int
	Body    string
}
type Send func(key, payload string) (Result, error)
type Work func(ctx context.Context, tx pgx.Tx, key, outcome string) error

// SendOutbox は、済んでいない行を send で送り、結果を work に渡す。失敗はまとめて返す。
func SendOutbox(ctx context.Context, db *pgxpool.Pool, send Send, work Work) error {
	rows, _ := db.Query(ctx, unsent) // エラーは CollectRows が返す
	keys, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return err
	}
	var failed []error
	for _, key := range keys {
		if err := sendOne(ctx, db, key, send, work); err != nil {
			failed = append(failed, fmt.Errorf("%s に失敗した: %w", key, err))
		}
	}
	return errors.Join(failed...)
}

func sendOne(ctx context.Context, db *pgxpool.Pool, key string, send Send, work Work) error {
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
		return errors.New("API がキーを忘れたおそれがある")
	}
	result, err := send(key, payload)
	if err != nil {
		return err // 次の起動が再送する
	}
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		finished, err := tx.Exec(ctx, finish, result.Status, result.Body, key)
		if err != nil || finished.RowsAffected() == 0 {
			return err
		}
		return work(ctx, tx, key, result.Outcome) // 応答と一緒にコミットするので 1 回になる
	})
}

var api = http.Client{
	Timeout: 10 * time.Second,
	CheckRedirect: func(*http.Request, []*http.Request) error {
		return http.ErrUseLastResponse
	},
}

// ここを自分の API にする。請求の結果と応答を返し、結果が分からなければエラーにする
func charge(key, payload string) (Result, error) {
	url := os.Getenv("PAYMENT_URL")
	request, err := http.NewRequest("POST", url, strings.NewReader(payload))
	if err != nil {
		return Result{}, err
	}
	request.Header.Set("Idempotency-Key", key)
	request.Header.Set("Content-Type", "application/json")
	reply, err := api.Do(request)
	if err != nil {
		return Result{}, err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	if err != nil {
		return Result{}, err
	}
	outcome, err := outcomeOf(reply.StatusCode, body)
	return Result{outcome, reply.StatusCode, string(body)}, err
}

func outcomeOf(status int, body []byte) (string, error) {
	if status == 402 {
		return "declined", nil
	}
	var payment struct{ Status string }
	if status/100 != 2 || json.Unmarshal(body, &payment) != nil {
		return "", fmt.Errorf("HTTP %d: %s", status, body)
	}
	switch payment.Status {
	case "succeeded":
		return "paid", nil
	case "requires_action", "processing":
		return "pending", nil // 3D セキュアなど。結果は Webhook で届く
	}
	return "", fmt.Errorf("知らない応答: %s", body)
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけである
func settleOrder(ctx context.Context, tx pgx.Tx, key, outcome string) error {
	const settle = `UPDATE orders SET payment = $2
		WHERE id = (SELECT order_id FROM outbox WHERE id = $1)
		  AND ($2 = 'paid'
		    -- 拒否は、いま結果を待っている請求のものだけを反映する
		    OR ($2 = 'declined' AND payment = 'pending'
		      AND $1 = concat('charge-order-', id, '-', attempt)))`
	_, err := tx.Exec(ctx, settle, key, outcome)
	return err
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	if err := SendOutbox(ctx, db, charge, settleOrder); err != nil {
		log.Fatal(err)
	}
}
