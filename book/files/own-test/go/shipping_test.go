package shop

import (
	"context"
	_ "embed"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/jackc/pgx/v5"
	"github.com/redis/go-redis/v9"
)

//go:embed schema.sql
var schema string

type pausingTracer struct{}

func (pausingTracer) TraceQueryStart(
	ctx context.Context, _ *pgx.Conn, query pgx.TraceQueryStartData,
) context.Context {
	if strings.Contains(query.SQL, "SET stock") {
		pause()
	}
	return ctx
}

func (pausingTracer) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

func address(t *testing.T, name string) string {
	if os.Getenv(name) == "" {
		t.Fatal(name, "にテスト用の接続先を入れる")
	}
	return os.Getenv(name)
}

func connect(t *testing.T) *pgx.Conn {
	config, err := pgx.ParseConfig(address(t, "RACE_DATABASE_URL"))
	must(t, err)
	config.Tracer = pausingTracer{}
	config.ConnectTimeout = wait
	config.RuntimeParams["lock_timeout"] = "20s"
	db, err := pgx.ConnectConfig(t.Context(), config)
	must(t, err)
	t.Cleanup(func() { db.Close(context.Background()) })
	return db
}

func order(t *testing.T, cache *redis.Client, quantity int) *worker {
	db := connect(t)
	return start(t, func() error {
		err := Ship(t.Context(), db, redsync.New(goredis.NewPool(cache)), quantity)
		if errors.Is(err, ErrConflict) {
			return nil
		}
		return err
	})
}

func TestPausedHolderBFirst(t *testing.T) { race(t, "B") }
func TestPausedHolderAFirst(t *testing.T) { race(t, "A") }

func race(t *testing.T, first string) {
	ctx, db := t.Context(), connect(t)
	options, err := redis.ParseURL(address(t, "RACE_REDIS_URL"))
	must(t, err)
	cache := redis.NewClient(options)
	must(t, cache.Del(ctx, "lock:demo:42").Err())
	_, err = db.Exec(ctx, schema)
	must(t, err)

	a := order(t, cache, 3)
	if !a.isPaused {
		t.Fatal("A が書き込みの直前まで来ない")
	}
	if cache.Del(ctx, "lock:demo:42").Val() == 0 {
		t.Fatal("ロックのキーがない")
	}
	b := order(t, cache, 5)
	if first == "B" {
		b.resume()
		a.resume()
	} else {
		a.resume()
		b.resume()
	}
	a.finish(t)
	b.finish(t)

	var stock, shipped int
	const totals = `SELECT stock,
		(SELECT coalesce(sum(quantity), 0) FROM demo_shipments) FROM demo_items`
	must(t, db.QueryRow(ctx, totals).Scan(&stock, &shipped))
	if shipped == 0 {
		t.Fatal("何も出荷されていない")
	}
	if stock != 100-shipped {
		t.Fatalf("%d 個出荷して、在庫が %d", shipped, stock)
	}
}
