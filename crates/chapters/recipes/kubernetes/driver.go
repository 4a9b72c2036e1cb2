//go:build ignore

// tests/servers/kubernetes.rs の指示で、leader.go を 1 手ずつ動かす。main.go の代わりにビルドする。
// 指示と応答は、標準入力につながったソケットで、JSON を 1 行ずつやりとりする。
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// テストから受け取る設定。Guard は、エポックの決め方か、運用者(operator)である。
var task struct{ Kubeconfig, Database, Lease, Guard string }

type reply struct {
	Value   int64  `json:"value"`
	Holder  string `json:"holder"`
	Refused bool   `json:"refused"`
}

// watcher は、Lease の更新が成功したことを、待っている受け手に知らせる。
type watcher struct{ http.RoundTripper }

func (w watcher) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := w.RoundTripper.RoundTrip(request)
	if err == nil && request.Method == http.MethodPut && response.StatusCode == http.StatusOK {
		select {
		case renewed <- struct{}{}:
		default:
		}
	}
	return response, err
}

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	exitOn(err)
	return value
}

// 指示をまたいで使うもの。
var (
	lease   Lease
	db      *pgxpool.Pool
	epoch   int64
	renewed = make(chan struct{})
)

// step は、指示を 1 つ実行する。同じ指示でも、何をするかは task.Guard で変わる。
func step(ctx context.Context, verb string, stock int64) (result reply, err error) {
	switch verb + " " + task.Guard {
	case "create operator":
		// 何度か引き継がれたあとの、空いている Lease。起動したばかりの API サーバーは、まだ作らせない。
		record := resourcelock.LeaderElectionRecord{LeaseDurationSeconds: 1, LeaderTransitions: 3}
		result.Refused = lease.lock().Create(ctx, record) != nil
	case "delete operator":
		err = lease.client.Leases("default").Delete(ctx, task.Lease, metav1.DeleteOptions{})
	case "get operator", "epoch transitions":
		record, _, failure := lease.lock().Get(ctx)
		if apierrors.IsNotFound(failure) {
			return reply{Refused: true}, nil
		}
		exitOn(failure)
		epoch = int64(record.LeaderTransitions)
		result = reply{Value: epoch, Holder: record.HolderIdentity}
	case "epoch recipe", "epoch unchecked":
		epoch, err = lease.NewEpoch(ctx, db)
		result.Value = epoch
		if task.Guard == "unchecked" && errors.Is(err, ErrNotLeader) {
			err = nil
		}
	case "read none":
		err = db.QueryRow(ctx, "SELECT stock FROM items").Scan(&result.Value)
	case "write none":
		_, err = db.Exec(ctx, "UPDATE items SET stock = $1", stock)
	default:
		switch verb {
		case "read":
			result.Value, err = Read(ctx, db, epoch, "demo")
		case "write":
			err = Write(ctx, db, epoch, "demo", stock)
		case "renewal":
			<-renewed
			time.Sleep(100 * time.Millisecond) // client-go が応答を読み終えるのを待つ。
		}
	}
	return result, err
}

// serve は、拒否されるまで、指示に 1 つずつ答える。
func serve(ctx context.Context) error {
	commands := json.NewDecoder(os.Stdin)
	replies := json.NewEncoder(os.Stdin)
	for {
		var command struct {
			Verb  string
			Stock int64
		}
		exitOn(commands.Decode(&command))
		result, err := step(ctx, command.Verb, command.Stock)
		if errors.Is(err, ErrFenced) || errors.Is(err, ErrNotLeader) {
			result.Refused = true
		} else {
			exitOn(err)
		}
		exitOn(replies.Encode(result))
		if err != nil {
			return err
		}
	}
}

func main() {
	exitOn(json.Unmarshal([]byte(os.Getenv("HARNESS_WORKER_TASK")), &task))
	config := must(clientcmd.BuildConfigFromFlags("", task.Kubeconfig))
	config.Wrap(func(inner http.RoundTripper) http.RoundTripper { return watcher{inner} })
	lease = must(NewLease(config, "default", task.Lease))
	db = must(pgxpool.New(context.Background(), task.Database))
	// 運用者は、リーダーにならずに操作する。
	if task.Guard == "operator" {
		exitOn(serve(context.Background()))
	}
	log.Fatal(lease.Lead(serve))
}
