import static java.util.concurrent.TimeUnit.SECONDS;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;

import java.util.List;
import org.redisson.api.RFencedLock;
import org.redisson.api.RedissonClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** 取得と解放を、1 か所にまとめる。 */
record Locks(RedissonClient redisson) {
  private static final Logger log = LoggerFactory.getLogger(Locks.class);

  // ANCHOR: with
  void with(String name, Runnable work) {
    if (isActualTransactionActive()) {
      throw new IllegalStateException("lock in a transaction");
    }
    // ANCHOR: ttl_right
    // 正しい: 5 秒まで待ち、取得したら自動で延長する
    RFencedLock lock = redisson.getFencedLock(name);
    if (lock.tryLockAndGetToken(5, SECONDS) == null) {
      throw new IllegalStateException(name + " is busy");
    }
    // ANCHOR_END: ttl_right
    try {
      work.run();
    } finally {
      try {
        lock.unlock();
      } catch (RuntimeException e) {
        log.warn("unlock failed", e);
      }
    }
  }
  // ANCHOR_END: with

  /** 渡された順に、すべて取得してから実行する。 */
  void withAll(List<String> names, Runnable work) {
    if (names.isEmpty()) {
      work.run();
      return;
    }
    with(names.get(0), () -> withAll(names.subList(1, names.size()), work));
  }
}
