package shop

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

const (
	wait  = 5 * time.Second // これだけ進まなければ、相手を待っているとみなす
	limit = 30 * time.Second
)

type worker struct {
	paused, resumed, done chan struct{}
	release               func()
	isPaused              bool
	err                   error
}

var nextToPause atomic.Pointer[worker]

// 起動したばかりのワーカーを、1 回だけ止める。
func pause() {
	if w := nextToPause.Swap(nil); w != nil {
		close(w.paused)
		<-w.resumed
	}
}

func start(t *testing.T, work func() error) *worker {
	w := &worker{
		paused:  make(chan struct{}),
		resumed: make(chan struct{}),
		done:    make(chan struct{}),
	}
	w.release = sync.OnceFunc(func() { close(w.resumed) })
	t.Cleanup(w.resume)
	nextToPause.Store(w)
	defer nextToPause.Store(nil)
	go func() {
		defer close(w.done)
		w.err = work()
	}()
	select {
	case <-w.paused:
		w.isPaused = true
	case <-w.done:
		w.finish(t)
	case <-time.After(wait):
	}
	return w
}

func (w *worker) resume() {
	w.release()
	select {
	case <-w.done:
	case <-time.After(wait):
	}
}

func (w *worker) finish(t *testing.T) {
	select {
	case <-w.done:
		must(t, w.err)
	case <-time.After(limit):
		t.Fatal("ワーカーが終わらない")
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal("想定外のエラー:", err)
	}
}
