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

var database = "postgres://postgres@" + os.Getenv("POSTGRES") + "/postgres?sslmode=disable"

// reportingDriver は、pgx の接続を reportingSession で包む。
type reportingDriver struct{}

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

// 行を読む文は、取得だけである。
func (s *reportingSession) QueryContext(
	ctx context.Context, query string, arguments []driver.NamedValue,
) (driver.Rows, error) {
	rows, err := s.Conn.QueryContext(ctx, query, arguments)
	return reportingRows{rows, s}, err
}

func (r reportingRows) Next(row []driver.Value) error {
	if err := r.Rows.Next(row); err != nil {
		return err
	}
	r.session.holds = row[0] == true
	if r.session.holds {
		tell(event{"acquired": advisory})
	} else {
		tell(event{"refused": advisory})
	}
	return nil
}

// 行を読まない文は、解放だけである。呼び出し元が捨てる戻り値を、代わりに読む。
func (s *reportingSession) ExecContext(
	ctx context.Context, query string, _ []driver.NamedValue,
) (driver.Result, error) {
	var isReleased bool
	err := s.Conn.Conn().QueryRow(ctx, query).Scan(&isReleased)
	if isReleased {
		s.holds = false
		tell(event{"released": advisory})
	} else if err == nil {
		tell(event{"release_failed": []string{advisory, "false"}})
	}
	return driver.ResultNoRows, err
}

// サーバーが切断に気づくのは少しあとなので、ロックが外れるのを待ってから知らせる。
func (s *reportingSession) Close() error {
	if err := s.Conn.Close(); err != nil || !s.holds {
		return err
	}
	ctx := context.Background()
	observer, err := pgx.Connect(ctx, database)
	if err != nil {
		return err
	}
	defer observer.Close(ctx)
	// ロックが外れるまで戻らない。ここで取るロックは、文の終わりで外れる。
	if _, err := observer.Exec(ctx, "SELECT pg_advisory_xact_lock(42)"); err != nil {
		return err
	}
	tell(event{"released": advisory})
	return nil
}
