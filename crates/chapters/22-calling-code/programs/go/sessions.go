// database/sql と pgx の間に入り、勧告的ロックの取得と解放をテストに知らせる。
package main

import (
	"context"
	"database/sql/driver"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
)

// advisory は、report.go が取る勧告的ロックの、記録での名前である。
const advisory = "advisory:42"

// database は、テストが起動した PostgreSQL の URL である。
var database = "postgres://postgres@" + os.Getenv("POSTGRES") + "/postgres?sslmode=disable"

// reportingDriver は、pgx の接続を reportingSession で包む。
type reportingDriver struct{}

// Open は、プールが新しい接続を作るときに呼ばれる。
func (reportingDriver) Open(name string) (driver.Conn, error) {
	conn, err := stdlib.GetDefaultDriver().Open(name)
	if err != nil {
		return nil, err
	}
	return &reportingSession{Conn: conn.(*stdlib.Conn)}, nil
}

// reportingSession は、1 本の接続である。holds は、この接続がロックを持っているかを表す。
type reportingSession struct {
	*stdlib.Conn
	holds bool
}

// reportingRows は、取得の文の結果である。読まれたときに、成否を知らせる。
type reportingRows struct {
	driver.Rows
	session *reportingSession
}

// QueryContext は、結果を reportingRows で包む。report.go で行を読む文は、取得だけである。
func (s *reportingSession) QueryContext(
	ctx context.Context, query string, arguments []driver.NamedValue,
) (driver.Rows, error) {
	rows, err := s.Conn.QueryContext(ctx, query, arguments)
	return reportingRows{Rows: rows, session: s}, err
}

// Next は、取得の結果を読み、成否を知らせる。
func (r reportingRows) Next(row []driver.Value) error {
	if err := r.Rows.Next(row); err != nil {
		return err
	}
	// ただ 1 つの列は、pg_try_advisory_lock の戻り値である。型が any なので、true と比べる。
	r.session.holds = row[0] == true
	if r.session.holds {
		tell(event{"acquired": advisory})
	} else {
		tell(event{"refused": advisory})
	}
	return nil
}

// ExecContext は、解放の成否を知らせる。report.go で行を読まない文は、解放だけである。
// 成否は pg_advisory_unlock の戻り値にしか表れないので、Exec の代わりに QueryRow で実行する。
func (s *reportingSession) ExecContext(
	ctx context.Context, query string, _ []driver.NamedValue,
) (driver.Result, error) {
	var isReleased bool
	if err := s.Conn.Conn().QueryRow(ctx, query).Scan(&isReleased); err != nil {
		return driver.ResultNoRows, err
	}
	if isReleased {
		s.holds = false
		tell(event{"released": advisory})
	} else {
		// この接続はロックを持っていない。エラーにはならないので、戻り値を理由として伝える。
		tell(event{"release_failed": []string{advisory, "false"}})
	}
	return driver.ResultNoRows, nil
}

// Close は、接続を閉じる。ロックを持っていたら、切断による解放を知らせる。
func (s *reportingSession) Close() error {
	if err := s.Conn.Close(); err != nil {
		return err
	}
	if !s.holds {
		return nil
	}

	// サーバーが切断に気づくのは少しあとなので、ロックが外れてから知らせる。
	if err := waitUntilUnlocked(); err != nil {
		return err
	}
	tell(event{"released": advisory})
	return nil
}

// waitUntilUnlocked は、別の接続で、report.go の勧告的ロックが外れるのを待つ。
func waitUntilUnlocked() error {
	ctx := context.Background()
	observer, err := pgx.Connect(ctx, database)
	if err != nil {
		return err
	}
	defer observer.Close(ctx)
	// ロックが外れるまで戻らない。ここで取るロックは、文の終わりで外れる。
	_, err = observer.Exec(ctx, "SELECT pg_advisory_xact_lock(42)")
	return err
}
