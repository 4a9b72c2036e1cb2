// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

package main

import "my-lock/track"

// 注文を 1 件処理する。
func run(io *track.IO, name string, order track.Order) {
	token := acquire(io, name)
	if read, ok := io.Ask(track.Read{}).(track.Value); ok {
		for range order.Boxes {
			io.Inspect()
		}
		value := max(read.Value-order.Quantity, 0)
		io.Ask(track.Write{Token: token, Value: value})
		io.Ship(order.Quantity)
	}
	io.Ask(track.Release{Name: name, Token: token})
}

// 取得できるまで、少し待ってはやり直す。
func acquire(io *track.IO, name string) int {
	for {
		switch reply := io.Ask(track.Acquire{Name: name}).(type) {
		case track.Granted:
			return reply.Token
		}
		io.Sleep(100)
	}
}
