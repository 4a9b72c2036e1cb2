// 在庫のストア。古いトークンを拒否し、注文を引き受けるかキャンセルするかを 1 回だけ決める。

package main

import "my-lock/track"

// 注文の ID は 1 以上なので、0 で「注文なし」を表す。
const noOrder = 0

// Store は、1 つの商品の在庫である。
type Store struct {
	stock int
	max   int         // これまでに受理したか登録した、いちばん大きいトークン
	taken map[int]int // 決めた注文の ID と、引き受けたなら 1、キャンセルしたなら 0
	disk  *track.Disk
}

// disk の記録の続きから始める。
func newStore(disk *track.Disk) *Store {
	s := &Store{stock: track.InitialStock, taken: map[int]int{}, disk: disk}
	// 記録は、在庫、トークン、注文の ID(なければ noOrder)、その注文の taken の値である。
	// 前のステップが残した短い記録からは、在庫とトークンだけを読む。
	for _, record := range disk.Records() {
		if len(record) >= 2 {
			s.stock, s.max = record[0], record[1]
		}
		if len(record) == 4 {
			s.taken[record[2]] = record[3]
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
		return s.apply(r.Token, r.Value, r.Order)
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

// 在庫を変えない APPLY は、注文をキャンセルする。もう決めた注文には、何が届いても同じ決定を返す。
func (s *Store) apply(token, value, order int) track.Reply {
	if _, isDecided := s.taken[order]; !isDecided {
		if token < s.max {
			return track.Stale{Max: s.max}
		}
		s.taken[order] = 0
		if value != s.stock {
			s.taken[order] = 1
		}
		// トークンは上で確かめたので、この書き込みは拒否されない。
		s.write(token, value, order)
	}
	if s.taken[order] == 0 {
		return track.Refused
	}
	return track.OK
}

func (s *Store) write(token, value, order int) track.Reply {
	if token < s.max {
		return track.Stale{Max: s.max}
	}
	s.max = token
	s.stock = value
	s.save(order)
	return track.OK
}

// 在庫、トークン、注文の決定は 1 件の記録にする。分けると、一部だけが残る。
func (s *Store) save(order int) {
	s.disk.Append(s.stock, s.max, order, s.taken[order])
	s.disk.Sync()
}
