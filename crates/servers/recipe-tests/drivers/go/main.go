// etcd と Consul のレシピを、tests/snippets/handover.rs に操作させる。
// 引数は、製品、アドレス、TTL の秒数である。
// 取得したらトークンを、処理を終えたらロックを失っていたかを、標準入力につながったソケットに書く。
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"

	"github.com/hashicorp/consul/api"

	"locks/consullock"
	"locks/etcdlock"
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

// work は、ロックを失うか、テストから 1 行が届くまで待つ。
func work(ctx context.Context, token int64) error {
	fmt.Fprintln(os.Stdin, token)

	// 読み取りは ctx で中断できないので、別の goroutine で待つ。
	finished := make(chan struct{})
	go func() {
		bufio.NewScanner(os.Stdin).Scan()
		close(finished)
	}()
	select {
	case <-ctx.Done():
	case <-finished:
	}

	isLost := ctx.Err() != nil
	_, err := fmt.Fprintln(os.Stdin, isLost)
	return err
}

func main() {
	ctx := context.Background()
	product, address, ttl := os.Args[1], os.Args[2], os.Args[3]
	switch product {
	case "etcd":
		client := must(etcdlock.NewClient([]string{address}))
		seconds := must(strconv.Atoi(ttl))
		exitOn(etcdlock.With(ctx, client, "stock", seconds, work))
	case "consul":
		client := must(api.NewClient(&api.Config{Address: address}))
		exitOn(consullock.With(ctx, client, "stock", ttl+"s", work))
	default:
		log.Fatal("知らない製品: ", product)
	}
}
