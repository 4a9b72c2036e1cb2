import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.FutureTask;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Redis の応答を待つ tryLock に割り込むと、例外になるのに取得は続き、
 * ウォッチドッグがそのキーを延長し続ける。隣の redisson.sh で動かす。
 */
public class InterruptedAcquire {
  /** ロックの TTL。短いと、CPU が混んでいるときに延長が間に合わない。 */
  static final int TTL_SECONDS = 6;

  /** B が取得を待つ時間。延長されていないキーなら、この間に消える。 */
  static final int WAIT_SECONDS = 4 * TTL_SECONDS;

  /** Redis の応答を止めておく時間。 */
  static final int PAUSE_MS = 2000;

  static RedissonClient connect(String port) {
    var config = new Config().setLockWatchdogTimeout(TTL_SECONDS * 1000);
    config.useSingleServer().setAddress("redis://127.0.0.1:" + port);
    return Redisson.create(config);
  }

  /** condition が偽なら、otherwise を表示して、Redisson のスレッドごとプロセスを終える。 */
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

    var pause = new ProcessBuilder("redis-cli", "-p", port, "CLIENT", "PAUSE", "" + PAUSE_MS);
    var status = pause.start().waitFor();
    require(status == 0, "redis-cli で Redis を止められなかった");

    // Redis が止まっている間に、Future.cancel(true) や shutdownNow と同じく、スレッドに割り込む。
    var thread = new Thread(attempt);
    thread.start();
    Thread.sleep(PAUSE_MS / 2);
    thread.interrupt();
    return attempt.get();
  }

  /** A の取得に割り込み、A を終了するまで B が取得できないことを確かめる。 */
  static void reproduce(String port) throws Exception {
    var a = connect(port);
    var b = connect(port);
    var outcome = interruptTryLock(a, port);
    require(outcome instanceof Exception, "tryLock は例外を投げなかった");

    // Redis が再開して、A の取得を実行するのを待つ。
    var lock = b.getLock("job");
    for (var tries = 0; tries < 300 && !lock.isLocked(); tries++) {
      Thread.sleep(100);
    }
    var acquired = lock.tryLock(WAIT_SECONDS, SECONDS);
    require(!acquired, "再現しなかった: B は取得できた");
    System.out.printf(
        "再現した: A の tryLock は %s を投げ、スレッドも終わったが、"
            + "B は TTL の %d 倍を待っても取得できない%n",
        outcome, WAIT_SECONDS / TTL_SECONDS);

    // ウォッチドッグが止まれば、キーは TTL で消える。
    a.shutdown();
    acquired = lock.tryLock(WAIT_SECONDS, SECONDS);
    require(acquired, "A の Redisson を終了しても、B は取得できなかった");
    System.out.println("A の Redisson を終了すると、B は取得できた");
  }

  public static void main(String[] args) {
    // Redisson のスレッドが残ると JVM が終わらないので、成否によらず exit を呼ぶ。
    try {
      reproduce(args[0]);
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }
}
