// ロックサーバー。ロックを期限つきで貸し、貸すたびに大きくなるトークンを渡す。

package main

import "my-lock/track"

// Lease は、貸し出し中のリースである。expiry ちょうどには、もう失効している。
type Lease struct {
	holder        string
	token, expiry int
}

// Lock は、1 つのロックである。
type Lock struct {
	ttl, lastToken int
	lease          *Lease
	ready          int // この時刻までは、再起動の前に貸したリースが残っているおそれがある
	disk           *track.Disk
}

// リース期間が ttl のロックを、disk の記録の続きから始める。
func newLock(ttl int, disk *track.Disk) *Lock {
	l := &Lock{ttl: ttl, disk: disk}
	// 記録は、トークンと、それを渡したときのリース期間である。
	// 時計は起動したときに 0 から始まるので、その期間が、そのまま待ち終える時刻になる。
	// 長さの違う記録は、別の形で保存する答えが残したものなので、読まない。
	for _, record := range disk.Records() {
		if len(record) == 2 {
			l.lastToken, l.ready = record[0], record[1]
		}
	}
	return l
}

// 時刻 now に届いたリクエストを処理する。
func (l *Lock) handle(now int, request track.Request) track.Reply {
	if l.lease != nil && now >= l.lease.expiry {
		l.lease = nil
	}
	switch r := request.(type) {
	case track.Acquire:
		return l.acquire(now, r.Name)
	case track.Renew:
		return l.renew(now, r.Name, r.Token)
	case track.Release:
		return l.release(r.Name, r.Token)
	}
	return track.Error
}

func (l *Lock) acquire(now int, name string) track.Reply {
	if now < l.ready {
		return track.Refused
	}
	if lease := l.lease; lease != nil {
		return track.Busy{
			Holder: lease.holder,
			Token:  lease.token,
			Left:   lease.expiry - now,
		}
	}
	l.lastToken++
	// 応答より先にディスクに届けないと、同じトークンを 2 回渡しかねない。
	l.disk.Append(l.lastToken, l.ttl)
	l.disk.Sync()
	return l.grant(now, name)
}

func (l *Lock) grant(now int, name string) track.Reply {
	l.lease = &Lease{name, l.lastToken, now + l.ttl}
	return track.Granted{Token: l.lastToken, Left: l.ttl}
}

func (l *Lock) renew(now int, name string, token int) track.Reply {
	if !l.isHeldBy(name, token) {
		return track.Refused
	}
	return l.grant(now, name)
}

func (l *Lock) release(name string, token int) track.Reply {
	if !l.isHeldBy(name, token) {
		return track.Refused
	}
	l.lease = nil
	return track.OK
}

func (l *Lock) isHeldBy(name string, token int) bool {
	return l.lease != nil && l.lease.holder == name &&
		l.lease.token == token
}
