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
type watcher struct {
	http.RoundTripper
	renewed chan struct{}
}

func (w watcher) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := w.RoundTripper.RoundTrip(request)
	if err == nil && request.Method == http.MethodPut && response.StatusCode == http.StatusOK {
		select {
		case w.renewed <- struct{}{}:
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

type driver struct {
	lease   Lease
	db      *pgxpool.Pool
	renewed chan struct{}
	epoch   int64
}

// step は、指示を 1 つ実行する。同じ指示でも、何をするかは task.Guard で変わる。
func (d *driver) step(ctx context.Context, verb string, stock int64) (result reply, err error) {
	switch verb + " " + task.Guard {
	case "create operator":
		// 何度か引き継がれたあとの、空いている Lease。起動したばかりの API サーバーは、まだ作らせない。
		record := resourcelock.LeaderElectionRecord{LeaseDurationSeconds: 1, LeaderTransitions: 3}
		result.Refused = d.lease.lock().Create(ctx, record) != nil
	case "delete operator":
		err = d.lease.client.Leases("default").Delete(ctx, task.Lease, metav1.DeleteOptions{})
	case "get operator", "epoch transitions":
		record, _, failure := d.lease.lock().Get(ctx)
		if apierrors.IsNotFound(failure) {
			return reply{Refused: true}, nil
		}
		exitOn(failure)
		d.epoch = int64(record.LeaderTransitions)
		result = reply{Value: d.epoch, Holder: record.HolderIdentity}
	case "epoch recipe", "epoch unchecked":
		d.epoch, err = d.lease.NewEpoch(ctx, d.db)
		result.Value = d.epoch
		if task.Guard == "unchecked" && errors.Is(err, ErrNotLeader) {
			err = nil
		}
	case "read none":
		err = d.db.QueryRow(ctx, "SELECT stock FROM items").Scan(&result.Value)
	case "write none":
		_, err = d.db.Exec(ctx, "UPDATE items SET stock = $1", stock)
	default:
		switch verb {
		case "read":
			result.Value, err = Read(ctx, d.db, d.epoch, "demo")
		case "write":
			err = Write(ctx, d.db, d.epoch, "demo", stock)
		case "renewal":
			<-d.renewed
			time.Sleep(100 * time.Millisecond) // client-go が応答を読み終えるのを待つ。
		}
	}
	return result, err
}

// serve は、拒否されるまで、指示に 1 つずつ答える。
func (d *driver) serve(ctx context.Context) error {
	commands := json.NewDecoder(os.Stdin)
	replies := json.NewEncoder(os.Stdin)
	for {
		var command struct {
			Verb  string
			Stock int64
		}
		exitOn(commands.Decode(&command))
		result, err := d.step(ctx, command.Verb, command.Stock)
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
	d := driver{renewed: make(chan struct{})}
	config := must(clientcmd.BuildConfigFromFlags("", task.Kubeconfig))
	config.Wrap(func(inner http.RoundTripper) http.RoundTripper { return watcher{inner, d.renewed} })
	d.lease = must(NewLease(config, "default", task.Lease))
	d.db = must(pgxpool.New(context.Background(), task.Database))
	// 運用者は、リーダーにならずに操作する。
	if task.Guard == "operator" {
		exitOn(d.serve(context.Background()))
	}
	log.Fatal(d.lease.Lead(d.serve))
}
