// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

package main

import "my-lock/track"

// 注文を 1 件処理する。拒否されたら、取得からやり直す。
func run(io *track.IO, name string, order track.Order) {
	for {
		// 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
		name := io.Unique(name)
		token := acquire(io, name)
		isDone := process(io, token, order)
		io.Ask(track.Release{Name: name, Token: token})
		if isDone {
			return
		}
		io.Sleep(100)
	}
}

// 書き込みが受理されたら、出荷して true を返す。
func process(io *track.IO, token int, order track.Order) bool {
	read, ok := io.Ask(track.Register{Token: token}).(track.Value)
	if !ok {
		return false
	}
	for range order.Boxes {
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
func acquire(io *track.IO, name string) int {
	for {
		switch reply := io.Ask(track.Acquire{Name: name}).(type) {
		case track.Granted:
			return reply.Token
		case track.Busy:
			// 前に送った取得が成功していて、その応答だけが失われた。
			if reply.Holder == name {
				return reply.Token
			}
		}
		io.Sleep(100)
	}
}
