import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.*;
import java.lang.reflect.*;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.SpringVersion;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Orders.java を、テストの指示で 1 手ずつ動かす。やりとりの形は、tests/servers/recorder.rs にある。
 */
@EnableTransactionManagement
public class Driver {
  static final BufferedReader FROM_TEST = new BufferedReader(new InputStreamReader(System.in));
  // 標準入力はソケットなので、書くのにも使う。
  static final PrintStream TO_TEST = new PrintStream(new FileOutputStream(FileDescriptor.in));
  static final DriverManagerDataSource DATABASE =
      new DriverManagerDataSource(
          "jdbc:postgresql://" + System.getenv("POSTGRES") + "/postgres?user=postgres");

  /**
   * JSON で書いた出来事を知らせ、次の指示が届くまで止まる。
   * 指示は、実行する例の名前である。例の途中では続行の合図でしかないので、捨ててよい。
   */
  static String report(String event) {
    TO_TEST.println(event);
    try {
      // 指示は JSON の文字列なので、引用符を外す。
      return FROM_TEST.readLine().replace("\"", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** 例外の名前とメッセージを、JSON の文字列にする。 */
  static String quoted(Throwable e) {
    var message =
        String.valueOf(e.getMessage())
            .replaceAll(": [0-9a-f-]{36}.*", "") // 実行のたびに変わる、ノードの ID から後ろ
            .replaceAll("[\"\\\\\\p{Cntrl}]", " "); // JSON の文字列を壊す文字
    return "\"" + e.getClass().getSimpleName() + ": " + message + "\"";
  }

  /** どのメソッドの呼び出しも handler に渡す、type の実装を作る。 */
  static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** lock を包み、取得と解放をテストに知らせる。 */
  static RLock reporting(RLock lock) {
    // getFencedLock の戻り値は、包んだあとも RFencedLock でなければならない。
    Class<? extends RLock> type = lock instanceof RFencedLock ? RFencedLock.class : RLock.class;
    return proxy(type, (self, method, arguments) -> callAndReport(lock, method, arguments));
  }

  /** lock の method を呼び、結果を知らせる。例が呼ぶメソッドは、unlock のほかは取得である。 */
  static Object callAndReport(RLock lock, Method method, Object[] arguments) throws Throwable {
    var name = "\"" + lock.getName() + "\"";
    var isUnlock = method.getName().equals("unlock");

    // 取得を待つ間は何も知らせられないので、待つことになるなら、呼ぶ前に知らせる。
    if (!isUnlock && lock.isLocked()) {
      report("{\"waiting\":" + name + "}");
    }

    Object result;
    try {
      result = method.invoke(lock, arguments);
    } catch (InvocationTargetException e) {
      // リフレクションが包んだ例外を取り出し、Redisson が投げたままの形で例に返す。
      var failure = isUnlock ? "release_failed" : "acquire_failed";
      report("{\"" + failure + "\":[" + name + "," + quoted(e.getCause()) + "]}");
      throw e.getCause();
    }

    var outcome = isUnlock ? "released" : acquireOutcome(method, result);
    report("{\"" + outcome + "\":" + name + "}");
    return result;
  }

  /** 取得のメソッドが result を返したときの、出来事の名前。 */
  static String acquireOutcome(Method method, Object result) {
    // tryLockAndGetToken の null は拒否を表す。戻り値のない lock は、取得できても null になる。
    return result == null && method.getName().startsWith("try") ? "refused" : "acquired";
  }

  /** 返すロックを、どれも reporting で包むクライアント。 */
  @Bean
  RedissonClient redisson() {
    var config = new Config();
    config
        .useSingleServer()
        .setAddress("redis://" + System.getenv("REDIS"))
        .setConnectionMinimumIdleSize(1)
        .setTimeout(60_000); // テストが応答を遅らせても、タイムアウトさせない
    var real = Redisson.create(config);
    return proxy(
        RedissonClient.class,
        (self, method, arguments) -> {
          var result = method.invoke(real, arguments);
          return result instanceof RLock lock ? reporting(lock) : result;
        });
  }

  @Bean
  Items items() {
    return new Items(new JdbcTemplate(DATABASE));
  }

  /** コミットしたことをテストに知らせる、トランザクションマネージャー。 */
  @Bean
  DataSourceTransactionManager transactions() {
    return new DataSourceTransactionManager(DATABASE) {
      @Override
      protected void doCommit(DefaultTransactionStatus status) {
        super.doCommit(status);
        report("\"committed\"");
      }
    };
  }

  @Bean
  TransactionTemplate tx(DataSourceTransactionManager transactions) {
    return new TransactionTemplate(transactions);
  }

  /** Redis の応答を待っている間に、Future.cancel(true) と同じように割り込む。 */
  static void interrupted(Orders orders, int count) {
    // テストは、この時間より長く、取得の応答を止めておく。
    var later = CompletableFuture.delayedExecutor(700, MILLISECONDS);
    later.execute(Thread.currentThread()::interrupt);
    try {
      orders.ship("X", count);
    } finally {
      Thread.interrupted(); // 次の例に、割り込みのフラグを残さない
    }
  }

  /** run という名前の例を、1 回実行する。 */
  static void callExample(String run, Orders orders, TransactionTemplate outer) {
    // A と B は、違う個数を注文し、2 つのロックを逆の順に並べる。
    var isA = System.getenv("WHO").equals("A");
    int count = isA ? 3 : 5;
    var names = isA ? List.of("stock:X", "stock:Y") : List.of("stock:Y", "stock:X");
    Runnable work = () -> report("\"finished\"");
    switch (run) {
      case "commit_wrong" -> orders.wrongShip("X", count);
      case "commit_right", "ship" -> orders.ship("X", count);
      case "read_wrong" -> orders.readThenLock("X", count);
      case "read_right", "ttl_right" -> orders.lockThenRead("X", count);
      case "ttl_wrong" -> orders.holdFiveSeconds("X", count);
      case "order_wrong" -> orders.lockAsListed(names, work);
      case "order_right" -> orders.lockSorted(names, work);
      case "nested" -> outer.executeWithoutResult(it -> orders.ship("X", count));
      case "interrupted" -> interrupted(orders, count);
      default -> throw new IllegalArgumentException(run);
    }
  }

  public static void main(String[] args) {
    var beans = new AnnotationConfigApplicationContext(Driver.class, Locks.class, Orders.class);
    var orders = beans.getBean(Orders.class);
    var outer = beans.getBean(TransactionTemplate.class);

    // 起動の合図として、記録に添えるライブラリのバージョンを知らせる。
    var spring = SpringVersion.getVersion();
    var redisson = Redisson.class.getPackage().getImplementationVersion();
    var libraries = "Spring Framework %s、Redisson %s".formatted(spring, redisson);
    var run = report("{\"libraries\":\"" + libraries + "\"}");

    // 指示された例を実行しては、その結果を知らせる。
    while (true) {
      var error = "null"; // 成功は、JSON の null で表す
      try {
        callExample(run, orders, outer);
      } catch (Exception e) {
        error = quoted(e);
      }
      run = report("{\"returned\":" + error + "}");
    }
  }
}
