// 在庫のストア。古いトークンの書き込みを拒否する。

package main

import "my-lock/track"

// Store は、1 つの商品の在庫である。
type Store struct {
	stock int
	max   int // これまでに受理した、いちばん大きいトークン
}

// まだ誰も書いていないストアを作る。
func newStore(disk *track.Disk) *Store {
	return &Store{stock: track.InitialStock}
}

// リクエストを 1 つ処理する。
func (s *Store) handle(request track.Request) track.Reply {
	switch r := request.(type) {
	case track.Read:
		return track.Value{Value: s.stock}
	case track.Write:
		return s.write(r.Token, r.Value)
	}
	return track.Error
}

func (s *Store) write(token, value int) track.Reply {
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.stock = value
	return track.OK
}
