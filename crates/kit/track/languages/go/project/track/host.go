// 判定との通信。1 つのプロセスの中で、サーバーとワーカーを何度も起動する。

//nolint:errcheck // 通信のエラーは、続く読み取りの失敗で分かる。
package track

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
)

type (
	// LockHandler は、起動したロックサーバーである。最初の引数は、起動してからのミリ秒である。
	LockHandler func(int, Request) Reply
	// StoreHandler は、起動したストアである。
	StoreHandler func(Request) Reply
)

// Program は、2 つのサーバーとワーカーを起動する関数の組である。
type Program struct {
	Lock   func(ttl int, disk *Disk) LockHandler
	Store  func(*Disk) StoreHandler
	Worker func(io *IO, name string, order Order)
}

// 元の標準出力。捨てると、ガベージコレクションが閉じてしまう。
var stdout os.File //nolint:unused

// Main は、判定からの接続を待ち、接続ごとに p のサーバーかワーカーを動かす。
func Main(p Program) {
	if len(os.Args) != 2 || os.Args[1] != "host" {
		log.Fatal("このプログラムは、cargo judge などのコマンドから動かす(README.md)。")
	}

	// 一度に動く接続は 1 本である。スレッドが複数あると、1 行ごとに起こし合って遅くなる。
	runtime.GOMAXPROCS(1)

	// 空いているポートで待ち受け、そのアドレスを判定に伝える。
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(listener.Addr())
	// ほかの表示は、標準エラー出力に回す。中身を替えれば、先に作られたロガーの行き先も替わる。
	stdout = *os.Stdout
	*os.Stdout = *os.Stderr
	log.SetFlags(0)
	for {
		socket, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go p.converse(socket)
	}
}

// 接続が切れるまで、起動と KILL を繰り返す。
func (p Program) converse(socket net.Conn) {
	defer socket.Close()
	in := bufio.NewReader(socket)
	out := bufio.NewWriter(socket)
	// panic で終わったときも、そこまでの応答を届けてから閉じる。
	defer out.Flush()
	for {
		s := &session{socket: socket, in: in, out: out}
		p.runToEnd(s)
		if !s.reusable {
			return
		}
	}
}

// サーバーかワーカーを 1 つ起動し、終わるまで待つ。
// KILL は goroutine ごと終わらせる(exchange を参照)ので、起動のたびに別の goroutine を使う。
func (p Program) runToEnd(s *session) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer reportPanic()
		p.start(s)
	}()
	<-done
}

// 読者のコードの panic を表示する。ほかの接続は止めない。
func reportPanic() {
	if cause := recover(); cause != nil {
		log.Printf("panic: %v\n  %s", cause, place())
		tellPlace()
	}
}

// 判定が、不合格の実行を繰り返しているか。そのときだけ、ソースの場所を知らせる。
var isTracing = os.Getenv("MY_LOCK_TRACE") != ""

func tellPlace() {
	if isTracing {
		// log の行き先と書式は、読者の slog.SetDefault で変わる。
		fmt.Fprintf(os.Stderr, "\x1eat %s\n", place())
	}
}

// いまの呼び出しの中で、いちばん内側にある、読者のファイルと行。
func place() string {
	root, _ := os.Getwd()
	for depth := 0; ; depth++ {
		_, file, line, ok := runtime.Caller(depth)
		path, _ := filepath.Rel(root, file)
		isForeign := filepath.Base(filepath.Dir(path)) == "track" || strings.HasPrefix(path, "vendor/")
		if !ok || filepath.IsLocal(path) && !isForeign {
			return fmt.Sprintf("%s:%d", path, line)
		}
	}
}

// ディスクの記録と役割を受け取り、その役割を KILL が届くか、接続が切れるまで動かす。
func (p Program) start(s *session) {
	disk, words := s.receiveDisk()
	n := numbers(words) // n[i] は、words[i] を数にしたものである
	switch words[0] {
	case "LOCK": // LOCK リース期間
		ttl := n[1]
		s.serve(disk, p.Lock(ttl, disk))
	case "STORE":
		handle := p.Store(disk)
		// ストアは時刻を使わないので、捨てる。
		s.serve(disk, func(_ int, request Request) Reply { return handle(request) })
	case "WORKER": // WORKER 名前 注文のID 個数 箱の数 検品の時間
		name := words[1]
		order := Order{ID: n[2], Quantity: n[3], Boxes: n[4], Inspection: n[5]}
		p.Worker(&IO{s}, name, order)
		// 終わったことを知らせて、KILL を待つ。
		s.exchange("DONE\n")
	}
}

// 1 つのサーバーかワーカーの、起動から KILL までの通信。
type session struct {
	socket   net.Conn
	in       *bufio.Reader
	out      *bufio.Writer
	busy     sync.Mutex // 複数の goroutine から同時に使われたことを見つける
	ended    bool       // このあとは、defer の中の呼び出しも送らない
	reusable bool       // KILL で終わったので、同じ接続で次のものを動かせる
}

// 役割の行より前に届く RECORD の行から、ディスクを復元する。続く役割の行の語も返す。
func (s *session) receiveDisk() (disk *Disk, role []string) {
	disk = &Disk{}
	for {
		words := s.exchange("") // 起動するまでは、何も送らずに読む
		if words[0] != "RECORD" {
			return disk, words
		}
		disk.records = append(disk.records, numbers(words[1:]))
	}
}

// リクエストに答え続ける。最初の OK は、起動できたという知らせである。
func (s *session) serve(disk *Disk, handle LockHandler) {
	var reply Reply = OK
	for {
		// nil の応答は、判定が読者に見せられるように、そのまま書く。
		line := "nil\n"
		if reply != nil {
			line = reply.reply()
		}
		// ディスクの操作は、それを行ったリクエストへの応答より先に伝える。
		words := s.exchange(disk.unsent + line)
		disk.unsent = ""

		// 届く行は、「AT 時刻 リクエスト」の形である。
		now := numbers(words)[1]
		request := parse(words[2:]).(Request)
		reply = handle(now, request)
	}
}

// text を送り、次の行の語を返す。KILL が届くか接続が切れたら、戻らずに goroutine を終える。
// 読者のコードの recover で止められないように、panic ではなく Goexit を使う。
func (s *session) exchange(text string) []string {
	if !s.busy.TryLock() {
		// ここで panic すると、プロセスごと終わり、誰の誤りなのかが判定に分からなくなる。
		log.Printf("io は、run を呼んだ goroutine だけで使う。延長も、同じ流れの中で行う。\n  %s", place())
		s.socket.Close()
		runtime.Goexit()
	}
	defer s.busy.Unlock()
	if s.ended {
		runtime.Goexit()
	}

	// 書き込みのエラーは調べない。接続が切れていれば、続く読み取りも失敗する。
	s.out.WriteString(text)
	// 続けて届いた行への応答は、まとめて 1 回で書く。
	if s.in.Buffered() == 0 {
		s.out.Flush()
	}

	line, err := s.in.ReadString('\n')
	if err != nil || line == "KILL\n" {
		s.ended = true
		s.reusable = err == nil
		runtime.Goexit()
	}
	return strings.Fields(line)
}
