package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	limit = `SET LOCAL idle_in_transaction_session_timeout = '15s'`
	next  = `
		SELECT id, payload, created_at < now() - interval '12 hours'
		FROM outbox WHERE status IS NULL AND id > $1
		ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`
)

var api = http.Client{
	Timeout: 10 * time.Second,
	CheckRedirect: func(*http.Request, []*http.Request) error {
		return http.ErrUseLastResponse
	},
}

func charge(key, payload string) (int, error) {
	body := strings.NewReader(payload)
	request, err := http.NewRequest("POST", os.Getenv("PAYMENT_URL"), body)
	if err != nil {
		return 0, err
	}
	request.Header.Set("Idempotency-Key", key)
	request.Header.Set("Content-Type", "application/json")
	reply, err := api.Do(request)
	if err != nil {
		return 0, err
	}
	defer reply.Body.Close()
	switch reply.StatusCode {
	case 200, 201, 402: // 402 はカードの拒否
		return reply.StatusCode, nil
	}
	return 0, fmt.Errorf("HTTP %d", reply.StatusCode)
}

// sendNext は、*key より後ろの行を 1 つ取り、*key をそこへ進めて送る。
func sendNext(ctx context.Context, tx pgx.Tx, key *string) error {
	if _, err := tx.Exec(ctx, limit); err != nil {
		return err
	}
	var payload string
	var isStale bool
	if err := tx.QueryRow(ctx, next, *key).Scan(key, &payload, &isStale); err != nil {
		return err
	}
	if isStale {
		return errors.New("API がキーを忘れたおそれがある")
	}
	code, err := charge(*key, payload)
	if err != nil {
		return err
	}
	_, err = tx.Exec(ctx, "UPDATE outbox SET status = $1 WHERE id = $2", code, *key)
	return err
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	key, status := "", 0
	for {
		last := key
		err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
			return sendNext(ctx, tx, &key)
		})
		switch {
		case key == last && errors.Is(err, pgx.ErrNoRows):
			os.Exit(status)
		case key == last:
			log.Fatal(err)
		case err != nil:
			log.Printf("%s に失敗した: %v", key, err)
			status = 1
		}
	}
}
