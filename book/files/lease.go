// Package lease は、PostgreSQL か MySQL の 1 行をリースにして、バッチを 1 台で最後まで動かす。
//
// 『動かして学ぶ分散ロック』のレシピ、バージョン 3.0.0。SPDX-License-Identifier: MIT OR Apache-2.0
// Go 1.23 以上の database/sql で動く。pgx/v5/stdlib 5.13(PostgreSQL 15)と、
// go-sql-driver/mysql 1.11(MySQL 8.4、InnoDB)で確かめた。
//
//	leases := lease.Leases{Dialect: lease.Postgres, DB: leaseDB}
//	job := lease.Options{Name: "shipping", TTL: 30 * time.Second, Within: 10 * time.Minute}
//	err := leases.RunJob(ctx, job, unshippedIDs,
//		func(ctx context.Context, l *lease.Lease, orderID string) error {
//			row, err := l.Read(ctx, "items", lease.Values{"sku": "X"})
//			// (アプリケーションのトランザクション tx を始める)
//			err = l.Write(ctx, tx, row, lease.Values{"stock": row.Values["stock"].(int64) - 3})
//			// (orderID を主キーとする記録を INSERT して、コミットする。エラーならロールバックする)
//		})
//
// テーブルは lease-postgres.sql か lease-mysql.sql で作る。
// 守るテーブルには、fence_token と version を足す(どちらも BIGINT NOT NULL DEFAULT 0)。
// その行を書くほかのコードも、version を 1 増やす。
// 読んだ値から計算して書くコードは、さらに version を比べるか、FOR UPDATE で読む。
// アプリケーションのトランザクションには、ロック待ちとアイドルのタイムアウトをつける。
// つけないと、COMMIT の前に止まった持ち主が、行をロックし続ける。
package lease

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Dialect は、データベースによって違う文である。:名前 には値が、{名前} には検査した識別子が入る。
type Dialect struct{ quote, create, acquire, renew, register, start, finish string }

var (
	Postgres = &Dialect{
		quote:  `"`,
		create: "INSERT INTO leases (name) VALUES (:name) ON CONFLICT DO NOTHING",
		acquire: `UPDATE leases SET holder = :holder, token = token + 1,
			expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
			WHERE name = :name AND expires_at <= clock_timestamp()`,
		renew: `UPDATE leases SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
			WHERE name = :name AND holder = :holder AND expires_at > clock_timestamp()`,
		// set_config は、この文のロック待ちを limit より短い 2 秒で打ち切る。
		// 打ち切らないと、タイムアウトした文がサーバーで待ち続け、接続を使い切る。
		register: `UPDATE {table} SET fence_token = :token
			FROM set_config('lock_timeout', '2s', true)
			WHERE {key} AND fence_token < :token`,
		start:  "INSERT INTO job_runs (id, name) VALUES (:run, :name) ON CONFLICT DO NOTHING",
		finish: "UPDATE job_runs SET finished_at = now(), error = :error WHERE id = :run",
	}
	MySQL = &Dialect{
		quote:  "`",
		create: "INSERT IGNORE INTO leases (name) VALUES (:name)",
		acquire: `UPDATE leases SET holder = :holder, token = token + 1,
			expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
			WHERE name = :name AND expires_at <= UTC_TIMESTAMP(6)`,
		renew: `UPDATE leases SET expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
			WHERE name = :name AND holder = :holder AND expires_at > UTC_TIMESTAMP(6)`,
		// ロック待ちの上限は、文には書かず、リース用の接続に設定する。
		register: "UPDATE {table} SET fence_token = :token WHERE {key} AND fence_token < :token",
		start:    "INSERT IGNORE INTO job_runs (id, name) VALUES (:run, :name)",
		finish: "" +
			"UPDATE job_runs SET finished_at = UTC_TIMESTAMP(6), error = :error WHERE id = :run",
	}
)

const releaseSQL = "" +
	"UPDATE leases SET holder = NULL, expires_at = DEFAULT WHERE name = :name AND holder = :holder"

const catchUpSQL = "" +
	"UPDATE leases SET token = :seen WHERE name = :name AND holder = :holder AND token < :seen"

const (
	tokenSQL = "SELECT token FROM leases WHERE name = :name AND holder = :holder"
	readSQL  = "SELECT * FROM {table} WHERE {key}"
	writeSQL = `UPDATE {table} SET {changes} version = version + 1
		WHERE {key} AND fence_token = :token AND version = :version`

	maxTries = 5                      // 1 つの注文を、あきらめるまでに試す回数
	limit    = 3 * time.Second        // リース用の接続での 1 つの操作を、あきらめるまでの時間
	pause    = 100 * time.Millisecond // その操作をリトライする間隔
	backoff  = time.Second            // 取得や注文をやり直すまでに待つ時間の目安

	renewalsPerTTL = 3  // TTL の間に延長する回数
	stopPercent    = 80 // 延長できないまま、中止を知らせる時点(TTL の %)

	maxNameBytes = 200
	minTTL       = time.Second
	maxTTL       = time.Hour

	addColumns = "守るテーブルには、fence_token と version を BIGINT NOT NULL DEFAULT 0 で足す"
)

// errors.Is で見分ける。
var (
	// 人に知らせる。
	ErrFailed = errors.New("ジョブを終えられない")
	// 使い方か設定の誤り。やり直しても変わらない。
	ErrRefused = errors.New("実行できない")
	// これも、やり直しても変わらない。
	ErrMissing = fmt.Errorf("%w: 行がない", ErrRefused)
	// ロールバックして、Read からやり直す。
	ErrConflict = errors.New("読んだあとで行が変わった")
	// 処理は始めていない。
	ErrBusy = errors.New("ほかに持ち主がいる")
	// 理由はメッセージにある。
	ErrLost = errors.New("リースを失った")
	// 待てば直りうる。
	ErrUnavailable = errors.New("データベースが応答しないか、ロックが空かない")
)

// PostgreSQL の SQLSTATE と MySQL のエラー番号ごとの、種類と直し方。
var known = []struct {
	codes []string
	kind  error
}{
	{[]string{"42P01", "1146"},
		refuse("テーブルがない。leases と job_runs は、レシピの SQL で作る")},
	{[]string{"42703", "1054"}, refuse("カラムがない。名前を確かめる。" + addColumns)},
	{[]string{"42501", "1142", "1143"},
		refuse("権限がない。SELECT、INSERT、UPDATE を GRANT する")},
	{[]string{"22P02", "42804", "42883", "1292"},
		refuse("値の型が、カラムと合わない")},
	{[]string{"42601", "1064"}, refuse("Dialect が、データベースと合わない")},
	{[]string{"55P03", "1205"},
		fmt.Errorf("%w: 行のロックが空かない。開いたままのトランザクションを調べる",
			ErrUnavailable)},
	{[]string{"40001", "40P01", "1213"}, ErrConflict},
}

// Values は、カラムの名前と値である。
type Values map[string]any

// Row は、Read が返す行である。1 回の Write にだけ使える。
type Row struct {
	Values  Values // 整数は int64 で、MySQL の文字列は []byte である
	table   string
	key     Values
	version int64
	lease   *Lease
}

// Options は、取るリースと、その使い方を指定する。Name が同じ処理どうしが、リースを取り合う。
// TTL は、延長がないときに失効するまでの時間である。Within は、待つ時間も含めた全体の上限である。
type Options struct {
	Name        string
	TTL, Within time.Duration
}

// Leases は、リースを置くデータベースで、RunJob と WithLease の入り口である。
// goroutine の間で共有してよい。処理が接続を使い切ると延長できないので、
// DB はアプリケーションとは別のプールにする。pgxpool からは、stdlib.OpenDBFromPool で作れる。
type Leases struct {
	Dialect *Dialect
	DB      *sql.DB
}

type (
	// Pending は、記録のない注文の ID を、プライマリから読んですべて返す。
	Pending func(context.Context) ([]string, error)
	// Handle は、Write と注文の記録を 1 つのトランザクションでコミットする。
	// 記録は ID を主キーとする INSERT にする。
	Handle func(context.Context, *Lease, string) error

	// heldKey は、その名前のリースを持っていることを ctx に記すキーである。入れ子の検出に使う。
	heldKey string
)

// RunJob は、すべての注文を 1 回ずつ処理して nil を返すか、
// Within(と記録の limit)までに ErrFailed を返す。
// pending と handle は別の goroutine で呼び、時間が来たら、戻るのを待たない。
// その panic も ErrFailed にする。
func (s Leases) RunJob(ctx context.Context, o Options, pending Pending, handle Handle) error {
	if err := s.validate(ctx, o); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, o.Within, lost("保持できる時間(Within)を過ぎた"))
	defer cancel()
	j := &job{Leases: s, Options: o, pending: pending, handle: handle, runID: newID(),
		failures: map[string]int{}, settled: map[string]bool{}, reasons: map[string]error{}}
	err := j.keepTrying(ctx)
	args := j.args() // 成功なら error を足さない。マップにない名前は NULL になる
	if err != nil {
		err = fmt.Errorf("%w: %s: %w", ErrFailed, o.Name, err)
		args["error"] = err.Error()
	}
	detached := context.WithoutCancel(ctx) // 期限を過ぎていても、結果は記録する
	_, cause := s.run(detached, args, nil, releaseSQL, s.Dialect.start, s.Dialect.finish)
	if cause != nil {
		slog.Warn("ジョブの結果を記録できない", "name", o.Name, "error", cause)
	}
	return err
}

// WithLease は、リースを 1 回だけ取りにいき、最長 Within まで延長しながら work を実行する。
// 待たず、やり直さず、記録もしない。リースを失うか期限が近づくと、work の ctx をキャンセルする。
func (s Leases) WithLease(
	ctx context.Context, o Options, work func(context.Context, *Lease) error,
) error {
	if err := s.validate(ctx, o); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, o.Within, lost("保持できる時間(Within)を過ぎた"))
	defer cancel()
	return s.hold(ctx, o, newID(), work)
}

func (s Leases) validate(ctx context.Context, o Options) error {
	switch {
	case s.Dialect == nil || s.DB == nil:
		return refuse("Leases には、Dialect と DB を指定する")
	case o.Name == "" || len(o.Name) > maxNameBytes:
		return refuse("リースの名前は、1〜200 バイトにする")
	case o.TTL < minTTL || o.TTL > maxTTL || o.Within <= 0:
		return refuse("TTL は 1 秒から 1 時間までにし、Within も指定する")
	case ctx.Value(heldKey(o.Name)) != nil:
		return refuse("同じ名前のリースは入れ子にできない。外側の Lease を渡して使う")
	}
	return nil
}

// job は、RunJob の 1 回の実行である。期限まで、リースを取り直しては残りの注文を処理する。
type job struct {
	Leases
	Options
	pending  Pending
	handle   Handle
	runID    string           // job_runs の id
	holder   string           // 直前の試行のリース。空のうちは、何も解放されない
	failures map[string]int   // 注文ごとの、失敗した回数
	settled  map[string]bool  // 成功か ErrRefused で結果が決まり、もう試さない注文
	reasons  map[string]error // 注文ごとの、pending に残っている理由

	// 期限を過ぎたときに ErrFailed のメッセージに入れる文字列。drain の goroutine も書く。
	step      atomic.Value
	lastError atomic.Value
}

// args は、文の :名前 に入る値を返す。
func (j *job) args() Values {
	return Values{"name": j.Name, "run": j.runID, "holder": j.holder}
}

// keepTrying は、成功するか、ErrRefused になるか、ctx が終わるまで、attempt を繰り返す。
func (j *job) keepTrying(ctx context.Context) error {
	for ctx.Err() == nil {
		err := j.attempt(ctx)
		if err == nil || errors.Is(err, ErrRefused) {
			return err
		}
		j.note(ctx, err)
		sleep(ctx, backoff)
	}
	return fmt.Errorf("時間内に終わらない(%w)。最後に始めた処理: %v。最後のエラー: %v",
		ctx.Err(), cmp.Or(j.step.Load(), "リースの取得"), cmp.Or(j.lastError.Load(), "なし"))
}

// attempt は、リースを 1 回取り、別の goroutine で残りの注文を処理する。待つのは期限までである。
func (j *job) attempt(ctx context.Context) error {
	// 障害で解放できなかった前回のリースを先に解放すれば、その失効を待たずに済む。
	if _, err := j.run(ctx, j.args(), nil, releaseSQL, j.Dialect.start); err != nil {
		return err
	}
	holder := newID()
	j.holder = holder
	done := make(chan error, 1)
	go func() { done <- j.hold(ctx, j.Options, holder, j.drain) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// drain は、pending が空になるまで処理する。もう試さない注文だけが残ったら、ErrRefused を返す。
func (j *job) drain(ctx context.Context, l *Lease) (err error) {
	defer func() { // この goroutine の panic は、呼び出し元では recover できない
		if cause := recover(); cause != nil {
			err = refuse("panic: %v\n%s", cause, debug.Stack())
		}
	}()
	isOpen := func(id string) bool { return !j.settled[id] && j.failures[id] < maxTries }
	for {
		// このループは期限のあとも動く。ErrFailed で知らせる、中断した注文の step を上書きしない。
		if ctx.Err() == nil {
			j.step.Store("pending")
		}
		orders, err := j.pending(ctx)
		if err != nil || len(orders) == 0 {
			return err
		}
		if !slices.ContainsFunc(orders, isOpen) {
			return refuse("%d 件の注文をあきらめた: %s(%w)",
				len(orders), orders[0], j.reasons[orders[0]])
		}
		for _, id := range orders {
			if err := l.Check(); err != nil {
				return err
			}
			if isOpen(id) {
				j.tryOrder(ctx, l, id)
			}
		}
	}
}

// tryOrder は、注文を 1 回処理し、その結果から、もう一度試すかどうかを記録する。
func (j *job) tryOrder(ctx context.Context, l *Lease, id string) {
	j.step.Store("注文 " + id)
	started := time.Now()
	err := j.handle(ctx, l, id)
	if err == nil {
		// 記録を忘れた handle や、古い値を返す pending に、同じ注文を繰り返させない。
		j.settled[id] = true
		j.reasons[id] = errors.New("処理したのに pending に残っている。注文の記録を確かめる")
		return
	}
	if reason := l.Check(); reason != nil {
		err = reason // context.Canceled だけでは、理由が分からない
	}
	j.reasons[id] = err
	j.note(ctx, fmt.Errorf("注文 %s: %w", id, err))
	switch {
	case errors.Is(err, ErrRefused):
		j.settled[id] = true
	case errors.Is(err, ErrBusy), errors.Is(err, ErrLost), errors.Is(err, ErrUnavailable):
		sleep(ctx, backoff) // 注文のせいではないので、数えない
	default:
		j.failures[id]++
		sleep(ctx, rand.N(backoff+2*time.Since(started))) // 競合した相手が、計算を終えられる長さ
	}
}

// note は、最後のエラーを覚えて、ログに出す。ctx の終了後のエラーと、直前と同じエラーは無視する。
func (j *job) note(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}
	previous := j.lastError.Swap(err.Error())
	if previous != err.Error() {
		slog.Warn("ジョブでエラーが起きた", "name", j.Name, "error", err)
	}
}

// Lease は、handle と work が受け取る。その中の goroutine で共有してよい。
type Lease struct {
	Token int64 // フェンシングトークン

	leases  Leases
	args    Values // 文の :名前 に入る値。holder はこの取得に固有の ID で、token は acquire が足す
	ttl     time.Duration
	renewal atomic.Pointer[renewal]
	held    context.Context
	lose    context.CancelCauseFunc
}

// renewal は、最後に成功した延長を送った時刻と、そのあとの延長のエラーである。
type renewal struct {
	sent time.Time
	err  error
}

// hold は、取得し、延長しながら work を実行して、最後に解放する。
func (s Leases) hold(
	ctx context.Context, o Options, holder string, work func(context.Context, *Lease) error,
) error {
	args := Values{"name": o.Name, "holder": holder, "ms": o.TTL.Milliseconds()}
	l := &Lease{leases: s, ttl: o.TTL, args: args}
	l.held, l.lose = context.WithCancelCause(context.WithValue(ctx, heldKey(o.Name), true))
	l.renewal.Store(&renewal{sent: time.Now()}) // 期限は、リクエストを送る前から数える
	defer l.release()                           // 応答のなかった取得も、成功していたかもしれない
	if err := l.acquire(); err != nil {
		return err
	}
	go l.keepRenewing()
	if err := work(l.held, l); err != nil {
		return errors.Join(context.Cause(l.held), err)
	}
	return nil
}

func (l *Lease) acquire() error {
	dialect := l.leases.Dialect
	// 応答を失ってリトライしても、holder で自分の取得だと分かる。
	got, err := l.leases.run(l.held, l.args, nil, dialect.create, dialect.acquire, tokenSQL)
	if err != nil {
		return err
	}
	if len(got.rows) == 0 {
		return ErrBusy
	}
	l.Token, err = integer(got.rows[0]["token"])
	if err != nil {
		return err
	}
	l.args["token"] = l.Token
	return l.Check() // 取得に時間がかかると、もう期限が近いことがある
}

// Check は、続けてはいけなければ、その理由を返す。長い計算の区切りで呼ぶ。
func (l *Lease) Check() error {
	if time.Now().After(l.stopAt()) {
		cause := cmp.Or(l.renewal.Load().err, errors.New("応答がないか、プロセスが止まっていた"))
		l.lose(lost("期限が近いのに、延長できていない(%v)", cause))
	}
	return context.Cause(l.held)
}

// Read は、主キーが key の行に、トークンを登録してから読む。key には、複数のカラムも書ける。
// リース用の接続を使うので、コミット済みの値しか見えない。トランザクションを始める前に呼ぶ。
func (l *Lease) Read(ctx context.Context, table string, key Values) (Row, error) {
	if err := l.Check(); err != nil {
		return Row{}, err
	}
	row := Row{table: table, key: maps.Clone(key), lease: l}
	seen, err := l.load(ctx, &row, l.leases.Dialect.register, readSQL)
	if seen > l.Token {
		// まだ持ち主なら、登録したのは別の名前のリースである。次の取得で、そのトークンを追い越す。
		// 失敗しても、次の取得のあとの Read がやり直すので、エラーは捨てる。
		_, _ = l.leases.run(ctx, with(l.args, "seen", seen), nil, catchUpSQL)
		l.lose(lost("行のトークン %d が、自分の %d より新しい", seen, l.Token))
	}
	if reason := l.Check(); reason != nil {
		return row, reason
	}
	return row, err
}

// Write は、Read した行が読んだときのままなら、呼び出し元のトランザクション tx の中で書き換える。
// コミットもロールバックもしないので、エラーなら呼び出し元がロールバックする。
func (l *Lease) Write(ctx context.Context, tx *sql.Tx, row Row, changes Values) error {
	_, hasVersion := changes["version"]
	_, hasToken := changes["fence_token"]
	if row.lease != l || hasVersion || hasToken {
		return refuse(
			"Write には、同じリースで Read した行を渡し、version と fence_token は指定しない")
	}
	if err := l.Check(); err != nil {
		return err
	}
	args := with(l.args, "version", row.version)
	text, params, err := l.leases.Dialect.bind(writeSQL, args, &row, changes)
	if err != nil {
		return err
	}
	count, err := affected(tx.ExecContext(ctx, text, params...))
	if err != nil {
		return explain(err)
	}
	if count != 1 {
		return l.whyUnwritten(ctx, row)
	}
	return nil
}

// whyUnwritten は、コミット済みの行を読み直し、Write が書けなかった理由を返す。
func (l *Lease) whyUnwritten(ctx context.Context, row Row) error {
	committed := row
	token, err := l.load(ctx, &committed, readSQL)
	if err != nil {
		return err
	}
	if token != l.Token || committed.version != row.version {
		return fmt.Errorf("%w: %s の %v", ErrConflict, row.table, row.key)
	}
	// ほかの誰も変えていないので、原因は呼び出し元のトランザクションにある。
	return refuse(
		"同じ行を 2 回書いたか、Read より先にトランザクションを始めた。明細は行ごとに合計する")
}

// load は、row に値を読み込んで、行のトークンを返す。
func (l *Lease) load(ctx context.Context, row *Row, statements ...string) (int64, error) {
	got, err := l.leases.run(ctx, l.args, row, statements...)
	switch {
	case err != nil:
		return 0, err
	case len(got.rows) == 0:
		return 0, fmt.Errorf("%w: %s の %v", ErrMissing, row.table, row.key)
	case len(got.rows) > 1:
		return 0, refuse("%s の %v は一意でない。主キーのカラムをすべて渡す", row.table, row.key)
	}
	row.Values = got.rows[0]
	row.version, err = integer(row.Values["version"])
	if err != nil {
		return 0, err
	}
	return integer(row.Values["fence_token"])
}

// stopAt は、延長できないまま、処理に中止を知らせる時刻である。
func (l *Lease) stopAt() time.Time { return l.renewal.Load().sent.Add(l.ttl * stopPercent / 100) }

// keepRenewing は、リースを失うか解放するまで、延長を繰り返す。
func (l *Lease) keepRenewing() {
	for {
		last := l.renewal.Load().sent
		sleep(l.held, max(l.ttl/renewalsPerTTL-time.Since(last), pause))
		if l.Check() != nil {
			return
		}
		sent := time.Now()
		ctx, cancel := context.WithDeadline(l.held, l.stopAt())
		got, err := l.leases.run(ctx, l.args, nil, l.leases.Dialect.renew)
		cancel()
		switch {
		case err != nil:
			l.renewal.Store(&renewal{last, err})
		case got.count == 1:
			l.renewal.Store(&renewal{sent, nil})
		default:
			l.lose(lost("延長を拒否された。失効したか、手で解放された"))
		}
	}
}

// release は、延長と処理に中止を知らせてから解放する。失敗は、ログに出すだけである。
func (l *Lease) release() {
	reason := context.Cause(l.held)
	l.lose(lost("処理は、もう終わっている"))
	_, err := l.leases.run(context.WithoutCancel(l.held), l.args, nil, releaseSQL)
	if err := errors.Join(reason, err); err != nil {
		slog.Warn("リースを途中で失ったか、解放できない", "name", l.args["name"], "error", err)
	}
}

// result の rows は SELECT が読んだ行、count はほかの文が更新した行の数である。
type result struct {
	rows  []Values
	count int64
}

// run は、1 文ずつコミットし、最後の結果を返す。2 回届いても、遅れて届いても害のない文だけを渡す。
// row は {table} と {key} に埋める行で、それらを含まない文には nil を渡す。
func (s Leases) run(
	ctx context.Context, args Values, row *Row, statements ...string,
) (got result, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	deadline, _ := ctx.Deadline()
	for len(statements) > 0 {
		got, err = s.send(ctx, statements[0], args, row)
		// キャンセルされたコミットは、同期レプリカに届いていなくても成功を返すことがある。
		if err == nil {
			err = ctx.Err()
		}
		err = explain(err)
		switch {
		case err == nil:
			statements = statements[1:]
		case errors.Is(err, ErrRefused):
			return got, err
		// リトライには、待つための pause と、応答を受け取るための pause を見込む。
		case ctx.Err() != nil || time.Until(deadline) <= 2*pause:
			return got, fmt.Errorf(
				"%w: 成否は分からない。サーバーが動いているか、接続の設定とロックを調べる。"+
					"Read はトランザクションの前に呼ぶ(%v)",
				ErrUnavailable, err)
		default:
			sleep(ctx, pause)
		}
	}
	return got, nil
}

// send は、リース用の接続で 1 つの文を実行する。リトライは run が行う。
func (s Leases) send(
	ctx context.Context, statement string, args Values, row *Row,
) (got result, err error) {
	text, params, err := s.Dialect.bind(statement, args, row, nil)
	if err != nil {
		return got, err
	}
	// MySQL は、設定で自動コミットを切れる。取得の最初の文である create の前に確かめる。
	startsAcquiring := statement == s.Dialect.create
	if s.Dialect == MySQL && startsAcquiring {
		if err := s.requireAutocommit(ctx); err != nil {
			return got, err
		}
	}
	if strings.HasPrefix(text, "SELECT") {
		got.rows, err = scan(s.DB.QueryContext(ctx, text, params...))
	} else {
		got.count, err = affected(s.DB.ExecContext(ctx, text, params...))
	}
	return got, err
}

func (s Leases) requireAutocommit(ctx context.Context) error {
	var isOn bool
	err := s.DB.QueryRowContext(ctx, "SELECT @@autocommit").Scan(&isOn)
	switch {
	case isOn:
		return nil
	case err != nil:
		return err
	}
	return refuse("リース用には、自動コミットの接続を渡す")
}

func affected(done sql.Result, err error) (int64, error) {
	if err != nil {
		return 0, err
	}
	return done.RowsAffected()
}

func scan(rows *sql.Rows, err error) ([]Values, error) {
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return nil, errors.Join(err, rows.Err())
	}
	var all []Values
	for rows.Next() {
		targets := make([]any, len(columns))
		for i := range targets {
			targets[i] = new(any)
		}
		if err := rows.Scan(targets...); err != nil {
			return nil, errors.Join(err, rows.Err())
		}
		values := Values{}
		for i, column := range columns {
			values[column] = *targets[i].(*any)
		}
		all = append(all, values)
	}
	return all, rows.Err()
}

var (
	identifier  = regexp.MustCompile(`^\w+(\.\w+)?$`)
	placeholder = regexp.MustCompile(`:\w+`)
	errorCode   = regexp.MustCompile(`^Error (\d+)|\(SQLSTATE (\w+)\)$`)
)

// bind は、文に識別子を埋め、:名前 をプレースホルダーと値の並びにする。
func (d *Dialect) bind(text string, args Values, row *Row, changes Values) (string, []any, error) {
	if row != nil {
		if err := checkTarget(row, changes); err != nil {
			return "", nil, err
		}
		args = maps.Clone(args) // terms が値を足すので、呼び出し元とは共有しない
		key := strings.Join(d.terms(row.key, args), " AND ")
		set := "" // 文では version の代入が続くので、最後の項にもコンマをつける
		for _, term := range d.terms(changes, args) {
			set += term + ", "
		}
		table := d.quoted(row.table)
		text = strings.NewReplacer("{table}", table, "{key}", key, "{changes}", set).Replace(text)
	}
	var params []any
	text = placeholder.ReplaceAllStringFunc(text, func(name string) string {
		params = append(params, args[name[1:]])
		if d == MySQL {
			return "?"
		}
		return fmt.Sprint("$", len(params))
	})
	return text, params, nil
}

// checkTarget は、主キーがあることと、テーブルとカラムの名前を文に埋めてよいことを確かめる。
func checkTarget(row *Row, changes Values) error {
	if len(row.key) == 0 {
		return refuse("Read には、主キーのカラムと値を渡す")
	}
	names := slices.Concat([]string{row.table}, columnsOf(row.key), columnsOf(changes))
	for _, name := range names {
		if !identifier.MatchString(name) {
			return refuse("%q は、テーブルやカラムの名前に使えない", name)
		}
	}
	return nil
}

// terms は、カラムごとに「カラム = :名前」の項を返し、その名前で値を args に足す。
func (d *Dialect) terms(values, args Values) (terms []string) {
	for _, column := range columnsOf(values) {
		name := fmt.Sprint("v", len(args))
		args[name] = values[column]
		terms = append(terms, d.quoted(column)+" = :"+name)
	}
	return terms
}

func (d *Dialect) quoted(name string) string {
	return d.quote + strings.ReplaceAll(name, ".", d.quote+"."+d.quote) + d.quote
}

// columnsOf は、同じカラムからいつも同じ文ができるよう、名前の順に並べて返す。
func columnsOf(values Values) []string { return slices.Sorted(maps.Keys(values)) }

// explain は、ドライバーのエラーに種類と直し方を添える。
// ドライバーを import しないので、コードはメッセージから読む。
func explain(err error) error {
	found := errorCode.FindStringSubmatch(fmt.Sprint(err))
	if found == nil {
		return err
	}
	code := cmp.Or(found[1], found[2]) // MySQL のエラー番号か、SQLSTATE
	for _, entry := range known {
		if slices.Contains(entry.codes, code) {
			return fmt.Errorf("%w(%w)", entry.kind, err)
		}
	}
	return err
}

func refuse(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrRefused, fmt.Errorf(format, args...))
}

func lost(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrLost, fmt.Errorf(format, args...))
}

func with(values Values, name string, value any) Values {
	values = maps.Clone(values)
	values[name] = value
	return values
}

func integer(value any) (int64, error) {
	if number, ok := value.(int64); ok {
		return number, nil
	}
	return 0, refuse(addColumns)
}

func newID() string { return fmt.Sprintf("%016x%016x", rand.Uint64(), rand.Uint64()) }

func sleep(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
}
