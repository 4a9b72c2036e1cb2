// etcd の concurrency.Mutex が、失敗した操作のキーを残すことを再現する。
//
// キーを書く Txn の応答を待つ間に ctx が終わると、Lock はエラーを返すが、キーを消さない。
// キーはセッションとともに延長され続けるので、誰も持っているつもりのないロックが、空かなくなる。
// Unlock がサーバーに届かずにエラーになったときも、同じである。
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

const (
	// セッションの TTL。
	ttlSeconds = 2
	// 取得を待つ時間。延長されていないキーなら、この間に消える。
	patience = 4 * ttlSeconds * time.Second

	unlockLeftNoKey = "再現しなかった: 失敗した Unlock は、キーを残さなかった"
)

// exitOn は、エラーがあれば、表示してプロセスを終える。
func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// must は、exitOn でエラーを確かめてから、値を返す。
func must[T any](value T, err error) T {
	exitOn(err)
	return value
}

// within は、timeout で終わる ctx を渡して call を呼ぶ。
func within(timeout time.Duration, call func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return call(ctx)
}

// lock は、TTL の 4 倍まで待って取得する。
func lock(session *concurrency.Session, name string) error {
	return within(patience, concurrency.NewMutex(session, name).Lock)
}

// failedUnlock は、a の失敗した Unlock がキーを残し、b が取得できなくなることを確かめる。
func failedUnlock(a, b *concurrency.Session) {
	mutex := concurrency.NewMutex(a, "released")
	exitOn(within(patience, mutex.Lock))
	// 初めから期限の過ぎた ctx を渡して、Unlock がサーバーに届かないようにする。
	if err := within(0, mutex.Unlock); err == nil {
		log.Fatal(unlockLeftNoKey)
	}
	if err := lock(b, "released"); err == nil {
		log.Fatal(unlockLeftNoKey)
	}
	fmt.Println("再現した: 終わった ctx で A が Unlock すると、" +
		"B は TTL の 4 倍を待っても取得できない")
}

// abandoned は、Lock がエラーを返したのに、キーが残っているロックである。
type abandoned struct {
	name    string
	mutex   *concurrency.Mutex
	lockErr error
}

// abandonLock は、キーを残して失敗するまで、名前を変えながら a で Lock を繰り返す。
func abandonLock(client *etcd.Client, a *concurrency.Session) (abandoned, error) {
	// タイムアウトを 0 から約 2 ミリ秒まで少しずつ変えて、書き込みと応答の間で切れる場合を探す。
	for try := range 5000 {
		name := fmt.Sprint("job-", try)
		mutex := concurrency.NewMutex(a, name)
		timeout := time.Duration(try%100) * 20 * time.Microsecond
		lockErr := within(timeout, mutex.Lock)
		if lockErr == nil {
			continue // 切れる前に、応答が届いた
		}
		left := must(client.Get(client.Ctx(), mutex.Key()))
		if left.Count > 0 {
			return abandoned{name, mutex, lockErr}, nil
		}
	}
	return abandoned{}, errors.New("再現しなかった: 失敗した Lock は、キーを残さなかった")
}

// failedLock は、a の失敗した Lock がキーを残し、b が取得できなくなることを確かめる。
func failedLock(client *etcd.Client, a, b *concurrency.Session) {
	left := must(abandonLock(client, a))

	// A が後始末のつもりで Unlock を呼んでも、キーは消えない。
	unlockErr := left.mutex.Unlock(client.Ctx())
	if err := lock(b, left.name); err == nil {
		log.Fatal("再現しなかった: B は取得できた")
	}
	fmt.Printf(
		"再現した: A の Lock は %q、Unlock は %q を返したが、"+
			"B は TTL の 4 倍を待っても取得できない\n",
		left.lockErr, unlockErr)

	// セッションを閉じるとリースが取り消され、キーも消える。
	exitOn(a.Close())
	exitOn(lock(b, left.name))
	fmt.Println("A がセッションを閉じると、B は取得できた")
}

// 引数は、etcd のアドレスである。
func main() {
	client := must(etcd.New(etcd.Config{Endpoints: os.Args[1:], Logger: zap.NewNop()}))
	a := must(concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds)))
	b := must(concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds)))
	failedUnlock(a, b)
	// a を閉じるので、最後に行う。
	failedLock(client, a, b)
}
