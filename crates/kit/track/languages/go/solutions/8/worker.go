// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

package main

import "my-lock/track"

// Tenure は、ワーカーから見たリースである。Lease という名前は、lock.go が使っている。
type Tenure struct {
	name     string
	token    int
	deadline int // 自分の時計でこの時刻までなら、サーバーでもまだ失効していない
}

// 注文を 1 件処理する。拒否されたら、取得からやり直す。
func run(io *track.IO, name string, order track.Order) {
	for {
		// 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
		name := io.Unique(name)
		lease := acquire(io, name)
		isDone := process(io, lease, order)
		io.Ask(track.Release{Name: name, Token: lease.token})
		if isDone {
			return
		}
		io.Sleep(100)
	}
}

// 書き込みが受理されたら、出荷して true を返す。
func process(io *track.IO, lease *Tenure, order track.Order) bool {
	token := lease.token
	read, ok := io.Ask(track.Register{Token: token}).(track.Value)
	if !ok {
		return false
	}
	for range order.Boxes {
		if !keep(io, lease, order.Inspection) {
			return false
		}
		io.Inspect()
	}
	value := max(read.Value-order.Quantity, 0)
	if io.Ask(track.Write{Token: token, Value: value}) != track.OK {
		return false
	}
	io.Ship(order.Quantity)
	return true
}

// 取得できるまで、少し待ってはやり直す。
func acquire(io *track.IO, name string) *Tenure {
	for {
		asked := io.Now()
		switch reply := io.Ask(track.Acquire{Name: name}).(type) {
		case track.Granted:
			return &Tenure{name, reply.Token, deadline(asked, reply.Left)}
		case track.Busy:
			// 前に送った取得が成功していて、その応答だけが失われた。
			if reply.Holder == name {
				return &Tenure{name, reply.Token, deadline(asked, reply.Left)}
			}
		}
		io.Sleep(100)
	}
}

// リースがあと needed は続くようにする。できなければ false を返す。
func keep(io *track.IO, lease *Tenure, needed int) bool {
	asked := io.Now()
	if asked+needed <= lease.deadline {
		return true
	}
	renew := track.Renew{Name: lease.name, Token: lease.token}
	if granted, ok := io.Ask(renew).(track.Granted); ok {
		lease.deadline = deadline(asked, granted.Left)
	}
	// 応答を待つ間にも時間は過ぎたので、時計を読み直す。
	return io.Now()+needed <= lease.deadline
}

// リクエストを送る前の時刻 asked から数え、時計の遅れに備えて 2 割を引く。
func deadline(asked, left int) int {
	return asked + left*8/10
}
