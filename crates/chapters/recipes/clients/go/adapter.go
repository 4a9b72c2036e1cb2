// lockcheck のアダプター。引数は、SQL のディレクトリ。
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"os"
	"strconv"
	"strings"
	"time"

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	dir, addr, name := os.Args[1], os.Getenv("LOCK_ADDRS"), os.Getenv("LOCK_NAME")
	ttl := must(time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms"))
	driver, url := "pgx", "postgres://postgres@"+addr+"/postgres?sslmode=disable"
	if strings.HasSuffix(dir, "mysql") {
		driver, url = "mysql", "root@tcp("+addr+")/test"
	}
	db := must(sql.Open(driver, url))
	schema := strings.TrimSpace(string(must(os.ReadFile(dir + "/schema.sql"))))
	for statement := range strings.SplitSeq(strings.TrimSuffix(schema, ";"), ";") {
		statement = strings.ReplaceAll(statement, "demo", name)
		if _, err := db.Exec(statement); err != nil {
			must(db.Exec(statement)) // 同時の CREATE TABLE は、片方が失敗する。
		}
	}
	leases := NewLeases(db, string(must(os.ReadFile(dir+"/lease.sql"))))

	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	can := []string{"renew", "read", "write"}
	out.Encode(map[string]any{"ev": "ready", "v": 1, "kind": "lease", "can": can})
	ctx, lease := context.Background(), Lease{}
	var request struct {
		ID, Value int64
		Op        string
	}
	for in.Decode(&request) == nil {
		reply, err := map[string]any{"id": request.ID, "r": "yes"}, ErrRefused
		switch {
		case request.Op == "acquire":
			var next Lease
			if next, err = leases.Acquire(ctx, name, ttl); err == nil {
				lease, reply["token"] = next, strconv.FormatInt(next.Token, 10)
			}
		case lease == Lease{}: // まだ一度も取得していない。
		case request.Op == "renew":
			err = leases.Renew(ctx, lease, ttl)
		case request.Op == "release":
			err = leases.Release(ctx, lease)
		case request.Op == "read":
			reply["value"], err = leases.Read(ctx, lease, name)
		case request.Op == "write":
			err = leases.Write(ctx, lease, name, request.Value)
		}
		if errors.Is(err, ErrRefused) {
			reply["r"] = "no"
		} else if err != nil {
			reply["r"], reply["msg"] = "unknown", err.Error()
		}
		out.Encode(reply)
	}
}
