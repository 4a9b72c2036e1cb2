// 在庫のストア。古いトークンの登録と書き込みを拒否する。

package main

import "my-lock/track"

// Store は、1 つの商品の在庫である。
type Store struct {
	stock int
	max   int // これまでに受理したか登録した、いちばん大きいトークン
	disk  *track.Disk
}

// disk の記録の続きから始める。
func newStore(disk *track.Disk) *Store {
	s := &Store{stock: track.InitialStock, disk: disk}
	// 記録は、在庫とトークンである。最後の記録が、いまの状態になる。
	for _, record := range disk.Records() {
		if len(record) >= 2 {
			s.stock, s.max = record[0], record[1]
		}
	}
	return s
}

// リクエストを 1 つ処理する。
func (s *Store) handle(request track.Request) track.Reply {
	switch r := request.(type) {
	case track.Read:
		return track.Value{Value: s.stock}
	case track.Write:
		return s.write(r.Token, r.Value)
	case track.Register:
		return s.register(r.Token)
	}
	return track.Error
}

func (s *Store) register(token int) track.Reply {
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.save()
	return track.Value{Value: s.stock}
}

func (s *Store) write(token, value int) track.Reply {
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.stock = value
	s.save()
	return track.OK
}

// 在庫とトークンは 1 件の記録にする。分けると、片方だけが残ることがある。
func (s *Store) save() {
	s.disk.Append(s.stock, s.max)
	s.disk.Sync()
}
