import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.FutureTask;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Redis の応答を待つ tryLock に割り込むと、例外になるのに取得は続き、ウォッチドッグがそのキーを延長し続ける。 */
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

  public static void main(String[] args) throws Exception {
    var a = connect(args[0]);
    var b = connect(args[0]);
    var attempt =
        new FutureTask<Object>(
            () -> {
              try {
                return a.getLock("job").tryLock(10, SECONDS);
              } catch (Exception e) {
                return e;
              }
            });
    // Redis が 2 秒だけ遅い間に、Future.cancel(true) や shutdownNow と同じく、スレッドに割り込む。
    new ProcessBuilder("redis-cli", "-p", args[0], "CLIENT", "PAUSE", "2000").start().waitFor();
    var thread = new Thread(attempt);
    thread.start();
    Thread.sleep(1000);
    thread.interrupt();
    require(attempt.get() instanceof Exception, "tryLock は例外を投げなかった");
    Thread.sleep(2000);

    var lock = b.getLock("job");
    require(!lock.tryLock(8, SECONDS), "再現しなかった: B は取得できた");
    System.out.printf(
        "再現した: A の tryLock は %s を投げ、スレッドも終わったが、B は TTL の 4 倍を待っても取得できない%n",
        attempt.get());
    a.shutdown();
    require(lock.tryLock(8, SECONDS), "A の Redisson を終了しても、B は取得できなかった");
    System.out.println("A の Redisson を終了すると、B は取得できた");
    System.exit(0);
  }
}
