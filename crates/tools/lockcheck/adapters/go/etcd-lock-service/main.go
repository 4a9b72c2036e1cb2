// etcd のロックサービス(v3lock)。concurrency.Mutex と違って待つのはサーバーなので、結果はサーバーのバージョンで決まる。
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	. "adapters/protocol"
)

// key は、サーバーが返したロックのキー(Base64)である。
var key string

// call は、HTTP のゲートウェイからロックサービスを呼ぶ。
func call(ctx context.Context, method string, body Message) error {
	url := "http://" + Addrs[0] + "/v3/lock/" + method
	response, err := http.DefaultClient.Do(Must(http.NewRequestWithContext(ctx, "POST", url, bytes.NewReader(Must(json.Marshal(body))))))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s %v", response.Status, text, err)
	}
	return json.Unmarshal(text, &struct{ Key *string }{&key})
}

func main() {
	seconds := (TTLMs + 999) / 1000
	session := Must(concurrency.NewSession(Must(etcd.New(etcd.Config{Endpoints: Addrs})), concurrency.WithTTL(seconds)))
	ready := Message{"library": "etcd v3lock", "kind": "session", "ttl_ms": seconds * 1000, "late_ms": 500}
	Serve(ready, []string{"wait"}, map[string]Operation{
		"acquire": func(ctx context.Context, request Request) Message {
			// 待たない取得はないので、少しだけ待つ。
			if request.WaitMs == 0 {
				var stop context.CancelFunc
				ctx, stop = context.WithTimeout(ctx, time.Duration(TTLMs/4)*time.Millisecond)
				defer stop()
			}
			err := call(ctx, "lock", Message{"name": []byte(Name), "lease": fmt.Sprint(int64(session.Lease()))})
			return Answer(err, ctx.Err() != nil)
		},
		"release": func(ctx context.Context, _ Request) Message {
			return Answer(call(ctx, "unlock", Message{"key": key}), false)
		},
	})
}
