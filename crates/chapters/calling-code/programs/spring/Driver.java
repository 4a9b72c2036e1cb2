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

  /** 出来事を知らせ、次の指示が届くまで止まる。 */
  static String report(String event) {
    TO_TEST.println(event);
    try {
      return FROM_TEST.readLine().replace("\"", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** 例外の名前とメッセージ。実行のたびに変わる、ノードの ID から後ろは除く。 */
  static String quoted(Throwable e) {
    var message =
        String.valueOf(e.getMessage())
            .replaceAll(": [0-9a-f-]{36}.*", "")
            .replaceAll("[\"\\\\\\p{Cntrl}]", " "); // JSON の文字列を壊す文字
    return "\"" + e.getClass().getSimpleName() + ": " + message + "\"";
  }

  static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** lock を包み、取得と解放をテストに知らせる。 */
  static RLock reporting(RLock lock) {
    Class<? extends RLock> type = lock instanceof RFencedLock ? RFencedLock.class : RLock.class;
    return proxy(type, (self, method, arguments) -> callAndReport(lock, method, arguments));
  }

  /** 例が呼ぶメソッドは、unlock のほかは、どれも取得である。 */
  static Object callAndReport(RLock lock, Method method, Object[] arguments) throws Throwable {
    var name = "\"" + lock.getName() + "\"";
    var isUnlock = method.getName().equals("unlock");
    if (!isUnlock && lock.isLocked()) {
      report("{\"waiting\":" + name + "}");
    }
    Object result;
    try {
      result = method.invoke(lock, arguments);
    } catch (InvocationTargetException e) {
      var failure = isUnlock ? "release_failed" : "acquire_failed";
      report("{\"" + failure + "\":[" + name + "," + quoted(e.getCause()) + "]}");
      throw e.getCause();
    }
    if (isUnlock) {
      report("{\"released\":" + name + "}");
    } else if (result == null && method.getName().startsWith("try")) {
      // tryLockAndGetToken は、取得できないと null を返す。
      report("{\"refused\":" + name + "}");
    } else {
      report("{\"acquired\":" + name + "}");
    }
    return result;
  }

  /** 返すロックを、どれも reporting で包むクライアント。 */
  @Bean
  RedissonClient redisson() {
    var config = new Config();
    config
        .useSingleServer()
        .setAddress("redis://" + System.getenv("REDIS"))
        .setConnectionMinimumIdleSize(1)
        .setTimeout(60_000);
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
    var spring = SpringVersion.getVersion();
    var redisson = Redisson.class.getPackage().getImplementationVersion();
    var libraries = "Spring Framework %s、Redisson %s".formatted(spring, redisson);
    var run = report("{\"libraries\":\"" + libraries + "\"}");
    while (true) {
      var error = "null";
      try {
        callExample(run, orders, outer);
      } catch (Exception e) {
        error = quoted(e);
      }
      run = report("{\"returned\":" + error + "}");
    }
  }
}
