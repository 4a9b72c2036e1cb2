import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.LongCodec;
import org.redisson.config.Config;

/**
 * Redisson の RLock。引数が fenced なら RFencedLock。
 * どちらも期間を指定せず、ウォッチドッグに延長させる。
 */
public class RedissonAdapter {
  /**
   * トークンを比べるのは資源の役目である。
   * 読むときも書くときも、これまでの最大より小さければ拒否する。
   * ARGV[1] はトークンで、ARGV[2] があれば、その値を書く。拒否は -1 で表す。
   */
  static final String FENCED_COUNTER =
      """
        if tonumber(ARGV[1]) < tonumber(redis.call('HGET', KEYS[1], 'token') or 0) then \
        return -1 end
        redis.call('HSET', KEYS[1], 'token', ARGV[1])
        if ARGV[2] then redis.call('HSET', KEYS[1], 'value', ARGV[2]) end
        return tonumber(redis.call('HGET', KEYS[1], 'value') or 0)""";

  /** FENCED_COUNTER が、古いトークンを拒否したときに返す値。 */
  static final long STALE = -1;

  /** 最後の取得で受け取ったフェンシングトークン。 */
  static long token;

  /** Redis に接続する。期間を指定しないロックでは、ウォッチドッグのタイムアウトが TTL になる。 */
  static RedissonClient connect() {
    // 何十ものプロセスを並べるので、スレッドと、前もって開く接続を減らす。
    // タイムアウトとリトライは既定のままにする。
    var config =
        new Config()
            .setLockWatchdogTimeout(Protocol.TTL_MS)
            .setCodec(LongCodec.INSTANCE)
            .setNettyThreads(2);
    config
        .useSingleServer()
        .setAddress("redis://" + Protocol.ADDRS)
        .setConnectionMinimumIdleSize(1);
    return Redisson.create(config);
  }

  /**
   * FENCED_COUNTER を実行する。引数は、トークンと、書くならその値である。
   * カウンターの値か、トークンが古ければ STALE を返す。
   */
  static long counter(RScript script, Object... arguments) {
    var keys = List.<Object>of(Protocol.NAME + "-counter");
    return script.<Long>eval(
        RScript.Mode.READ_WRITE, FENCED_COUNTER, RScript.ReturnType.LONG, keys, arguments);
  }

  /** RLock の操作。 */
  static Map<String, Protocol.Operation> plainOperations(RLock lock) {
    Protocol.Operation release =
        none -> {
          lock.unlock();
          return true;
        };
    return Map.of(
        "acquire", wait -> lock.tryLock(wait, MILLISECONDS),
        "check", none -> lock.isHeldByCurrentThread(),
        "release", release);
  }

  /** RFencedLock の操作。取得をトークンつきのものに替え、カウンターの読み書きを足す。 */
  static Map<String, Protocol.Operation> fencedOperations(RFencedLock lock, RScript script) {
    var operations = new HashMap<>(plainOperations(lock));
    operations.put(
        "acquire",
        wait -> {
          var granted = lock.tryLockAndGetToken(wait, MILLISECONDS);
          if (granted == null) return false;
          token = granted;
          return Map.of("token", granted.toString());
        });
    operations.put(
        "read",
        none -> {
          long value = counter(script, token);
          return value == STALE ? false : Map.of("value", value);
        });
    operations.put("write", value -> counter(script, token, value) != STALE);
    return operations;
  }

  /** type という種類のロックのアダプターとして、lockcheck の指示に答え続ける。 */
  static void serve(String type, Map<String, Protocol.Operation> operations) throws Exception {
    var library = "Redisson " + type + " " + Protocol.version(Redisson.class);
    Protocol.serve(library, "auto", List.of("wait", "cancel", "reenter"), operations);
  }

  public static void main(String[] args) throws Exception {
    var client = connect();
    if (List.of(args).contains("fenced")) {
      var lock = client.getFencedLock(Protocol.NAME);
      serve("RFencedLock", fencedOperations(lock, client.getScript()));
    } else {
      serve("RLock", plainOperations(client.getLock(Protocol.NAME)));
    }
  }
}
