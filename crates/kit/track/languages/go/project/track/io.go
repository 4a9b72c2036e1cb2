// ワーカーが使う IO と、サーバーが使う Disk。

package track

import (
	"fmt"
	"slices"
)

// Order は、ワーカーが処理する注文である。
type Order struct {
	ID         int // 1 以上で、同じ注文がもう一度届いたときも変わらない
	Quantity   int // 在庫から引いて、出荷する個数
	Boxes      int // 検品する箱の数
	Inspection int // 1 箱の検品にかかる時間。ワーカーの時計で測っても、これを超えない
}

// IO は、ワーカーにできることのすべてである。
type IO struct{ session *session }

// Ask は、サーバーにリクエストを送り、応答を待つ。
// nil はタイムアウトで、サーバーが実行したかどうかは分からない。
func (io *IO) Ask(request Request) Reply {
	return io.call(request.request())
}

// Inspect は、1 箱を検品する。検品機は 1 台しかないので、ロックを持っている間に使う。
func (io *IO) Inspect() {
	io.call("INSPECT\n")
}

// Ship は、倉庫に出荷を依頼する。false はタイムアウトで、出荷されたかどうかは分からない。
// key を 1 つ添えると、倉庫は同じキーの 2 回目からの依頼を無視する。
func (io *IO) Ship(quantity int, key ...int) bool {
	return io.call(encodeAll(fmt.Sprint("SHIP ", quantity), key)) != nil
}

// Sleep は、少なくとも duration ミリ秒待つ。
func (io *IO) Sleep(duration int) {
	io.call(encode("SLEEP", duration))
}

// Now は、このワーカーの単調時計を読む。戻ることはないが、0 の時点はプロセスごとに違う。
func (io *IO) Now() int {
	// 時刻は、在庫と同じ Value の形で届く。
	return io.call("NOW\n").(Value).Value
}

// Unique は、A から A-7 のような名前を作る。呼ぶたびに、どのプロセスのものとも違う名前になる。
func (io *IO) Unique(name string) string {
	// 乱数も、Value の形で届く。
	number := io.call("RANDOM\n").(Value).Value
	// 数をつけても名前の長さの上限に収まるように、元の名前は 3 文字までにする。
	return fmt.Sprintf("%.3s-%d", name, number)
}

// line を送り、答えを返す。
func (io *IO) call(line string) Reply {
	tellPlace()
	words := io.session.exchange(line)
	// タイムアウトでは型アサーションが失敗し、reply は nil になる。
	reply, _ := parse(words).(Reply)
	return reply
}

// Disk は、サーバーが再起動をまたいで残す、追記だけの記録である。
// 1 件は、丸ごと残るか、丸ごと消える。
type Disk struct {
	records [][]int
	unsent  string // 次の応答の前に、判定へ伝える操作
}

// Records は、これまでに残っている記録を、古い順に返す。
func (d *Disk) Records() [][]int {
	return slices.Clone(d.records)
}

// Append は、1 件の記録を追記する。
// OS のキャッシュに入るだけなので、Sync の前に電源が落ちると消えうる。
func (d *Disk) Append(record ...int) {
	d.records = append(d.records, slices.Clone(record))
	d.unsent += encodeAll("APPEND", record)
}

// Sync は、追記した記録がディスクに届くまで待つ(fsync)。
func (d *Disk) Sync() {
	d.unsent += "SYNC\n"
}
