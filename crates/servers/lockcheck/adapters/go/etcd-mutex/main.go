// etcd の concurrency.Mutex。
// セッションは失効するまで使い回し、カウンターの読み書きは IsOwner を条件にする。
package main

import (
	"context"
	"errors"
	"log"
	"strconv"
	"sync/atomic"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"adapters/protocol"
)

var (
	client = protocol.Must(etcd.New(etcd.Config{Endpoints: protocol.Addrs}))
	// etcd の TTL は秒の単位なので、切り上げる。
	seconds = (protocol.TTLMs + 999) / 1000
	// read と write が使うカウンターのキー。
	counter = protocol.Name + "-counter"
	// いまのセッションと、その上の Mutex。失効したら、open が両方を作り直す。
	session *concurrency.Session
	mutex   *concurrency.Mutex
	// ロックを持っている間だけ、そのセッションが入る。reportLoss の goroutine と共有する。
	holder atomic.Pointer[concurrency.Session]
)

// open は、生きているセッションがなければ作り、その失効の監視を始める。
func open() error {
	if session != nil && session.Ctx().Err() == nil {
		return nil
	}
	fresh, err := concurrency.NewSession(client, concurrency.WithTTL(seconds))
	if err != nil {
		return err
	}
	session = fresh
	mutex = concurrency.NewMutex(session, protocol.Name)
	go reportLoss(fresh)
	return nil
}

// reportLoss は、watched の失効を待ち、そのときロックを持っていたら 1 回だけ知らせる。
func reportLoss(watched *concurrency.Session) {
	<-watched.Ctx().Done()
	if holder.CompareAndSwap(watched, nil) {
		protocol.Send(protocol.Message{"ev": "lost"})
	}
}

// acquire は、ロックを取得する。WaitMs が 0 なら、空くのを待たない。
func acquire(ctx context.Context, request protocol.Request) protocol.Message {
	if err := open(); err != nil {
		return protocol.Answer(err, false)
	}
	lock := mutex.Lock
	if request.WaitMs == 0 {
		lock = mutex.TryLock
	}
	if err := lock(ctx); err != nil {
		// 使用中、セッションの失効、待つのをやめた場合は、拒否として伝える。
		refused := errors.Is(err, concurrency.ErrLocked) ||
			errors.Is(err, concurrency.ErrSessionExpired) ||
			ctx.Err() != nil
		return protocol.Answer(err, refused)
	}

	holder.Store(session)
	// holder に入れる前に失効していたら、open が始めた監視は、知らせずに終わっていることがある。
	if session.Ctx().Err() != nil {
		go reportLoss(session)
	}
	// 取得したときのリビジョンは、持ち主が替わるたびに増えるので、トークンに使える。
	token := strconv.FormatInt(mutex.Header().Revision, 10)
	return protocol.Message{"r": "yes", "token": token}
}

// release は、ロックを解放する。解放済みというエラーだけを、拒否として伝える。
func release(ctx context.Context, _ protocol.Request) protocol.Message {
	// 解放を始めたあとの失効は、喪失として知らせない。
	holder.Store(nil)
	err := mutex.Unlock(ctx)
	return protocol.Answer(err, errors.Is(err, concurrency.ErrLockReleased))
}

// ifOwner は、まだ持ち主であるときだけ ops を実行し、etcd の応答と、lockcheck への応答を返す。
func ifOwner(ctx context.Context, ops ...etcd.Op) (*etcd.TxnResponse, protocol.Message) {
	response, err := client.Txn(ctx).If(mutex.IsOwner()).Then(ops...).Commit()
	if err != nil {
		return nil, protocol.Answer(err, false)
	}
	return response, protocol.YesIf(response.Succeeded)
}

// read は、持ち主であれば、カウンターの値を返す。
func read(ctx context.Context, _ protocol.Request) protocol.Message {
	response, answer := ifOwner(ctx, etcd.OpGet(counter))
	if answer["r"] != "yes" {
		return answer
	}
	// まだ誰も書いていなければ、キーがない。
	answer["value"] = 0
	found := response.Responses[0].GetResponseRange().Kvs // ただ 1 つの操作である OpGet の結果
	if len(found) > 0 {
		answer["value"] = protocol.Must(strconv.Atoi(string(found[0].Value)))
	}
	return answer
}

// write は、持ち主であれば、カウンターに書く。
func write(ctx context.Context, request protocol.Request) protocol.Message {
	_, answer := ifOwner(ctx, etcd.OpPut(counter, strconv.Itoa(request.Value)))
	return answer
}

func main() {
	if err := open(); err != nil {
		log.Fatal(err)
	}
	ready := protocol.Message{
		"library": "etcd concurrency.Mutex " + protocol.Version("go.etcd.io/etcd/client/v3"),
		"kind":    "auto",
		"ttl_ms":  seconds * 1000,
		// リースはセッションのもので、取得しても延びない。
		// 延長の間隔(TTL の 3 分の 1 と、最大 0.5 秒)にマージンを足して引く。
		"early_ms": seconds*500 + 500,
		// サーバーは、失効したリースを 0.5 秒ごとに探す。
		"late_ms": 500,
	}
	protocol.Serve(ready, []string{"wait", "cancel", "lost"}, map[string]protocol.Operation{
		"acquire": acquire,
		"release": release,
		"read":    read,
		"write":   write,
	})
}
