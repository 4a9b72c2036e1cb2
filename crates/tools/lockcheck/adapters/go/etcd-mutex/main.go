// etcd の concurrency.Mutex。セッションは失効するまで使い回し、カウンターの読み書きは IsOwner を条件にする。
package main

import (
	"context"
	"errors"
	"strconv"
	"sync/atomic"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	. "adapters/protocol"
)

var (
	client  = Must(etcd.New(etcd.Config{Endpoints: Addrs}))
	seconds = (TTLMs + 999) / 1000
	counter = Name + "-counter"
	session *concurrency.Session
	mutex   *concurrency.Mutex
	holder  atomic.Pointer[concurrency.Session]
)

// open は、生きているセッションがなければ作る。
func open() error {
	if session != nil && session.Ctx().Err() == nil {
		return nil
	}
	fresh, err := concurrency.NewSession(client, concurrency.WithTTL(seconds))
	if err == nil {
		session, mutex = fresh, concurrency.NewMutex(fresh, Name)
	}
	return err
}

func acquire(ctx context.Context, request Request) Message {
	if err := open(); err != nil {
		return Answer(err, false)
	}
	lock := mutex.Lock
	if request.WaitMs == 0 {
		lock = mutex.TryLock
	}
	if err := lock(ctx); err != nil {
		return Answer(err, errors.Is(err, concurrency.ErrLocked) || errors.Is(err, concurrency.ErrSessionExpired) || ctx.Err() != nil)
	}
	if held := session; holder.Swap(held) != held {
		go func() {
			<-held.Done()
			if holder.CompareAndSwap(held, nil) {
				Send(Message{"ev": "lost"})
			}
		}()
	}
	return Message{"r": "yes", "token": strconv.FormatInt(mutex.Header().Revision, 10)}
}

func release(ctx context.Context, _ Request) Message {
	holder.Store(nil)
	err := mutex.Unlock(ctx)
	return Answer(err, errors.Is(err, concurrency.ErrLockReleased))
}

// ifOwner は、まだ持ち主であるときだけ ops を実行する。
func ifOwner(ctx context.Context, ops ...etcd.Op) (*etcd.TxnResponse, Message) {
	response, err := client.Txn(ctx).If(mutex.IsOwner()).Then(ops...).Commit()
	if err != nil {
		return nil, Answer(err, false)
	}
	return response, YesIf(response.Succeeded)
}

func read(ctx context.Context, _ Request) Message {
	response, answer := ifOwner(ctx, etcd.OpGet(counter))
	if answer["r"] == "yes" {
		answer["value"] = 0
		for _, kv := range response.Responses[0].GetResponseRange().Kvs {
			answer["value"] = Must(strconv.Atoi(string(kv.Value)))
		}
	}
	return answer
}

func write(ctx context.Context, request Request) Message {
	_, answer := ifOwner(ctx, etcd.OpPut(counter, strconv.Itoa(request.Value)))
	return answer
}

func main() {
	Must(0, open())
	ready := Message{
		"library": "etcd concurrency.Mutex " + Version("go.etcd.io/etcd/client/v3"), "kind": "auto", "ttl_ms": seconds * 1000,
		// リースはセッションのもので、取得しても延びない。延長の間隔(TTL の 3 分の 1 と、最大 0.5 秒)にマージンを足して引く。
		"early_ms": seconds*500 + 500,
		// サーバーは、失効したリースを 0.5 秒ごとに探す。
		"late_ms": 500,
	}
	Serve(ready, []string{"wait", "cancel", "lost"}, map[string]Operation{"acquire": acquire, "release": release, "read": read, "write": write})
}
