// Package protocol は、Go のアダプターに共通の、lockcheck とのやり取りである。
package protocol

import (
	"context"
	"encoding/json"
	"log"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// lockcheck が環境変数で渡す、ロックの名前、サーバーのアドレス、TTL。
// TTL は必ず整数で渡されるので、変換のエラーは調べない。
var (
	Name     = os.Getenv("LOCK_NAME")
	Addrs    = strings.Split(os.Getenv("LOCK_ADDRS"), ",")
	TTLMs, _ = strconv.Atoi(os.Getenv("LOCK_TTL_MS"))
)

// Message は、lockcheck に送る 1 行である。
type Message map[string]any

// Request は、lockcheck から届く 1 行である。
type Request struct {
	ID, Of int // Of は、cancel が取り消す操作の ID
	Op     string
	WaitMs int `json:"wait_ms"` // acquire が待つ時間。0 なら待たない
	Value  int // write が書く値
}

// Operation は、1 つの操作を実行して応答を返す。
// ctx は、cancel が届くか、wait_ms が過ぎると終わる。
type Operation func(ctx context.Context, request Request) Message

// Answer は、ライブラリの結果を応答にする。refused は、err が拒否を意味するかどうかである。
func Answer(err error, refused bool) Message {
	switch {
	case err == nil:
		return YesIf(true)
	case refused:
		return Message{"r": "no", "msg": err.Error()}
	}
	return Message{"r": "unknown", "msg": err.Error()}
}

// YesIf は、ok なら yes、そうでなければ no の応答を返す。
func YesIf(ok bool) Message {
	if ok {
		return Message{"r": "yes"}
	}
	return Message{"r": "no"}
}

// Must は、準備に失敗したらプロセスを終える。
func Must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Version は、リンクされているモジュールのバージョンを返す。
// module は、呼び出し元が import しているものに限る。ほかを渡すと panic になる。
func Version(module string) string {
	// モジュールとしてビルドしたバイナリには、必ずビルド情報がある。
	info, _ := debug.ReadBuildInfo()
	found := slices.IndexFunc(info.Deps, func(m *debug.Module) bool { return m.Path == module })
	return strings.TrimPrefix(info.Deps[found].Version, "v")
}

// Send は、どのゴルーチンから呼んでもよい。1 行を 1 回の Write で書く。
func Send(message Message) {
	// 書けないのは lockcheck が終了したときで、エラーを伝える相手がいない。
	json.NewEncoder(os.Stdout).Encode(message)
}

// announce は、準備ができたことと、できることの一覧を知らせる。
func announce(ready Message, can []string, operations map[string]Operation) {
	for _, op := range slices.Sorted(maps.Keys(operations)) {
		// acquire と release は必須の操作なので、一覧には挙げない。
		if op != "acquire" && op != "release" {
			can = append(can, op)
		}
	}
	maps.Copy(ready, Message{"ev": "ready", "v": 1, "can": can})
	Send(ready)
}

// Serve は、標準入力が終わるまで操作を実行する。操作の最中にも cancel を受け取る。
// ready は最初の行に足す項目で、can は、操作の名前のほかに申告する機能である。
func Serve(ready Message, can []string, operations map[string]Operation) {
	announce(ready, can, operations)

	// 実行中の操作の ID と、それを取り消す関数。
	var pending sync.Map
	input := json.NewDecoder(os.Stdin)
	for {
		var request Request
		if err := input.Decode(&request); err != nil {
			return // lockcheck が標準入力を閉じたか、行を読めない
		}

		// cancel には、取り消す操作がまだ実行中だったかどうかを答える。
		if request.Op == "cancel" {
			cancel, found := pending.Load(request.Of)
			if found {
				cancel.(context.CancelFunc)()
			}
			request.reply(YesIf(found))
			continue
		}

		// 次の行が cancel でも見つかるように、ゴルーチンを始める前に登録する。
		ctx, cancel := request.context()
		pending.Store(request.ID, cancel)
		go func() {
			defer cancel()
			answer := operations[request.Op](ctx, request)
			// 応答を見てから送られた cancel に yes と答えないように、応答より先に消す。
			pending.Delete(request.ID)
			request.reply(answer)
		}()
	}
}

// context は、操作に渡す ctx を作る。待つ時間の指定があれば、それを期限にする。
func (r Request) context() (context.Context, context.CancelFunc) {
	if r.WaitMs > 0 {
		return context.WithTimeout(context.Background(), time.Duration(r.WaitMs)*time.Millisecond)
	}
	return context.WithCancel(context.Background())
}

// reply は、answer に r の ID をつけて送る。
func (r Request) reply(answer Message) {
	answer["id"] = r.ID
	Send(answer)
}
