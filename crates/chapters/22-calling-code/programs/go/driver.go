// report.go を、テストの指示で 1 手ずつ動かす。やりとりの形は、tests/servers/recorder.rs にある。
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"log"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/go-redsync/redsync/v4"
	pools "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

// event は、値のある出来事である。キーが、出来事の名前になる。
type event = map[string]any

var (
	// 標準入力はソケットなので、書くのにも使う。
	fromTest = json.NewDecoder(os.Stdin)
	toTest   = json.NewEncoder(os.Stdin)
	// 直前の取得に成功したかどうか。SetNX が書き、Eval が読む。
	acquired bool
	// ジョブの最中に起こすこと。例の引数を増やさずに、handle から writeReport に渡す。
	meanwhile func()
)

// tell は出来事を知らせ、次の指示が届くまで止まる。テストと通信できなければ、終了する。
// 指示は、実行する例の名前である。例の途中では続行の合図でしかないので、捨ててよい。
// log の出力もここを通るので、終了するときにログは出せない。
func tell(happened any) (example string) {
	if err := toTest.Encode(happened); err != nil {
		os.Exit(1)
	}
	if err := fromTest.Decode(&example); err != nil {
		os.Exit(1)
	}
	return example
}

// writeReport は、ロックの中で行うジョブである。
func writeReport(ctx context.Context) error {
	// テストが続行の合図を送るまで、ロックを持ったままここで止まる。
	tell("started")
	meanwhile()
	if ctx.Err() != nil {
		tell("cancelled")
	} else {
		tell("finished")
	}
	return ctx.Err()
}

// reportingLog は、例が出したログを、出来事としてテストに知らせる。
type reportingLog struct{}

// Write は、ログの 1 行ごとに呼ばれる。
func (reportingLog) Write(line []byte) (int, error) {
	tell(event{"logged": string(line)})
	return len(line), nil
}

// reportingPool は、redsync に貸す接続を reportingConn で包む。
type reportingPool struct{ pools.Pool }

// reportingConn は、Redis への取得と解放の結果を、テストに知らせる。
type reportingConn struct{ pools.Conn }

// Get は、redsync が取得や解放を送るたびに呼ばれる。
func (p reportingPool) Get(ctx context.Context) (pools.Conn, error) {
	conn, err := p.Pool.Get(ctx)
	return reportingConn{conn}, err
}

// SetNX は、redsync の取得である。
func (c reportingConn) SetNX(name, value string, expiry time.Duration) (bool, error) {
	ok, err := c.Conn.SetNX(name, value, expiry)
	acquired = ok
	switch {
	case err != nil:
		tell(event{"acquire_failed": []string{name, err.Error()}})
	case ok:
		tell(event{"acquired": name})
	default:
		tell(event{"refused": name})
	}
	return ok, err
}

// Eval は、redsync の解放である。どの例も延長しないので、ほかのスクリプトは届かない。
func (c reportingConn) Eval(script *pools.Script, arguments ...any) (any, error) {
	reply, err := c.Conn.Eval(script, arguments...)
	// redsync は、取得に失敗したときにも解放を送る。それは知らせない。
	if !acquired {
		return reply, err
	}
	name := arguments[0] // 解放のスクリプトには、キー、値の順に渡される
	if err != nil {
		tell(event{"release_failed": []any{name, err.Error()}})
	} else {
		tell(event{"released": name})
	}
	return reply, err
}

// libraries は、記録に添える、ライブラリの名前とバージョンである。
func libraries() string {
	// モジュールとしてビルドするので、ビルド情報は必ずある。
	info, _ := debug.ReadBuildInfo()
	versions := map[string]string{}
	for _, module := range info.Deps {
		versions[module.Path] = strings.TrimPrefix(module.Version, "v")
	}
	return "redsync " + versions["github.com/go-redsync/redsync/v4"] +
		"、go-redis " + versions["github.com/redis/go-redis/v9"] +
		"、pgx " + versions["github.com/jackc/pgx/v5"]
}

// handle は、ジョブの最中に起こすことを決めてから、example という名前の例を 1 回実行する。
func handle(example string, rs *redsync.Redsync, db *sql.DB) error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	// 名前の前半が同じ例(cancel_wrong と cancel_right など)には、同じことを起こす。
	var borrowed *sql.Conn // meanwhile が借りた接続。例が解放を終えてから返す
	meanwhile = func() {
		switch {
		case strings.HasPrefix(example, "cancel") && os.Getenv("WHO") == "A":
			// A のリクエストだけをキャンセルする。B は、そのあとで取得できるかを試す。
			cancel()
		case strings.HasPrefix(example, "pool"):
			// ほかのリクエストが、このリクエストの終わりまで接続を 1 本使う。
			conn, err := db.Conn(ctx)
			if err != nil {
				panic(err)
			}
			borrowed = conn
		}
	}

	err := callExample(ctx, example, rs, db)
	if borrowed != nil {
		borrowed.Close()
	}
	return err
}

// callExample は、example という名前の例を、report.go から選んで呼ぶ。
func callExample(ctx context.Context, example string, rs *redsync.Redsync, db *sql.DB) error {
	switch example {
	case "cancel_wrong":
		return releaseWithRequest(ctx, rs)
	case "error_wrong":
		return skipOnAnyError(ctx, rs)
	case "name_wrong":
		return nightly(ctx, rs, nameByPath())
	case "name_right":
		return nightly(ctx, rs, nameByJob("prod"))
	case "pool_wrong":
		return lockOnPool(ctx, db)
	case "pool_right":
		return lockOnConn(ctx, db)
	}
	// 残りの cancel_right と error_right は、どちらも nightly の中にある。
	return nightly(ctx, rs, "report")
}

func main() {
	// slog の既定の出力先は log である。記録が毎回同じになるように、時刻はつけない。
	log.SetFlags(0)
	log.SetOutput(reportingLog{})

	// Redis と PostgreSQL への接続は、どちらも、起きたことを知らせる型で包む。
	client := redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS"), ContextTimeoutEnabled: true})
	locks := redsync.New(reportingPool{goredis.NewPool(client)})
	sql.Register("reporting", reportingDriver{})
	db, err := sql.Open("reporting", database)
	if err != nil {
		panic(err)
	}

	// 起動を知らせたあとは、指示された例を実行しては、その結果を知らせる。
	example := tell(event{"libraries": libraries()})
	for {
		var message any // 成功なら nil のままで、JSON の null になる
		if err := handle(example, locks, db); err != nil {
			message = err.Error()
		}
		example = tell(event{"returned": message})
	}
}
