// Package track は、リクエストと応答の型と、判定との通信を受け持つ。書き換えなくてよい。
//
// 時刻と時間の単位は、ミリ秒である。まだ使わない数には、0 を入れる。
package track

import (
	"fmt"
	"strconv"
)

// InitialStock は、まだ誰も書いていないストアの在庫である。
const InitialStock = 100

// Request は、サーバーへのリクエストである。
type Request interface{ request() string }

// 初めの 3 つはロックサーバーが、残りはストアが受ける。
type (
	// Acquire は、ロックを取得する。
	Acquire struct{ Name string }
	// Renew は、リースを延長する。
	Renew struct {
		Name  string
		Token int
	}
	// Release は、ロックを解放する。
	Release struct {
		Name  string
		Token int
	}
	// Read は、在庫を読む。
	Read struct{}
	// Write は、在庫を書く。
	Write struct{ Token, Value int }
	// Register は、トークンを登録して、在庫を読む。
	Register struct{ Token int }
	// Apply は、注文がまだ反映されていなければ、在庫を書く。
	Apply struct{ Token, Value, Order int }
)

// Reply は、サーバーの応答である。
type Reply interface{ reply() string }

type (
	// Granted は、取得か延長の成功である。リースは、あと Left ミリ秒続く。
	Granted struct{ Token, Left int }
	// Busy は、Holder が使用中であることを伝える。
	Busy struct {
		Holder      string
		Token, Left int
	}
	// Value は、読んだ在庫である。
	Value struct{ Value int }
	// Stale は、トークンが Max より古いので、何もしなかったことを伝える。
	Stale struct{ Max int }

	// 1 語だけの応答。値は、下の定数に限る。
	status string
)

// 数を添えない応答。
const (
	OK      status = "OK"      // 解放したか、書いた
	Refused status = "REFUSED" // 持ち主でないなどの理由で、何もしなかった
	Error   status = "ERROR"   // このサーバーには処理できないリクエストである
)

func (r Acquire) request() string  { return encode("ACQUIRE", r.Name) }
func (r Renew) request() string    { return encode("RENEW", r.Name, r.Token) }
func (r Release) request() string  { return encode("RELEASE", r.Name, r.Token) }
func (Read) request() string       { return encode("READ") }
func (r Write) request() string    { return encode("WRITE", r.Token, r.Value) }
func (r Register) request() string { return encode("REGISTER", r.Token) }
func (r Apply) request() string    { return encode("APPLY", r.Token, r.Value, r.Order) }

func (r Granted) reply() string { return encode("GRANTED", r.Token, r.Left) }
func (r Busy) reply() string    { return encode("BUSY", r.Holder, r.Token, r.Left) }
func (r Value) reply() string   { return encode("VALUE", r.Value) }
func (r Stale) reply() string   { return encode("STALE", r.Max) }
func (r status) reply() string  { return encode(r) }

// 引数を空白で区切った、1 行を作る。
var encode = fmt.Sprintln

// 行の語を、Request か Reply にする。TIMEOUT なら nil を返す。
// 届く行は判定が作ったものなので、形は確かめない。
func parse(words []string) any {
	// n[i] は、words[i] を数にしたものである。語は、型のフィールドと同じ順に並ぶ。
	n := numbers(words)
	switch words[0] {
	case "ACQUIRE":
		return Acquire{words[1]}
	case "RENEW":
		return Renew{words[1], n[2]}
	case "RELEASE":
		return Release{words[1], n[2]}
	case "READ":
		return Read{}
	case "WRITE":
		return Write{n[1], n[2]}
	case "REGISTER":
		return Register{n[1]}
	case "APPLY":
		return Apply{n[1], n[2], n[3]}
	case "GRANTED":
		return Granted{n[1], n[2]}
	case "BUSY":
		return Busy{words[1], n[2], n[3]}
	case "VALUE":
		return Value{n[1]}
	case "STALE":
		return Stale{n[1]}
	case "TIMEOUT":
		return nil
	}
	// 残りは、OK、REFUSED、ERROR のどれかである。
	return status(words[0])
}

// 語を、位置を変えずに数にする。数でない語は、0 になる。
func numbers(words []string) []int {
	n := make([]int, len(words))
	for i, word := range words {
		n[i], _ = strconv.Atoi(word)
	}
	return n
}

// head のあとに、数の列を続けた 1 行を作る。
func encodeAll(head string, tail []int) string {
	for _, number := range tail {
		head += " " + strconv.Itoa(number)
	}
	return head + "\n"
}
