// 在庫のストア。届いた書き込みを、すべて受理する。

package main

import "my-lock/track"

// Store は、1 つの商品の在庫である。
type Store struct {
	stock int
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
		return s.write(r.Value)
	}
	return track.Error
}

func (s *Store) write(value int) track.Reply {
	s.stock = value
	return track.OK
}
