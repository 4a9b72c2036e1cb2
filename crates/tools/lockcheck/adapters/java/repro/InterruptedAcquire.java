import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.FutureTask;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Redis の応答を待つ tryLock に割り込むと、例外になるのに取得は続き、
 * ウォッチドッグがそのキーを延長し続ける。
 */
public class InterruptedAcquire {
  static RedissonClient connect(String port) {
    var config = new Config().setLockWatchdogTimeout(2000);
    config.useSingleServer().setAddress("redis://127.0.0.1:" + port);
    return Redisson.create(config);
  }

  static void require(boolean condition, String otherwise) {
    if (condition) return;
    System.err.println(otherwise);
    System.exit(1);
  }

  /** Redis の応答を待っている tryLock に割り込み、その戻り値か例外を返す。 */
  static Object interruptTryLock(RedissonClient client, String port) throws Exception {
    var attempt =
        new FutureTask<Object>(
            () -> {
              try {
                return client.getLock("job").tryLock(10, SECONDS);
              } catch (Exception e) {
                return e;
              }
            });
    // Redis が 2 秒だけ遅い間に、Future.cancel(true) や shutdownNow と同じく、スレッドに割り込む。
    var pause = new ProcessBuilder("redis-cli", "-p", port, "CLIENT", "PAUSE", "2000").start();
    pause.waitFor();
    var thread = new Thread(attempt);
    thread.start();
    Thread.sleep(1000);
    thread.interrupt();
    return attempt.get();
  }

  public static void main(String[] args) throws Exception {
    var port = args[0];
    var a = connect(port);
    var b = connect(port);
    var outcome = interruptTryLock(a, port);
    require(outcome instanceof Exception, "tryLock は例外を投げなかった");
    // Redis が再開して、A の取得を実行するのを待つ。
    Thread.sleep(2000);

    var lock = b.getLock("job");
    var acquired = lock.tryLock(8, SECONDS);
    require(!acquired, "再現しなかった: B は取得できた");
    System.out.printf(
        "再現した: A の tryLock は %s を投げ、スレッドも終わったが、B は TTL の 4 倍を待っても取得できない%n",
        outcome);

    a.shutdown();
    acquired = lock.tryLock(8, SECONDS);
    require(acquired, "A の Redisson を終了しても、B は取得できなかった");
    System.out.println("A の Redisson を終了すると、B は取得できた");
    // Redisson のスレッドが残っていても終わる。
    System.exit(0);
  }
}
