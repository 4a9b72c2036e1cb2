import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** 本に載せる、ロックの誤った呼び出し方と正しい呼び出し方。Driver.java が動かす。 */
@Service
class Orders {
  @Autowired RedissonClient redisson;
  @Autowired TransactionTemplate tx;
  @Autowired Locks locks;
  @Autowired Items items;

  // ANCHOR: commit_wrong
  // 誤り: トランザクションがロックを包む
  @Transactional
  public void wrongShip(String sku, int count) {
    RLock lock = redisson.getLock("stock:" + sku);
    lock.lock();
    try {
      items.setStock(sku, items.stock(sku) - count);
    } finally {
      lock.unlock();
    }
  }
  // ANCHOR_END: commit_wrong

  // ANCHOR: commit_right
  // 正しい: ロックがトランザクションを包む
  public void ship(String sku, int count) {
    locks.with("stock:" + sku, () ->
        tx.executeWithoutResult(status ->
            items.setStock(sku, items.stock(sku) - count)));
  }
  // ANCHOR_END: commit_right

  /** ロックの外で在庫を読むので、取得を待つ間の更新を上書きする。 */
  public void readThenLock(String sku, int count) {
    // ANCHOR: read_wrong
    // 誤り: 待っている間に古くなる
    int stock = items.stock(sku);
    locks.with("stock:" + sku, () -> {
      items.setStock(sku, stock - count);
    });
    // ANCHOR_END: read_wrong
  }

  /** readThenLock を直したもの。 */
  public void lockThenRead(String sku, int count) {
    // ANCHOR: read_right
    // 正しい: 取得してから読む
    locks.with("stock:" + sku, () -> {
      int stock = items.stock(sku);
      items.setStock(sku, stock - count);
    });
    // ANCHOR_END: read_right
  }

  /** TTL を指定すると延長されないので、5 秒を超えた処理は、ロックなしで続く。 */
  public void holdFiveSeconds(String sku, int count) {
    var name = "stock:" + sku;
    // ANCHOR: ttl_wrong
    // 誤り: 5 秒まで待つつもりで、TTL を 5 秒にしている
    RLock lock = redisson.getLock(name);
    lock.lock(5, SECONDS);
    // ANCHOR_END: ttl_wrong
    try {
      items.setStock(sku, items.stock(sku) - count);
    } finally {
      lock.unlock();
    }
  }

  /** 逆の順に並んだ注文と同時に動くと、互いのロックを待ち合う。 */
  public void lockAsListed(List<String> names, Runnable work) {
    // ANCHOR: order_wrong
    // 誤り: 注文の明細の順に取得する
    locks.withAll(names, work);
    // ANCHOR_END: order_wrong
  }

  /** lockAsListed を直したもの。 */
  public void lockSorted(List<String> names, Runnable work) {
    // ANCHOR: order_right
    // 正しい: 全員が同じ順に取得する
    locks.withAll(names.stream().distinct().sorted().toList(), work);
    // ANCHOR_END: order_right
  }
}
