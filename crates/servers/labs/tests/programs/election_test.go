// client-go の選出のループを、メモリー上の Lease と仮想の時間で動かす。election.rs が呼ぶ。
//
// 環境変数 SETTINGS のファイルにある設定ごとに、ワーカーの最長の重なりを OVERLAPS のファイルに書く。
package election

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	api "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"
)

const (
	ms    = time.Millisecond
	never = time.Hour
	// B が Lease を読む間隔。運のよい候補の代わりに、短くしておく。
	poll = 40 * ms
)

// 単位はミリ秒。Delay は、最後の延長が書かれてから A が成功を知るまでの長さである。
type setting struct {
	Lease, Renew, Retry, Stop, Timeout, Delay time.Duration
}

// 1 つのリクエストが、サーバーに届くまでと、応答が戻るまでにかかる時間。
type latency struct{ there, back time.Duration }

// API サーバー。resourceVersion を比べるだけで、時間は数えない。
type server struct {
	sync.Mutex
	lease   *api.Lease
	version int
	created chan struct{}
}

func (s *server) read() (*api.Lease, error) {
	if s.lease == nil {
		return nil, errors.NewNotFound(api.Resource("leases"), "")
	}
	return s.lease.DeepCopy(), nil
}

func (s *server) write(lease *api.Lease) (*api.Lease, error) {
	if s.lease == nil {
		close(s.created)
	} else if s.lease.ResourceVersion != lease.ResourceVersion {
		return nil, errors.NewConflict(api.Resource("leases"), "", nil)
	}
	s.version++
	s.lease = lease.DeepCopy()
	s.lease.ResourceVersion = strconv.Itoa(s.version)
	return s.read()
}

// 1 つの Pod から見た API サーバー。
type client struct {
	coordination.LeaseInterface
	server  *server
	timeout time.Duration
	next    func() latency
}

func (c *client) Leases(string) coordination.LeaseInterface { return c }

func (c *client) Get(ctx context.Context, _ string, _ metav1.GetOptions) (*api.Lease, error) {
	return c.call(ctx, c.server.read)
}

func (c *client) Create(ctx context.Context, it *api.Lease, _ metav1.CreateOptions) (*api.Lease, error) {
	return c.Update(ctx, it, metav1.UpdateOptions{})
}

func (c *client) Update(ctx context.Context, it *api.Lease, _ metav1.UpdateOptions) (*api.Lease, error) {
	return c.call(ctx, func() (*api.Lease, error) { return c.server.write(it) })
}

func (c *client) call(ctx context.Context, serve func() (*api.Lease, error)) (*api.Lease, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	latency := c.next()
	if err := sleep(ctx, latency.there); err != nil {
		return nil, err
	}
	c.server.Lock()
	lease, refusal := serve()
	c.server.Unlock()
	if err := sleep(ctx, latency.back); err != nil {
		return nil, err
	}
	return lease, refusal
}

func sleep(ctx context.Context, length time.Duration) error {
	select {
	case <-time.After(length):
	case <-ctx.Done():
	}
	return ctx.Err()
}

// 候補 name を動かし、ワーカーを起動するときに started を呼ぶ。降りるか、ctx が終わると戻る。
func campaign(ctx context.Context, name string, c *client, s setting, started func()) {
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{
			Client: c, LockConfig: resourcelock.ResourceLockConfig{Identity: name}},
		LeaseDuration: s.Lease * ms,
		RenewDeadline: s.Renew * ms,
		RetryPeriod:   s.Retry * ms,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(context.Context) { started() },
			OnStoppedLeading: func() {},
		},
	})
}

// A のリクエストを script のとおりに遅らせ、そのあとは孤立させる。
// B のワーカーが起動してから A のワーカーが止まるまでの長さを返す。重ならなければ負になる。
func overlap(s setting, phase time.Duration, script []latency) time.Duration {
	time.Sleep(phase)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	api := &server{created: make(chan struct{})}

	// 最初のリクエストは、Lease がないことを確かめる読み取りである。
	script = append([]latency{{}}, script...)
	a := &client{server: api, timeout: s.Timeout * ms, next: func() latency {
		if len(script) == 0 {
			return latency{there: never}
		}
		first := script[0]
		script = script[1:]
		return first
	}}
	stopped := make(chan time.Time, 1)
	go func() {
		campaign(ctx, "A", a, s, func() {})
		stopped <- time.Now().Add(s.Stop * ms)
	}()

	<-api.created
	b := &client{server: api, timeout: never, next: func() latency { return latency{} }}
	started := make(chan time.Time, 1)
	eager := setting{Lease: s.Lease, Renew: s.Renew, Retry: poll / ms}
	go campaign(ctx, "B", b, eager, func() { started <- time.Now() })
	return (<-stopped).Sub(<-started)
}

// 書かれた延長の成功を、A が s.Delay だけ遅れて知る筋書き。
func lateRenewal(s setting) []latency {
	delay, timeout := s.Delay*ms, s.Timeout*ms
	if delay < timeout {
		return []latency{{back: delay}}
	}
	// タイムアウトした client-go は、Lease を読んで、同じ更新時刻で書き直す。
	rest := (delay - timeout) / 2
	return []latency{{back: never}, {back: rest}, {back: rest}}
}

func scripts(s setting) (all [][]latency) {
	// 取得の応答が遅れる。
	all = append(all, []latency{{back: min(s.Delay, s.Timeout-1) * ms}})
	// 何回目かの延長の応答が遅れる。
	for prompt := 1; prompt <= 5; prompt++ {
		all = append(all, append(make([]latency, prompt), lateRenewal(s)...))
	}
	if s.Delay < s.Renew-1 {
		return all
	}
	// どんな遅れにも耐えるはずの設定には、取得と延長の遅れの組と、でたらめな遅れも試す。
	all = append(all, append([]latency{{back: 950 * ms}}, lateRenewal(s)...))
	random := rand.New(rand.NewPCG(1, 2))
	some := func() time.Duration {
		return []time.Duration{0, 0, 0, 400 * ms, (s.Timeout - 1) * ms, never}[random.IntN(6)]
	}
	for range 20 {
		script := []latency{{}}
		for range 1 + random.IntN(8) {
			script = append(script, latency{some(), some()})
		}
		all = append(all, script)
	}
	return all
}

func TestOverlaps(t *testing.T) {
	klog.SetLogger(klog.Logger{})
	var settings []setting
	input, err := os.ReadFile(os.Getenv("SETTINGS"))
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(input, &settings); err != nil {
		t.Fatal(err)
	}

	var overlaps []int64
	for _, s := range settings {
		longest := -never
		for _, script := range scripts(s) {
			// 更新時刻は秒単位で比べられるので、秒のどこで始めるかも変える。
			for _, phase := range []time.Duration{0, 600 * ms} {
				synctest.Test(t, func(*testing.T) { longest = max(longest, overlap(s, phase, script)) })
			}
		}
		overlaps = append(overlaps, longest.Milliseconds())
	}
	output, _ := json.Marshal(overlaps)
	if err := os.WriteFile(os.Getenv("OVERLAPS"), output, 0o600); err != nil {
		t.Fatal(err)
	}
}
