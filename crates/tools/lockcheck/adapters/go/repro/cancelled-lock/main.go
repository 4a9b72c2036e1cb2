// キーを書く Txn の応答を待つ間に ctx が終わると、Lock はエラーを返すが、キーを消さない。
// キーはセッションとともに延長され続けるので、誰も持っているつもりのないロックが、空かなくなる。
// Unlock がサーバーに届かずにエラーになったときも、同じである。
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	exitOn(err)
	return value
}

func within(timeout time.Duration, call func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return call(ctx)
}

// lock は、TTL の 4 倍まで待って取得する。
func lock(session *concurrency.Session, name string) error {
	return within(8*time.Second, concurrency.NewMutex(session, name).Lock)
}

func main() {
	client := must(etcd.New(etcd.Config{Endpoints: os.Args[1:], Logger: zap.NewNop()}))
	a := must(concurrency.NewSession(client, concurrency.WithTTL(2)))
	b := must(concurrency.NewSession(client, concurrency.WithTTL(2)))

	released := concurrency.NewMutex(a, "released")
	exitOn(within(8*time.Second, released.Lock))
	if within(0, released.Unlock) == nil || lock(b, "released") == nil {
		log.Fatal("再現しなかった: 失敗した Unlock は、キーを残さなかった")
	}
	fmt.Println("再現した: 終わった ctx で A が Unlock すると、B は TTL の 4 倍を待っても取得できない")

	// タイムアウトを少しずつ変えて、書き込みと応答の間で切れる場合を探す。
	for try := range 5000 {
		name := fmt.Sprint("job-", try)
		mutex := concurrency.NewMutex(a, name)
		failure := within(time.Duration(try%100)*20*time.Microsecond, mutex.Lock)
		if failure == nil || must(client.Get(client.Ctx(), mutex.Key())).Count == 0 {
			continue
		}
		unlocked := mutex.Unlock(client.Ctx())
		if lock(b, name) == nil {
			log.Fatal("再現しなかった: B は取得できた")
		}
		fmt.Printf(
			"再現した: A の Lock は %q、Unlock は %q を返したが、B は TTL の 4 倍を待っても取得できない\n",
			failure, unlocked)
		exitOn(a.Close())
		exitOn(lock(b, name))
		fmt.Println("A がセッションを閉じると、B は取得できた")
		return
	}
	log.Fatal("再現しなかった: 失敗した Lock は、キーを残さなかった")
}
