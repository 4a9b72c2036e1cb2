// 本に載せる、ロックの誤った呼び出し方と正しい呼び出し方。driver.go が動かす。

package main

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/go-redsync/redsync/v4"
)

// releaseWithRequest は、ctx がキャンセルされると解放を送れず、ロックを残す。
func releaseWithRequest(ctx context.Context, rs *redsync.Redsync) error {
	m := rs.NewMutex("report", redsync.WithExpiry(5*time.Minute))
	if err := m.TryLockContext(ctx); err != nil {
		return err
	}
	// ANCHOR: cancel_wrong
	// 誤り: ジョブと同じ ctx で解放する
	defer m.UnlockContext(ctx)
	return writeReport(ctx)
	// ANCHOR_END: cancel_wrong
}

// skipOnAnyError は、Redis の障害でジョブを実行できなくても、成功を返す。
func skipOnAnyError(ctx context.Context, rs *redsync.Redsync) error {
	m := rs.NewMutex("report", redsync.WithExpiry(5*time.Minute))
	// ANCHOR: error_wrong
	// 誤り: どのエラーも「ほかで実行中」とみなす
	if err := m.TryLockContext(ctx); err != nil {
		return nil
	}
	// ANCHOR_END: error_wrong
	defer m.UnlockContext(context.WithoutCancel(ctx))
	return writeReport(ctx)
}

// nightly は、上の 2 つの誤りを直したものである。
func nightly(ctx context.Context, rs *redsync.Redsync, name string) error {
	m := rs.NewMutex(name, redsync.WithExpiry(5*time.Minute))
	// ANCHOR: error_right
	// 正しい: 見送るのは、使用中と分かったときだけ
	var taken *redsync.ErrTaken
	if err := m.TryLockContext(ctx); errors.As(err, &taken) {
		return nil
	} else if err != nil {
		return err
	}
	// ANCHOR_END: error_right
	// ANCHOR: cancel_right
	// 正しい: キャンセルを引き継がない ctx で解放する
	defer func() {
		ctx := context.WithoutCancel(ctx)
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		if ok, err := m.UnlockContext(ctx); !ok {
			slog.Error("unlock failed", "err", err)
		}
	}()
	return writeReport(ctx)
	// ANCHOR_END: cancel_right
}

// nameByPath の名前は、配置先が違うプロセスの間で一致しない。
func nameByPath() string {
	// ANCHOR: name_wrong
	// 誤り: 実行ファイルのパスから作る
	return os.Args[0]
	// ANCHOR_END: name_wrong
}

// nameByJob の名前は、同じ環境のどのプロセスでも一致する。
func nameByJob(environment string) string {
	// ANCHOR: name_right
	// 正しい: 環境と、守る対象だけから作る
	return environment + ":report"
	// ANCHOR_END: name_right
}

// lockOnPool は、取得と別の接続で解放することがあり、そのときはロックを残す。
func lockOnPool(ctx context.Context, db *sql.DB) error {
	var ok bool
	// ANCHOR: pool_wrong
	// 誤り: 文ごとに、プールから接続を借りる
	row := db.QueryRowContext(ctx, "SELECT pg_try_advisory_lock(42)")
	if err := row.Scan(&ok); err != nil || !ok {
		return err
	}
	defer db.Exec("SELECT pg_advisory_unlock(42)")
	// ANCHOR_END: pool_wrong
	return writeReport(ctx)
}

// lockOnConn は、切断によって解放する。
// Raw に渡した関数が ErrBadConn を返すと、database/sql はその接続を閉じる。
func lockOnConn(ctx context.Context, db *sql.DB) error {
	var ok bool
	// ANCHOR: pool_right
	// 正しい: 1 本を借り続け、プールに返さずに切断する
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Raw(func(any) error { return driver.ErrBadConn })
	row := conn.QueryRowContext(ctx, "SELECT pg_try_advisory_lock(42)")
	if err := row.Scan(&ok); err != nil || !ok {
		return err
	}
	// ANCHOR_END: pool_right
	return writeReport(ctx)
}
