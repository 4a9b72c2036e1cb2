// lease.go を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"app/lease"

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"
)

var (
	// VARIANT ごとの、リース用の接続のオプション。manual は、わざと誤った設定である。
	variants = map[string]string{"manual": "?autocommit=0"}
	// アプリケーションのプールと、リース専用のプール。
	db      = open(4, "")
	leaseDB = open(2, variants[os.Getenv("VARIANT")])
)

// open は、最大 size 本の接続のプールを作る。options は、MySQL の接続文字列にだけ足す。
func open(size int, options string) *sql.DB {
	user := os.Getenv("DB_USER")
	addr := os.Getenv("LOCK_ADDRS")
	driver, url := "pgx", "postgres://"+user+"@"+addr+"/postgres?sslmode=disable"
	if os.Getenv("DB") == "mysql" {
		driver, url = "mysql", user+"@tcp("+addr+")/test"+options
	}
	pool, err := sql.Open(driver, url)
	if err != nil {
		panic(err)
	}
	pool.SetMaxOpenConns(size)
	return pool
}

// statements は、環境変数 name にある SQL を、文に分ける。
func statements(name string) []string {
	all := strings.Split(os.Getenv(name), ";")
	return all[:len(all)-1] // 最後の ; の後ろに、文はない
}

// say は、どの goroutine から呼んでもよい。1 行を 1 回の Write で書く。
func say(line lease.Values) {
	json.NewEncoder(os.Stdout).Encode(line)
}

// transaction は、アプリケーションのトランザクションの中で body を実行する。
func transaction(ctx context.Context, body func(*sql.Tx) error) error {
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	// TX_BEGIN で変えた設定を戻す。defer は逆順に動くので、Rollback のあと、Close の前になる。
	for _, statement := range statements("TX_END") {
		defer conn.ExecContext(context.WithoutCancel(ctx), statement)
	}

	tx, err := conn.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback() // コミットのあとでは、何もしない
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

// Order は、ジョブが処理する注文である。SQL は、計算の代わりに実行する。
type Order struct {
	ID, SKU, SQL string
	Count        int64
}

var (
	dialects = map[string]*lease.Dialect{"postgres": lease.Postgres, "mysql": lease.MySQL}
	dialect  = dialects[os.Getenv("DB")]
	// 実行中のジョブのリクエスト。
	current atomic.Pointer[request]
)

// pending は、inbox に記録のない注文の ID を返す。
func pending(ctx context.Context) ([]string, error) {
	r := current.Load()
	// 入れ子の取得を試すテストでは、ジョブのリースを持ったまま、もう 1 つ取得する。
	if r.Inner != "" {
		nothing := func(context.Context, *lease.Lease) error { return nil }
		if err := leases.WithLease(ctx, r.options(r.Inner), nothing); err != nil {
			return nil, err
		}
	}

	var ids []string
	for _, order := range r.Orders {
		var done bool // Scan は、件数の 0 と 1 を真偽値に変換する
		row := db.QueryRow("SELECT count(*) FROM inbox WHERE id = '" + order.ID + "'")
		if err := row.Scan(&done); err != nil {
			return nil, err
		}
		if !done {
			ids = append(ids, order.ID)
		}
	}
	return ids, nil
}

// find は、実行中のジョブから注文を探す。id は pending が返したものなので、必ず見つかる。
func find(id string) Order {
	orders := current.Load().Orders
	return orders[slices.IndexFunc(orders, func(it Order) bool { return it.ID == id })]
}

// record は、注文を処理済みとして記録する。id はテストが決めた値なので、そのまま埋め込む。
func record(tx *sql.Tx, id string) error {
	_, err := tx.Exec("INSERT INTO inbox (id) VALUES ('" + id + "')")
	return err
}

// allocate は、引き当てたあとの在庫を返す。本に載せる呼び出しに合わせて、エラーは返さない。
func allocate(stock int64, order Order) int64 {
	db.Exec(order.SQL)
	return stock - order.Count
}

// ANCHOR: call
// dialect は lease.Postgres か lease.MySQL
var leases = lease.Leases{Dialect: dialect, DB: leaseDB}

// job には Name、TTL、Within を指定する
func run(ctx context.Context, job lease.Options) error {
	return leases.RunJob(ctx, job, pending, ship)
}

func ship(ctx context.Context, l *lease.Lease, id string) error {
	order := find(id)
	row, err := l.Read(ctx, "items", lease.Values{"sku": order.SKU})
	if err != nil {
		return err
	}
	stock := allocate(row.Values["stock"].(int64), order)
	return transaction(ctx, func(tx *sql.Tx) error {
		err := l.Write(ctx, tx, row, lease.Values{"stock": stock})
		if err != nil {
			return err
		}
		return record(tx, id)
	})
}

// ANCHOR_END: call

// holding は、acquire で取得して、release まで持ち続けるリースである。
type holding struct {
	*lease.Lease
	row  lease.Row     // 最後に読んだ行
	end  chan bool     // release が、処理を失敗させるかどうかを送る
	done chan struct{} // WithLease が戻ると閉じる
	err  error         // WithLease の結果。done が閉じてから読む
}

// held は、最後に取得したリースである。解放のあとの操作も試せるように、release でも消さない。
var held atomic.Pointer[holding]

// acquire は、別の goroutine で WithLease の処理に入り、release が届くまでそこにとどまる。
func acquire(options lease.Options, reply lease.Values) error {
	// 処理が先に終わっていても release が止まらないように、end には値を 1 つためられる。
	h := &holding{end: make(chan bool, 1), done: make(chan struct{})}
	granted := make(chan bool)
	work := func(ctx context.Context, l *lease.Lease) error {
		h.Lease = l
		reply["token"] = fmt.Sprint(l.Token)
		// 応答の直後に届く操作が使うので、granted を閉じる前に入れる。
		held.Store(h)
		close(granted)
		return h.stay(ctx)
	}
	go func() {
		defer close(h.done)
		// stay がわざと起こした panic を、release の結果にする。
		defer func() {
			if failure := recover(); failure != nil {
				h.err = failure.(error)
			}
		}()
		h.err = leases.WithLease(context.Background(), options, work)
	}()

	// 処理に入らないまま WithLease が戻ったら、取得の失敗である。
	select {
	case <-granted:
		return nil
	case <-h.done:
		return h.err
	}
}

// stay は、リースを失うか、release が届くまで待つ。
func (h *holding) stay(ctx context.Context) error {
	select {
	case <-ctx.Done():
		say(lease.Values{"ev": "lost"})
		return ctx.Err()
	case fail := <-h.end:
		if fail {
			panic(errors.New("わざと失敗"))
		}
		return nil
	}
}

// release は、処理を終わらせ、WithLease が戻るのを待つ。
func (h *holding) release(fail bool) error {
	select {
	case h.end <- fail:
	default: // 前の release の値が、読まれずに残っている
	}
	<-h.done
	return h.err
}

// read は、行を読んで write のために覚え、在庫を reply に入れる。
func (h *holding) read(ctx context.Context, r request, reply lease.Values) error {
	if r.Key == nil {
		r.Key = lease.Values{"sku": r.Name}
	}
	row, err := h.Read(ctx, r.Table, r.Key)
	if err != nil {
		return err
	}
	h.row = row
	reply["value"] = row.Values["stock"]
	return nil
}

// write は、1 つのトランザクションで同じ行を 1 + r.Again 回書き、最後の結果を返す。
func (h *holding) write(ctx context.Context, r request) error {
	changes := lease.Values{r.Column: r.Value}
	return transaction(ctx, func(tx *sql.Tx) error {
		// テストが確かめるのは、書いた行をもう一度書いたときの結果なので、途中の結果は捨てる。
		for range r.Again {
			h.Write(ctx, tx, h.row, changes)
		}
		return h.Write(ctx, tx, h.row, changes)
	})
}

// request は、テストから届く 1 行である。使う項目は、Op によって違う。
type request struct {
	ID          int64
	Op          string
	Name        string       // リースの名前。Key がなければ、読む行の sku にも使う
	TTL, Within int          // acquire、job: ミリ秒
	Orders      []Order      // job: 処理する注文
	Inner       string       // job: 入れ子に取るリースの名前。空なら取らない
	Table       string       // read: 読むテーブル
	Key         lease.Values // read: 読む行のキー
	Column      string       // write: 書くカラム
	Value       int64        // write: 書く値
	Again       int64        // write: 同じ行を書き直す回数
	Fail        bool         // release: 処理を panic で終える
}

// options は、r の TTL と Within で、name のリースを取る設定を返す。
func (r request) options(name string) lease.Options {
	return lease.Options{
		Name:   name,
		TTL:    time.Duration(r.TTL) * time.Millisecond,
		Within: time.Duration(r.Within) * time.Millisecond,
	}
}

// serve は、r の操作を行い、返す値を reply に入れる。
func serve(r request, reply lease.Values) error {
	ctx := context.Background()
	switch r.Op {
	case "acquire":
		return acquire(r.options(r.Name), reply)
	case "job":
		current.Store(&r)
		return run(ctx, r.options(r.Name))
	}

	// 残りは、acquire で取得したリースへの操作である。
	h := held.Load()
	if h == nil {
		return lease.ErrLost
	}
	switch r.Op {
	case "release":
		return h.release(r.Fail)
	case "check":
		return h.Check()
	case "read":
		return h.read(ctx, r, reply)
	case "write":
		return h.write(ctx, r)
	}
	return errors.New("知らない操作: " + r.Op)
}

// classify は、エラーを、応答の結果と、ほかの言語にそろえた種類の名前にする。
func classify(err error) (result, kind string) {
	switch {
	case errors.Is(err, lease.ErrFailed):
		return "unknown", "Failed"
	case errors.Is(err, lease.ErrBusy):
		return "no", "Busy"
	case errors.Is(err, lease.ErrLost):
		return "no", "Lost"
	case errors.Is(err, lease.ErrConflict):
		return "no", "Conflict"
	}
	return "unknown", "error"
}

// answer は、r の操作を行い、成否を応答する。
func answer(r request) {
	reply := lease.Values{"id": r.ID, "r": "yes"}
	if err := serve(r, reply); err != nil {
		result, kind := classify(err)
		reply["r"] = result
		reply["msg"] = kind + ": " + err.Error()
	}
	say(reply)
}

// main は、テーブルを用意してから、標準入力のリクエストを 1 行ずつ受け付ける。
func main() {
	// ほかのプロセスが先に済ませた文は失敗するが、それでよい。
	for _, statement := range statements("SETUP") {
		db.Exec(strings.ReplaceAll(statement, "{name}", os.Getenv("LOCK_NAME")))
	}

	can := []string{"check", "lost", "read", "write"}
	say(lease.Values{"ev": "ready", "v": 1, "kind": "auto", "can": can})

	ttl, err := strconv.Atoi(os.Getenv("LOCK_TTL_MS"))
	if err != nil {
		panic(err)
	}
	input := json.NewDecoder(os.Stdin)
	for {
		// リクエストにない項目は、この値になる。
		r := request{
			Name:   os.Getenv("LOCK_NAME"),
			TTL:    ttl,
			Within: 600_000, // テストの途中では過ぎない長さ
			Table:  "items",
			Column: "stock",
		}
		if err := input.Decode(&r); err != nil {
			return // テストが標準入力を閉じたか、読めない行が届いた
		}
		// 取得やジョブが止まっている間も、次のリクエストを受け付ける。
		go answer(r)
	}
}
