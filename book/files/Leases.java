// 置く場所に合わせて、ここに package の行を足す。

import static java.lang.System.Logger.Level.WARNING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * PostgreSQL か MySQL の 1 行をリースにして、バッチを 1 台で最後まで動かす。
 * スレッドの間で共有してよい。
 *
 * <p>『動かして学ぶ分散ロック』のレシピ、バージョン 3.0.0。
 * SPDX-License-Identifier: MIT OR Apache-2.0
 * Java 17 以上。pgJDBC 42.7(PostgreSQL 15)と、Connector/J 9.6(MySQL 8.4、InnoDB)で確かめた。
 *
 * <pre>{@code
 * // leaseDataSource には socketTimeout をつける(pgJDBC は 3、Connector/J は 3000)。
 * // つけないと、応答のない接続の試みでプールが止まり、障害のあとも回復しない。
 * var leases = new Leases(Leases.POSTGRES, leaseDataSource);
 * var job = new Leases.Options("shipping", Duration.ofSeconds(30), Duration.ofMinutes(10));
 * leases.runJob(job, this::unshippedIds, (lease, orderId) -> {
 *   var row = lease.read("items", Map.of("sku", "X"));
 *   transaction(tx -> { // アプリケーションのトランザクション
 *     lease.write(tx, row, Map.of("stock", row.getLong("stock") - 3));
 *     insertShipped(tx, orderId); // orderId は主キー
 *   });
 * });
 * }</pre>
 *
 * <p>テーブルは lease-postgres.sql か lease-mysql.sql で作る。
 * 守るテーブルには、fence_token と version を足す(どちらも BIGINT NOT NULL DEFAULT 0)。
 * その行を書くほかのコードも、version を 1 増やす。
 * 読んだ値から計算して書くコードは、さらに version を比べるか、FOR UPDATE で読む。
 * アプリケーションのトランザクションには、ロック待ちとアイドルのタイムアウトをつける。
 * つけないと、COMMIT の前に止まった持ち主が、行をロックし続ける。
 */
public final class Leases {
  /** データベースによって違う文。:名前 には値が、{名前} には検査した識別子が入る。 */
  public record Dialect(
      String quote,
      String create,
      String acquire,
      String renew,
      String register,
      String start,
      String finish) {}

  public static final Dialect POSTGRES =
      new Dialect(
          /* quote= */ "\"",
          /* create= */ "INSERT INTO leases (name) VALUES (:name) ON CONFLICT DO NOTHING",
          /* acquire= */ """
          UPDATE leases SET holder = :holder, token = token + 1,
            expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
          WHERE name = :name AND expires_at <= clock_timestamp()""",
          /* renew= */ """
          UPDATE leases SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
          WHERE name = :name AND holder = :holder AND expires_at > clock_timestamp()""",
          /* register= */ """
          UPDATE {table} SET fence_token = :token
          FROM set_config('lock_timeout', '2s', true)
          WHERE {key} AND fence_token < :token""",
          /* start= */
          "INSERT INTO job_runs (id, name) VALUES (:run, :name) ON CONFLICT DO NOTHING",
          /* finish= */ "UPDATE job_runs SET finished_at = now(), error = :error WHERE id = :run");
  public static final Dialect MYSQL =
      new Dialect(
          /* quote= */ "`",
          /* create= */ "INSERT IGNORE INTO leases (name) VALUES (:name)",
          /* acquire= */ """
          UPDATE leases SET holder = :holder, token = token + 1,
            expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
          WHERE name = :name AND expires_at <= UTC_TIMESTAMP(6)""",
          /* renew= */ """
          UPDATE leases SET expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
          WHERE name = :name AND holder = :holder AND expires_at > UTC_TIMESTAMP(6)""",
          /* register= */
          "UPDATE {table} SET fence_token = :token WHERE {key} AND fence_token < :token",
          /* start= */ "INSERT IGNORE INTO job_runs (id, name) VALUES (:run, :name)",
          /* finish= */
          "UPDATE job_runs SET finished_at = UTC_TIMESTAMP(6), error = :error WHERE id = :run");
  private static final String TOKEN =
      "SELECT token FROM leases WHERE name = :name AND holder = :holder";
  private static final String RELEASE =
      "UPDATE leases SET holder = NULL, expires_at = DEFAULT WHERE name = :name AND holder = :holder";
  private static final String CATCH_UP =
      "UPDATE leases SET token = :seen WHERE name = :name AND holder = :holder AND token < :seen";
  private static final String READ = "SELECT * FROM {table} WHERE {key}";
  private static final String WRITE =
      """
      UPDATE {table} SET {changes} version = version + 1
      WHERE {key} AND fence_token = :token AND version = :version""";

  private static final int TRIES = 5; // 1 つの注文を、あきらめるまでに試す回数
  private static final int LIMIT = 3000; // リース用の接続での 1 つの操作を、あきらめるまでのミリ秒
  private static final int PAUSE = 100; // その操作をリトライする間隔
  private static final int BACKOFF = 1000; // 取得や注文をやり直すまでに待つ時間の目安
  private static final int RENEWALS_PER_TTL = 3; // TTL の間に延長する回数
  private static final int STOP_PERCENT = 80; // 延長できないまま、中止を知らせる時点(TTL の %)
  private static final int EXAMPLES = 5; // あきらめた注文のうち、メッセージに挙げる件数
  private static final int MAX_NAME_BYTES = 200;
  private static final int MAX_TTL_SECONDS = 3600;
  private static final String NO_RENEWAL = "応答がないか、プロセスが止まっていた";
  private static final String ADD_COLUMNS =
      "守るテーブルには、fence_token と version を BIGINT NOT NULL DEFAULT 0 で足す";

  private static final System.Logger LOG = System.getLogger(Leases.class.getName());

  /** 外側のリースの名前と、保持できる期限。 */
  private static final ThreadLocal<Map<String, Long>> HELD = ThreadLocal.withInitial(HashMap::new);

  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(
          task -> {
            var thread = new Thread(task, "lease");
            thread.setDaemon(true);
            return thread;
          });

  /** エラーの種類。 */
  public enum Kind {
    /** runJob が、すべての注文を終えられなかった。人に知らせる。 */
    FAILED,
    /** 安全に実行できない使い方か、設定の誤り。やり直しても変わらない。 */
    REFUSED,
    /** その行がない。やり直しても変わらない。 */
    MISSING,
    /** 読んだあとで行が変わった。ロールバックして、read からやり直す。 */
    CONFLICT,
    /** ほかに持ち主がいる。処理は始めていない。 */
    BUSY,
    /** リースを失ったか、期限が近い。理由はメッセージにある。 */
    LOST,
    /** データベースが応答しないか、ロックが空かない。 */
    UNAVAILABLE;

    private LeaseException error(String message) {
      return new LeaseException(this, message, null);
    }

    private LeaseException error(String message, Throwable cause) {
      return new LeaseException(this, message + "(" + cause + ")", cause);
    }

    private boolean matches(Throwable error) {
      return error instanceof LeaseException it && it.kind == this;
    }
  }

  /** このファイルのエラー。Spring がロールバックするよう、非検査例外にする。 */
  public static final class LeaseException extends RuntimeException {
    public final Kind kind;

    LeaseException(Kind kind, String message, Throwable cause) {
      super(kind + ": " + message, cause);
      this.kind = kind;
    }
  }

  /** within は、待つ時間も含めた全体の上限である。 */
  public record Options(String name, Duration ttl, Duration within) {
    public Options {
      if (name.isEmpty() || name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
        throw Kind.REFUSED.error("リースの名前は、1〜200 バイトにする");
      }
      if (ttl.toSeconds() < 1 || ttl.toSeconds() > MAX_TTL_SECONDS || within.toMillis() <= 0) {
        throw Kind.REFUSED.error("ttl は 1 秒から 1 時間までに、within は正の時間にする");
      }
    }
  }

  /**
   * write と注文の記録を、1 つのトランザクションでコミットする。
   * 記録は ID を主キーとする INSERT にする。
   */
  public interface Handle {
    void run(Lease lease, String id) throws Exception;
  }

  /** リースを持っている間に実行する処理。 */
  public interface Work {
    void run(Lease lease) throws Exception;
  }

  /** read が返す行。1 回の write にだけ使える。 */
  public record Row(Lease lease, String table, Map<String, ?> key, Map<String, Object> values) {
    public long getLong(String name) {
      return ((Number) values.get(name)).longValue();
    }
  }

  /** ドライバーに渡す SQL と、プレースホルダーの値。 */
  private record Bound(String sql, List<Object> params) {}

  /** 文の結果。rows は SELECT が読んだ行、count はほかの文が更新した行の数である。 */
  private record Result(List<Map<String, Object>> rows, int count) {}

  private final Dialect sql;
  private final DataSource pool;

  /**
   * 処理が接続を使い切ると延長できないので、
   * アプリケーションとは別の、自動コミットのプールを渡す。
   */
  public Leases(Dialect dialect, DataSource pool) {
    this.sql = dialect;
    this.pool = pool;
  }

  /**
   * すべての注文を 1 回ずつ処理して戻るか、within(と記録の LIMIT)までに FAILED を投げる。
   *
   * <p>pending は、記録のない注文の ID を、プライマリから読んですべて返す。pending と handle は別の
   * スレッドで呼び、時間が来たら割り込んで、戻るのを待たない。handle の例外は握りつぶさない。
   */
  public void runJob(Options options, Callable<List<String>> pending, Handle handle) {
    new Job(options, pending, handle).run();
  }

  /**
   * リースを 1 回だけ取りにいき、最長 within まで延長しながら work を実行する。
   *
   * <p>待たず、やり直さず、記録もしない。
   * work が最後まで進んだなら、途中で失っていても例外にはしない。
   */
  public void withLease(Options options, Work work) throws Exception {
    var lease = new Lease(options, deadlineOf(options));
    lease.hold(work);
  }

  /**
   * 入れ子は別の名前に限る。
   * 外側のジョブが FAILED になったあとで書かないよう、その期限までにする。
   */
  private static long deadlineOf(Options options) {
    if (HELD.get().containsKey(options.name)) {
      throw Kind.REFUSED.error("同じ名前のリースは入れ子にできない。外側の lease を渡して使う");
    }
    long deadline = now() + options.within.toMillis();
    for (long outer : HELD.get().values()) {
      deadline = Math.min(deadline, outer);
    }
    return deadline;
  }

  /** runJob の 1 回の実行。期限まで、リースを取り直しては残りの注文を処理する。 */
  private final class Job {
    final Options options;
    final Callable<List<String>> pending;
    final Handle handle;
    final long deadline;
    final String runId = UUID.randomUUID().toString();
    final Map<String, Long> outers = Map.copyOf(HELD.get()); // 処理のスレッドに引き継ぐ HELD
    final Map<String, Integer> failures = new HashMap<>(); // 注文ごとの、失敗した回数
    final Set<String> settled = new HashSet<>(); // 成功か拒否で結果が決まり、もう試さない注文
    final Map<String, String> reasons = new HashMap<>(); // 注文ごとの、pending に残っている理由
    String holder = ""; // 直前の試行のリース。空のうちは、何も解放されない
    // 次の 2 つは、期限を過ぎたときに FAILED のメッセージに入れる。
    volatile String step = "リースの取得";
    volatile String lastError = "なし";

    Job(Options options, Callable<List<String>> pending, Handle handle) {
      this.options = options;
      this.pending = pending;
      this.handle = handle;
      deadline = deadlineOf(options);
    }

    /** 文の :名前 に入る値。 */
    Map<String, Object> args() {
      return Map.of("name", options.name, "run", runId, "holder", holder);
    }

    void run() {
      var error = keepTrying();
      var args = new HashMap<>(args());
      args.put("error", error == null ? null : error.getMessage());
      try {
        send(List.of(RELEASE, sql.start, sql.finish), args, null, LIMIT);
      } catch (LeaseException cause) {
        LOG.log(WARNING, "ジョブ " + options.name + " の結果を記録できない", cause);
      }
      if (error != null) throw error;
    }

    /** 終えられたら、null を返す。 */
    LeaseException keepTrying() {
      while (now() < deadline) {
        try {
          attempt();
          return null;
        } catch (InterruptedException error) {
          Thread.currentThread().interrupt();
          return Kind.FAILED.error("ジョブ " + options.name, error);
        } catch (Exception error) {
          var cause = error instanceof ExecutionException ? error.getCause() : error;
          if (Kind.REFUSED.matches(cause) || cause instanceof Error) {
            return Kind.FAILED.error("ジョブ " + options.name, cause);
          }
          note(cause.toString());
        }
        sleep(Math.min(BACKOFF, deadline - now()));
      }
      return Kind.FAILED.error(
          "ジョブ " + options.name + " が時間内に終わらない。最後に始めた処理: " + step
              + "。最後のエラー: " + lastError);
    }

    /** リースを 1 回取り、別のスレッドで残りの注文を処理する。待つのは期限までである。 */
    void attempt() throws Exception {
      // 障害で解放できなかった前回のリースを先に解放すれば、その失効を待たずに済む。
      send(List.of(RELEASE, sql.start), args(), null, Math.min(LIMIT, deadline - now()));
      var lease = new Lease(options, deadline);
      holder = lease.holder;
      var done =
          THREADS.submit(
              () -> {
                HELD.set(new HashMap<>(outers));
                try {
                  lease.hold(this::drain);
                } finally {
                  HELD.remove(); // このスレッドは、別のジョブの lost のコールバックにも使われる
                }
                return null;
              });
      try {
        done.get(deadline - now(), MILLISECONDS);
      } finally {
        lease.lost.complete("runJob は、もう終わっている");
        done.cancel(true);
      }
    }

    /** pending が空になるまで処理する。もう試さない注文だけが残ったら、REFUSED を投げる。 */
    void drain(Lease lease) throws Exception {
      for (var orders = listOrders(); !orders.isEmpty(); orders = listOrders()) {
        if (orders.stream().noneMatch(this::isOpen)) {
          var examples =
              orders.stream().limit(EXAMPLES).map(id -> id + "(" + reasons.get(id) + ")").toList();
          throw Kind.REFUSED.error(orders.size() + " 件の注文をあきらめた: " + examples);
        }
        for (var id : orders) {
          if (isOpen(id)) tryOrder(lease, id);
        }
      }
    }

    List<String> listOrders() throws Exception {
      // このスレッドは期限のあとも動く。FAILED で知らせる、中断した注文の step を上書きしない。
      if (now() < deadline) step = "pending";
      return pending.call();
    }

    boolean isOpen(String id) {
      return !settled.contains(id) && failures.getOrDefault(id, 0) < TRIES;
    }

    void tryOrder(Lease lease, String id) {
      lease.check();
      step = "注文 " + id;
      long started = now();
      try {
        handle.run(lease, id);
        // 記録を忘れた handle や、古い値を返す pending に、同じ注文を繰り返させない。
        settled.add(id);
        reasons.put(id, "処理したのに pending に残っている。注文の記録を確かめる");
      } catch (Exception error) {
        reasons.put(id, error.toString());
        note("注文 " + id + ": " + error);
        long delay = countFailure(id, error, now() - started);
        waitFor(lease.lost, delay);
      }
    }

    /** 失敗を数えて、次の注文までに待つミリ秒を返す。 */
    long countFailure(String id, Exception error, long elapsed) {
      // LeaseException でない例外は、FAILED と同じく、その注文の失敗として数える。
      var kind = error instanceof LeaseException it ? it.kind : Kind.FAILED;
      return switch (kind) {
        case REFUSED, MISSING -> {
          settled.add(id);
          yield 0;
        }
        case BUSY, LOST, UNAVAILABLE -> BACKOFF; // 注文のせいではないので、数えない
        case CONFLICT, FAILED -> {
          failures.merge(id, 1, Integer::sum);
          // 競合した相手が、計算を終えられる長さにする。
          yield (long) (Math.random() * (BACKOFF + 2 * elapsed));
        }
      };
    }

    /** 最後のエラーを覚えて、ログに出す。期限の間際からのエラーと、直前と同じエラーは無視する。 */
    void note(String message) {
      if (now() + PAUSE >= deadline || message.equals(lastError)) return;
      lastError = message;
      LOG.log(WARNING, "ジョブ " + options.name + ": " + message);
    }
  }

  /** handle と work が受け取る。その中のスレッドで共有してよい。 */
  public final class Lease {
    private final String name;
    private final long ttl;
    private final long deadline;
    private final String holder = UUID.randomUUID().toString(); // この取得に固有の ID
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private volatile long token;
    private volatile long renewed = now(); // 期限は、リクエストを送る前から数える
    private volatile String renewError = NO_RENEWAL;

    private Lease(Options options, long deadline) {
      name = options.name;
      ttl = options.ttl.toMillis();
      this.deadline = deadline;
    }

    /** 文の :名前 に入る値。 */
    private Map<String, Object> args() {
      return Map.of("name", name, "holder", holder, "ms", ttl, "token", token);
    }

    /** フェンシングトークン。 */
    public long token() {
      return token;
    }

    /**
     * リースを失うか処理が終わると、その理由を値として完了する。
     * コールバックは runJob を待たせない。呼ぶたびに作るので、ループで調べるなら check を使う。
     */
    public CompletableFuture<String> lost() {
      // 完了したあとも非同期にすると、lost().isDone() を繰り返す処理が気づけない。
      return lost.isDone() ? lost.copy() : lost.thenApplyAsync(it -> it, THREADS);
    }

    /** 続けてはいけなければ LOST を投げる。長い計算の区切りで呼ぶ。 */
    public void check() {
      if (now() >= deadline) lost.complete("保持できる時間(within)を過ぎた");
      if (now() >= stopAt()) {
        lost.complete("期限が近いのに、延長できていない(" + renewError + ")");
      }
      if (lost.isDone()) throw Kind.LOST.error("リース " + name + ": " + lost.join());
    }

    /**
     * 主キーが key の行に、トークンを登録してから読む。key には、複数のカラムも書ける。
     *
     * <p>リース用の接続を使うので、コミット済みの値しか見えない。トランザクションを始める前に呼ぶ。
     */
    public Row read(String table, Map<String, ?> key) {
      check();
      var target = new Row(this, table, new TreeMap<>(key), Map.of());
      var row = select(List.of(sql.register, READ), target);
      long seen = row.getLong("fence_token");
      if (seen > token()) {
        // まだ持ち主なら、登録したのは別の名前のリースである。次の取得で、そのトークンを追い越す。
        var args = new HashMap<>(args());
        args.put("seen", seen);
        send(List.of(CATCH_UP), args, null, LIMIT);
        lost.complete("行のトークン " + seen + " が、自分の " + token() + " より新しい");
      }
      check();
      return row;
    }

    /**
     * read した行が読んだときのままなら、呼び出し元のトランザクション tx の中で書き換える。
     *
     * <p>Spring では、DataSourceUtils.getConnection(dataSource) が tx になる。コミットも
     * ロールバックもしないので、例外はトランザクションの外まで伝える。
     */
    public void write(Connection tx, Row row, Map<String, ?> changes) throws SQLException {
      check();
      if (row.lease != this
          || changes.containsKey("version")
          || changes.containsKey("fence_token")) {
        throw Kind.REFUSED.error(
            "write には、同じリースで read した行を渡し、version と fence_token は指定しない");
      }
      if (tx.getAutoCommit()) {
        throw Kind.REFUSED.error("write には、トランザクションを始めた接続を渡す");
      }
      var result = execute(tx, bind(WRITE, args(), row, changes));
      if (result.count != 1) throw whyUnwritten(row);
    }

    private LeaseException whyUnwritten(Row row) {
      var committed = select(List.of(READ), row);
      if (committed.getLong("fence_token") != token()
          || committed.getLong("version") != row.getLong("version")) {
        return Kind.CONFLICT.error(row.table + " の行 " + row.key + " が、読んだあとで変わった");
      }
      // ほかの誰も変えていないので、原因は呼び出し元のトランザクションにある。
      return Kind.REFUSED.error(
          "同じ行を 2 回書いたか、read より先にトランザクションを始めた。明細は行ごとに合計する");
    }

    private Row select(List<String> statements, Row row) {
      var rows = send(statements, args(), row, LIMIT).rows;
      if (rows.isEmpty()) throw Kind.MISSING.error(row.table + " に、" + row.key + " の行がない");
      if (rows.size() > 1) {
        throw Kind.REFUSED.error(row.key + " は一意でない。主キーのカラムをすべて渡す");
      }
      var values = Collections.unmodifiableMap(rows.get(0));
      if (values.get("fence_token") == null || values.get("version") == null) {
        throw Kind.REFUSED.error(ADD_COLUMNS);
      }
      return new Row(this, row.table, row.key, values);
    }

    /** 取得し、延長しながら work を実行して、最後に解放する。 */
    private void hold(Work work) throws Exception {
      HELD.get().put(name, deadline);
      try {
        // 応答を失ってリトライしても、holder で自分の取得だと分かる。
        var rows = send(List.of(sql.create, sql.acquire, TOKEN), args(), null, LIMIT).rows;
        if (rows.isEmpty()) throw Kind.BUSY.error("リース " + name + " には、ほかに持ち主がいる");
        token = ((Number) rows.get(0).get("token")).longValue();
        THREADS.execute(this::keepRenewing);
        check();
        work.run(this);
      } finally {
        HELD.get().remove(name);
        release(); // 応答のなかった取得も、成功していたかもしれない
      }
    }

    private void keepRenewing() {
      while (!lost.isDone()) {
        long next = Math.min(renewed + ttl / RENEWALS_PER_TTL, deadline);
        waitFor(lost, Math.max(next - now(), PAUSE));
        try {
          check();
          renew();
        } catch (LeaseException error) {
          renewError = error.getMessage();
        }
      }
    }

    private void renew() {
      long sent = now();
      var result = send(List.of(sql.renew), args(), null, Math.min(LIMIT, stopAt() - sent));
      if (result.count != 1) {
        lost.complete("延長を拒否された。失効したか、手で解放された");
        return;
      }
      renewed = sent;
      renewError = NO_RENEWAL;
    }

    private void release() {
      var wasHeld = lost.complete("処理は、もう終わっている");
      if (!wasHeld) LOG.log(WARNING, "リース " + name + " を失った: " + lost.join());
      try {
        send(List.of(RELEASE), args(), null, LIMIT);
      } catch (LeaseException error) {
        LOG.log(WARNING, "リース " + name + " を解放できない。期限が来れば空く", error);
      }
    }

    /** 延長できないまま、処理に中止を知らせる時刻。 */
    private long stopAt() {
      return renewed + ttl * STOP_PERCENT / 100;
    }
  }

  /**
   * 1 文ずつコミットし、最後の結果を返す。2 回届いても、遅れて届いても害のない文だけを渡す。
   *
   * <p>row は {table} と {key} に埋める行で、それらを含まない文には null を渡す。
   */
  private Result send(List<String> statements, Map<String, Object> args, Row row, long millis) {
    var bound = statements.stream().map(it -> bind(it, args, row, Map.of())).toList();
    long deadline = now() + millis;
    while (true) {
      try {
        // プールの空きを待つ時間も含めて見切るために、別のスレッドで実行する。
        return CompletableFuture.supplyAsync(() -> sendOnce(bound, deadline), THREADS)
            .orTimeout(deadline - now(), MILLISECONDS)
            .join();
      } catch (CompletionException wrapped) {
        var error = wrapped.getCause();
        if (Kind.REFUSED.matches(error)) throw (LeaseException) error;
        // リトライには、待つための PAUSE と、応答を受け取るための PAUSE を見込む。
        if (now() + 2 * PAUSE >= deadline) {
          throw Kind.UNAVAILABLE.error(
              "成否は分からない。サーバーが動いているか、接続の設定とロックを調べる。"
                  + "read はトランザクションの前に呼ぶ",
              error);
        }
      }
      sleep(PAUSE);
    }
  }

  private Result sendOnce(List<Bound> statements, long deadline) {
    try (var db = pool.getConnection()) {
      if (!db.getAutoCommit()) throw Kind.REFUSED.error("リース用には、自動コミットの接続を渡す");
      db.setNetworkTimeout(Runnable::run, LIMIT); // 応答のない接続を、プールから捨てさせる
      Result result = null;
      for (var statement : statements) {
        // 期限を過ぎていれば、呼び出し元は、もうあきらめている。
        if (now() >= deadline) throw new SQLException("応答がない");
        result = execute(db, statement);
      }
      return result;
    } catch (SQLException error) {
      throw new CompletionException(error);
    }
  }

  /** 文に識別子を埋め、:名前 をプレースホルダーと値の並びにする。 */
  private Bound bind(String statement, Map<String, Object> args, Row row, Map<String, ?> changes) {
    var values = new HashMap<>(args); // fill が値を足すので、呼び出し元とは共有しない
    var filled = row == null ? statement : fill(statement, values, row, changes);
    var names = Pattern.compile(":(\\w+)").matcher(filled);
    var params = names.results().map(it -> values.get(it.group(1))).toList();
    return new Bound(names.replaceAll("?"), params);
  }

  /** {table}、{key}、{changes} を埋めた文を返す。行のバージョンとカラムの値は values に足す。 */
  private String fill(
      String statement, Map<String, Object> values, Row row, Map<String, ?> changes) {
    if (row.key.isEmpty()) throw Kind.REFUSED.error("read には、主キーのカラムと値を渡す");
    values.put("version", row.values.get("version"));
    var conditions = addTerms(row.key, values);
    var assignments = addTerms(changes, values);
    // 文では version の代入が続くので、最後の項にもコンマをつける。
    var set = assignments.isEmpty() ? "" : String.join(", ", assignments) + ",";
    return statement
        .replace("{table}", quote(row.table))
        .replace("{key}", String.join(" AND ", conditions))
        .replace("{changes}", set);
  }

  /** カラムの値を values に足し、それを指す「カラム = :名前」の項を返す。 */
  private List<String> addTerms(Map<String, ?> columns, Map<String, Object> values) {
    var terms = new ArrayList<String>();
    for (var column : columns.entrySet()) {
      var name = "v" + values.size(); // values は 1 つずつ増えるので、名前は重ならない
      values.put(name, column.getValue());
      terms.add(quote(column.getKey()) + " = :" + name);
    }
    return terms;
  }

  private String quote(String name) {
    if (!name.matches("\\w+(\\.\\w+)?")) {
      throw Kind.REFUSED.error(name + " は、テーブルやカラムの名前に使えない");
    }
    return name.replaceAll("\\w+", sql.quote + "$0" + sql.quote);
  }

  private static Result execute(Connection db, Bound bound) throws SQLException {
    try (var prepared = db.prepareStatement(bound.sql)) {
      for (int i = 0; i < bound.params.size(); i++) {
        prepared.setObject(i + 1, bound.params.get(i));
      }
      boolean hasRows = prepared.execute();
      if (!hasRows) return new Result(List.of(), prepared.getUpdateCount());
      return new Result(readRows(prepared.getResultSet()), 0);
    } catch (SQLException error) {
      var known = explain(error);
      if (known != null) throw known;
      throw error;
    }
  }

  private static List<Map<String, Object>> readRows(ResultSet found) throws SQLException {
    var rows = new ArrayList<Map<String, Object>>();
    while (found.next()) {
      var values = new HashMap<String, Object>();
      for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
        values.put(found.getMetaData().getColumnLabel(i), found.getObject(i));
      }
      rows.add(values);
    }
    return rows;
  }

  /** ドライバーのエラーを、このファイルのエラーにする。知らないものには null を返す。 */
  private static LeaseException explain(SQLException error) {
    // PostgreSQL は SQLSTATE で、MySQL はエラー番号で見分ける。pgJDBC のエラー番号は 0 である。
    var code = error.getErrorCode() == 0 ? error.getSQLState() : error.getErrorCode();
    return switch (String.valueOf(code)) {
      case "42P01", "1146" ->
          Kind.REFUSED.error("テーブルがない。leases と job_runs は、レシピの SQL で作る", error);
      case "42703", "1054" ->
          Kind.REFUSED.error("カラムがない。名前を確かめる。" + ADD_COLUMNS, error);
      case "42501", "1142", "1143" ->
          Kind.REFUSED.error("権限がない。SELECT、INSERT、UPDATE を GRANT する", error);
      case "22P02", "42804", "42883", "1292" ->
          Kind.REFUSED.error("値の型が、カラムと合わない", error);
      case "42601", "1064" -> Kind.REFUSED.error("Dialect が、データベースと合わない", error);
      case "55P03", "1205" ->
          Kind.UNAVAILABLE.error(
              "行のロックが空かない。開いたままのトランザクションを調べる", error);
      case "40001", "40P01", "1213" ->
          Kind.CONFLICT.error("ほかのトランザクションと競合した", error);
      default -> null;
    };
  }

  /** 単調に増える時刻(ミリ秒)。 */
  private static long now() {
    return System.nanoTime() / 1_000_000;
  }

  /** 完了しないイベントを待つことで、Thread.sleep と違い、割り込まれても millis だけ待つ。 */
  private static void sleep(long millis) {
    waitFor(new CompletableFuture<>(), millis);
  }

  /** 割り込まれたスレッドでも解放できるよう、割り込みでは戻らない待ち方をする。 */
  private static void waitFor(CompletableFuture<String> event, long millis) {
    event.copy().completeOnTimeout("", millis, MILLISECONDS).join();
  }
}
