package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"regexp"
	"time"
)

// ErrRefused は拒否を表す。ほかのエラーでは、成否は分からない。
var ErrRefused = errors.New("refused")

type Lease struct {
	Name, Holder string
	Token        int64
}

// DB には *sql.DB を渡す。Write だけは、*sql.Tx で呼んでもよい。
type DB interface {
	ExecContext(context.Context, string, ...any) (sql.Result, error)
	QueryRowContext(context.Context, string, ...any) *sql.Row
}

type Leases struct {
	db  DB
	sql map[string]string
}

// NewLeases の text には、lease.sql の中身を渡す。
func NewLeases(db DB, text string) *Leases {
	s := &Leases{db, map[string]string{}}
	named := regexp.MustCompile(`-- name: (\w+).*\n([^;]+)`)
	for _, m := range named.FindAllStringSubmatch(text, -1) {
		s.sql[m[1]] = m[2]
	}
	return s
}

func (s *Leases) Acquire(
	ctx context.Context, name string, ttl time.Duration,
) (Lease, error) {
	l := Lease{Name: name, Holder: rand.Text()}
	err := s.update(ctx, "acquire", l.Holder, ttl.Milliseconds(), name)
	if err == nil {
		l.Token, err = s.query(ctx, "token", name, l.Holder)
	}
	return l, err
}

func (s *Leases) Renew(ctx context.Context, l Lease, ttl time.Duration) error {
	return s.update(ctx, "renew", ttl.Milliseconds(), l.Name, l.Holder)
}

// Release は、ctx がキャンセルされたあとでも解放を送る。
func (s *Leases) Release(ctx context.Context, l Lease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	return s.update(ctx, "release", l.Name, l.Holder)
}

func (s *Leases) Read(ctx context.Context, l Lease, sku string) (int64, error) {
	if _, err := s.db.ExecContext(ctx, s.sql["register"], l.Token, sku); err != nil {
		return 0, err
	}
	return s.query(ctx, "read", sku, l.Token)
}

func (s *Leases) Write(ctx context.Context, l Lease, sku string, stock int64) error {
	return s.update(ctx, "write", stock, sku, l.Token)
}

func (s *Leases) update(ctx context.Context, name string, args ...any) error {
	result, err := s.db.ExecContext(ctx, s.sql[name], args...)
	if err != nil {
		return err
	}
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return ErrRefused
	}
	return err
}

func (s *Leases) query(ctx context.Context, name string, args ...any) (int64, error) {
	var value int64
	err := s.db.QueryRowContext(ctx, s.sql[name], args...).Scan(&value)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, ErrRefused
	}
	return value, err
}
