// 在庫のストア。古いトークンを拒否し、同じ注文は 1 回だけ反映する。

package main

import "my-lock/track"

// 注文の ID は 1 以上なので、0 で「注文なし」を表す。
const noOrder = 0

// Store は、1 つの商品の在庫である。
type Store struct {
	stock   int
	max     int          // これまでに受理したか登録した、いちばん大きいトークン
	applied map[int]bool // 反映した注文の ID
	disk    *track.Disk
}

// disk の記録の続きから始める。
func newStore(disk *track.Disk) *Store {
	s := &Store{stock: track.InitialStock, applied: map[int]bool{}, disk: disk}
	// 記録は、在庫、トークン、注文の ID(なければ noOrder)である。
	// 前のステップが残した短い記録からは、在庫とトークンだけを読む。
	for _, record := range disk.Records() {
		if len(record) >= 2 {
			s.stock, s.max = record[0], record[1]
		}
		if len(record) == 3 {
			s.applied[record[2]] = true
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
		return s.write(r.Token, r.Value, noOrder)
	case track.Register:
		return s.register(r.Token)
	case track.Apply:
		return s.write(r.Token, r.Value, r.Order)
	}
	return track.Error
}

func (s *Store) register(token int) track.Reply {
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.save(noOrder)
	return track.Value{Value: s.stock}
}

func (s *Store) write(token, value, order int) track.Reply {
	if order != noOrder && s.applied[order] {
		return track.OK
	}
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.stock = value
	s.applied[order] = true
	s.save(order)
	return track.OK
}

// 在庫、トークン、注文の ID は 1 件の記録にする。分けると、一部だけが残る。
func (s *Store) save(order int) {
	s.disk.Append(s.stock, s.max, order)
	s.disk.Sync()
}
