// redsync の Mutex。LOCK_ADDRS のすべての Redis で Redlock を行う。
package main

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/go-redsync/redsync/v4"
	pools "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"adapters/protocol"
)

var (
	mutex = newMutex()
	// Until は解放しても変わらないので、持っているかどうかは自分で覚える。
	held bool
)

// newMutex は、すべてのノードに接続して、Mutex を作る。
func newMutex() *redsync.Mutex {
	var nodes []pools.Pool
	for _, addr := range protocol.Addrs {
		client := redis.NewClient(&redis.Options{Addr: addr})
		protocol.Must(client.Ping(context.Background()).Result())
		nodes = append(nodes, goredis.NewPool(client))
	}
	return redsync.New(nodes...).NewMutex(
		protocol.Name,
		redsync.WithExpiry(time.Duration(protocol.TTLMs)*time.Millisecond),
		// 待つ長さは、回数ではなく ctx で決める。
		redsync.WithTries(math.MaxInt32),
	)
}

// answer は、どのノードとの通信にも失敗していないエラーを、拒否とみなす。
// ErrExtendFailed は、過半数で延長できたが期限に間に合わなかったという意味なので、拒否に含めない。
func answer(err error) protocol.Message {
	_, failed := errors.AsType[*redsync.RedisError](err)
	return protocol.Answer(err, !failed && !errors.Is(err, redsync.ErrExtendFailed))
}

// acquire は、ロックを取得する。WaitMs が 0 なら、1 回だけ試す。
func acquire(ctx context.Context, request protocol.Request) protocol.Message {
	lock := mutex.LockContext
	if request.WaitMs == 0 {
		lock = mutex.TryLockContext
	}
	err := lock(ctx)
	if err == nil {
		held = true
	}
	return answer(err)
}

// release は、ロックを解放する。結果が分からなくても、もう持っていないものとして扱う。
func release(ctx context.Context, _ protocol.Request) protocol.Message {
	held = false
	_, err := mutex.UnlockContext(ctx)
	return answer(err)
}

// renew は、ロックの期限を延長する。
func renew(ctx context.Context, _ protocol.Request) protocol.Message {
	_, err := mutex.ExtendContext(ctx)
	return answer(err)
}

// check は、Redis には尋ねず、redsync が計算した期限で、まだ持っているかを答える。
func check(context.Context, protocol.Request) protocol.Message {
	return protocol.YesIf(held && time.Now().Before(mutex.Until()))
}

func main() {
	ready := protocol.Message{
		"library": "redsync " + protocol.Version("github.com/go-redsync/redsync/v4"),
		"kind":    "lease",
		// redsync は、時計のずれに備えて期間の 1% を引く。
		"early_ms": protocol.TTLMs / 100,
	}
	protocol.Serve(ready, []string{"wait", "cancel"}, map[string]protocol.Operation{
		"acquire": acquire,
		"release": release,
		"renew":   renew,
		"check":   check,
	})
}
