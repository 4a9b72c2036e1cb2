// lease.go を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。
package main

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"app/lease"

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"
)

var (
	db, leaseDB = open(4, ""), open(2, map[string]string{"manual": "?autocommit=0"}[os.Getenv("VARIANT")])
	errMeant    = errors.New("わざと失敗")
	output      sync.Mutex
)

func open(size int, options string) *sql.DB {
	user, addr := os.Getenv("DB_USER"), os.Getenv("LOCK_ADDRS")
	driver, url := "pgx", "postgres://"+user+"@"+addr+"/postgres?sslmode=disable"
	if os.Getenv("DB") == "mysql" {
		driver, url = "mysql", user+"@tcp("+addr+")/test"+options
	}
	db, err := sql.Open(driver, url)
	if err != nil {
		panic(err)
	}
	db.SetMaxOpenConns(size)
	return db
}

func statements(name string) []string {
	all := strings.Split(os.Getenv(name), ";")
	return all[:len(all)-1]
}

func say(line lease.Values) {
	output.Lock()
	defer output.Unlock()
	json.NewEncoder(os.Stdout).Encode(line)
}

func transaction(ctx context.Context, body func(*sql.Tx) error) error {
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	for _, statement := range statements("TX_END") {
		defer conn.ExecContext(context.WithoutCancel(ctx), statement)
	}
	tx, err := conn.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	for _, statement := range statements("TX_BEGIN") {
		if _, err := tx.Exec(statement); err != nil {
			return err
		}
	}
	if err := body(tx); err != nil {
		return err
	}
	return tx.Commit()
}

type Order struct {
	ID, SKU   string
	Count, Ms int64
}

type Orders struct {
	all     []Order
	Current Order
	Err     error
}

func (o *Orders) Next() bool {
	for _, o.Current = range o.all {
		var done bool
		query := "SELECT count(*) FROM inbox WHERE id = '" + o.Current.ID + "'"
		if o.Err = db.QueryRow(query).Scan(&done); o.Err != nil || !done {
			return o.Err == nil
		}
	}
	return false
}

func (o *Orders) Record(tx *sql.Tx) error {
	_, err := tx.Exec("INSERT INTO inbox (id) VALUES ('" + o.Current.ID + "')")
	return err
}

func allocate(stock int64, order Order) int64 {
	time.Sleep(time.Duration(order.Ms) * time.Millisecond)
	return stock - order.Count
}

// ANCHOR: call
var leases = lease.New(leaseDB) // *sql.DB

func run(ctx context.Context, name string, ttl time.Duration,
	orders *Orders) error {
	return leases.WithLease(ctx, name, ttl, orders.ship)
}

func (orders *Orders) ship(ctx context.Context, l *lease.Lease) error {
	for orders.Next() {
		row, err := l.Read(ctx, "items", "sku", orders.Current.SKU)
		if err != nil {
			return err
		}
		stock := allocate(row.Values["stock"].(int64), orders.Current)
		err = transaction(ctx, func(tx *sql.Tx) error {
			err := l.Write(ctx, tx, row, lease.Values{"stock": stock})
			if err != nil {
				return err
			}
			return orders.Record(tx)
		})
		if err != nil && !errors.Is(err, lease.ErrConflict) {
			return err
		}
	}
	return orders.Err
}

// ANCHOR_END: call

type holding struct {
	*lease.Lease
	row  lease.Row
	end  chan bool
	done chan struct{}
	err  error
}

var held atomic.Pointer[holding]

func acquire(name string, ttl time.Duration, reply lease.Values) error {
	h, granted := &holding{end: make(chan bool, 1), done: make(chan struct{})}, make(chan bool)
	work := func(ctx context.Context, l *lease.Lease) error {
		h.Lease, reply["token"] = l, fmt.Sprint(l.Token)
		held.Store(h)
		close(granted)
		select {
		case <-ctx.Done():
			say(lease.Values{"ev": "lost"})
			return ctx.Err()
		case fail := <-h.end:
			if fail {
				panic(errMeant)
			}
			return nil
		}
	}
	go func() {
		defer close(h.done)
		defer func() {
			if failure := recover(); failure != nil {
				h.err = failure.(error)
			}
		}()
		h.err = leases.WithLease(context.Background(), name, ttl, work)
	}()
	select {
	case <-granted:
		return nil
	case <-h.done:
		return h.err
	}
}

type request struct {
	ID, Value, TTL          int64
	Op, Name, Table, Column string
	Fail                    bool
	Orders                  []Order
}

func serve(r request, reply lease.Values) error {
	ms, _ := strconv.ParseInt(os.Getenv("LOCK_TTL_MS"), 10, 64)
	name, ttl := cmp.Or(r.Name, os.Getenv("LOCK_NAME")), time.Duration(cmp.Or(r.TTL, ms))*time.Millisecond
	ctx, h, orders := context.Background(), held.Load(), &Orders{all: r.Orders}
	switch {
	case r.Op == "acquire":
		return acquire(name, ttl, reply)
	case r.Op == "job":
		return run(ctx, name, ttl, orders)
	case r.Op == "nested":
		return transaction(ctx, func(tx *sql.Tx) error {
			return cmp.Or(leases.WithLease(ctx, name, ttl, func(ctx context.Context, l *lease.Lease) error {
				row, err := l.Read(ctx, "items", "sku", name)
				return cmp.Or(err, l.Write(ctx, tx, row, lease.Values{"stock": 0}))
			}), errMeant)
		})
	case h == nil:
		return lease.ErrLost
	case r.Op == "release":
		select {
		case h.end <- r.Fail:
		default:
		}
		<-h.done
		return h.err
	case r.Op == "check":
		return h.Check()
	case r.Op == "ship":
		return orders.ship(ctx, h.Lease)
	case r.Op == "bare":
		return h.Write(ctx, db, h.row, lease.Values{"stock": 0})
	case r.Op == "write":
		changes := lease.Values{cmp.Or(r.Column, "stock"): r.Value}
		return transaction(ctx, func(tx *sql.Tx) error { return h.Write(ctx, tx, h.row, changes) })
	}
	row, err := h.Read(ctx, cmp.Or(r.Table, "items"), cmp.Or(r.Column, "sku"), name)
	if err == nil {
		h.row, reply["value"] = row, row.Values["stock"]
	}
	return err
}

func answer(r request) {
	reply := lease.Values{"id": r.ID, "r": "yes"}
	if err := serve(r, reply); err != nil {
		reply["r"], reply["msg"] = "unknown", "error: "+err.Error()
		for kind, it := range map[string]error{"Busy": lease.ErrBusy, "Lost": lease.ErrLost, "Conflict": lease.ErrConflict} {
			if errors.Is(err, it) {
				reply["r"], reply["msg"] = "no", kind+": "+err.Error()
			}
		}
		if errors.Is(err, lease.ErrMissing) {
			reply["msg"] = "Missing: " + err.Error()
		}
	}
	say(reply)
}

func main() {
	for _, statement := range statements("SETUP") {
		db.Exec(strings.ReplaceAll(statement, "{name}", os.Getenv("LOCK_NAME")))
	}
	say(lease.Values{"ev": "ready", "v": 1, "kind": "auto", "can": []string{"check", "lost", "read", "write"}})
	for in := json.NewDecoder(os.Stdin); ; {
		var r request
		if in.Decode(&r) != nil {
			return
		}
		go answer(r)
	}
}
