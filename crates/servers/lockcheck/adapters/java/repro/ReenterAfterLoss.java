import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;

/**
 * InterProcessMutex は、再入をプロセス内の記録だけで判定する。
 * LOST のあとでも、release する前の acquire は成功する。
 */
public class ReenterAfterLoss {
  /** 新しいセッションを開き、ZooKeeper につながるまで待つ。 */
  static CuratorFramework connect(String address) throws InterruptedException {
    var retry = new RetryNTimes(/* n= */ 10, /* sleepMsBetweenRetries= */ 200);
    var client =
        CuratorFrameworkFactory.newClient(
            address, /* sessionTimeoutMs= */ 4000, /* connectionTimeoutMs= */ 4000, retry);
    client.start();
    var connected = client.blockUntilConnected(60, SECONDS);
    require(connected, "ZooKeeper につながらない");
    return client;
  }

  /** condition が偽なら、otherwise を理由にして失敗する。 */
  static void require(boolean condition, String otherwise) {
    if (!condition) throw new AssertionError(otherwise);
  }

  /** client のセッションを失効させ、LOST が届くまで待つ。 */
  static void expireSession(CuratorFramework client) throws Exception {
    var lost = new CountDownLatch(1);
    client
        .getConnectionStateListenable()
        .addListener(
            (source, state) -> {
              if (state == ConnectionState.LOST) lost.countDown();
            });
    // 通知を取りこぼさないように、リスナーを登録してから失効させる。
    client.getZookeeperClient().getZooKeeper().getTestable().injectSessionExpiration();
    var notified = lost.await(30, SECONDS);
    require(notified, "A に LOST が届かなかった");
  }

  public static void main(String[] args) throws Exception {
    try (var clientA = connect(args[0]);
        var clientB = connect(args[0])) {
      var a = new InterProcessMutex(clientA, "/job");
      var b = new InterProcessMutex(clientB, "/job");

      // A がセッションとともにロックを失い、B が引き継ぐ。
      a.acquire();
      expireSession(clientA);
      var handedOver = b.acquire(30, SECONDS);
      require(handedOver, "ロックが B に渡らなかった");

      // 待たずに取得し直す。ZooKeeper に尋ねていれば、B が持っているので失敗するはずである。
      var reentered = a.acquire(0, SECONDS);
      require(reentered, "再現しなかった: A の acquire は失敗した");
      System.out.println(
          "再現した: A は LOST を受け取り、ロックは B が持っているのに、"
              + "A の acquire が true を返した");

      // 最初の取得と再入の、2 回分を解放する。
      a.release();
      a.release();
      var reacquired = a.acquire(0, SECONDS);
      require(!reacquired, "release のあとでも、A は取得できた");
      System.out.println("取得した回数だけ release したあとなら、A の acquire は false を返した");
    }
  }
}
