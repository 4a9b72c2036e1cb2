import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A が行を書いてから COMMIT を送るまでの間に止まると、B は行ロックを待ち続け、
 * lockAtMostFor を過ぎても戻らない。
 */
public class StalledCommit {
  /** ロックの期間(lockAtMostFor)の秒数。 */
  static final int LEASE_SECONDS = 2;

  /** B の取得が戻るのを待つ秒数。A のロックは、この間に失効する。 */
  static final int PATIENCE_SECONDS = 4 * LEASE_SECONDS;

  /** 取得を試みた結果。BLOCKED は、PATIENCE_SECONDS たっても戻らなかったことを表す。 */
  enum Outcome {
    ACQUIRED,
    REFUSED,
    BLOCKED
  }

  /** 専用のスレッドで、name の取得を試みる。 */
  static CompletableFuture<Outcome> lock(DataSource source, String name) {
    var provider =
        new JdbcTemplateLockProvider(
            JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(source))
                .usingDbTime()
                .build());
    var configuration =
        new LockConfiguration(
            Instant.now(), name, Duration.ofSeconds(LEASE_SECONDS), Duration.ZERO);
    // 戻らない取得が共有のスレッドプールをふさがないように、スレッドを毎回作る。
    return CompletableFuture.supplyAsync(
        () -> provider.lock(configuration).isPresent() ? Outcome.ACQUIRED : Outcome.REFUSED,
        task -> new Thread(task).start());
  }

  /** COMMIT の直前で、stalled に知らせて止まる接続を作る。 */
  static DataSource stalling(String url, CountDownLatch stalled) {
    return new DriverManagerDataSource(url) {
      @Override
      public Connection getConnection() throws SQLException {
        var real = super.getConnection();
        // commit のほかは、本物の接続にそのまま渡す。
        InvocationHandler handler =
            (self, method, arguments) -> {
              if (method.getName().equals("commit")) {
                stalled.countDown();
                Thread.sleep(Long.MAX_VALUE);
              }
              return method.invoke(real, arguments);
            };
        return (Connection)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, handler);
      }
    };
  }

  /** A を COMMIT の直前で止めてから B に取得させ、B の結果を返す。 */
  static Outcome contend(String url, String name) throws Exception {
    var stalled = new CountDownLatch(1);
    // A の取得は戻らないので、結果ではなく、止まったという通知を待つ。
    lock(stalling(url, stalled), name);
    stalled.await();

    var attempt = lock(new DriverManagerDataSource(url), name);
    return attempt.completeOnTimeout(Outcome.BLOCKED, PATIENCE_SECONDS, SECONDS).get();
  }

  /** condition が偽なら、otherwise を表示して異常終了する。 */
  static void require(boolean condition, String otherwise) {
    if (condition) return;
    System.err.println(otherwise);
    System.exit(1);
  }

  /** ShedLock がロックを記録するテーブルを作る。 */
  static void createTable(String url) {
    new JdbcTemplate(new DriverManagerDataSource(url))
        .execute(
            """
            CREATE TABLE shedlock(
                name VARCHAR(64) PRIMARY KEY,
                lock_until TIMESTAMP NOT NULL,
                locked_at TIMESTAMP NOT NULL,
                locked_by VARCHAR(255) NOT NULL)""");
  }

  /** 引数は、PostgreSQL の「ホスト:ポート」である。 */
  public static void main(String[] args) throws Exception {
    var url = "jdbc:postgresql://" + args[0] + "/postgres?user=postgres";
    createTable(url);

    var outcome = contend(url, "first");
    require(outcome == Outcome.BLOCKED, "再現しなかった: B の lock は戻った");
    System.out.println(
        "再現した: A が COMMIT の前で止まると、"
            + "B の lock は、lockAtMostFor の 4 倍を過ぎても戻らない");

    // トランザクションの途中で止まった接続を、サーバーに 2 秒で切らせる。
    var limited = url + "&options=-c%20idle_in_transaction_session_timeout=2s";
    // 1 回目の A は行ロックを持ったままなので、別の名前のロックを使う。
    outcome = contend(limited, "second");
    require(
        outcome == Outcome.ACQUIRED,
        "idle_in_transaction_session_timeout があっても、B は取得できなかった");
    System.out.println("idle_in_transaction_session_timeout を設定すると、B は取得できた");

    // 止めたスレッドが残っていても終わる。
    System.exit(0);
  }
}
