import java.io.*;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

/**
 * ZooKeeper のレシピを、tests/snippets/handover.rs に操作させる。引数は、アドレスと TTL の秒数である。
 * 取得したらトークンを、処理を終えたらロックを失っていたかを、標準入力につながったソケットに書く。
 */
class Driver {
  public static void main(String[] args) throws Exception {
    var address = args[0];
    int ttl = Integer.parseInt(args[1]);
    var parent = new PrintStream(new FileOutputStream(FileDescriptor.in), true);
    var retry = new RetryNTimes(/* n= */ 3, /* sleepMsBetweenRetries= */ 1000);
    var client =
        CuratorFrameworkFactory.newClient(
            address, /* sessionTimeoutMs= */ ttl * 1000, /* connectionTimeoutMs= */ 60_000, retry);
    client.start();
    ZooKeeperLock.with(
        client,
        "/stock",
        /* waitSeconds= */ 600,
        (token, lost) -> {
          parent.println(token);
          // ロックを失うか、テストから 1 行が届くまで待つ。
          while (!lost.getAsBoolean() && System.in.available() == 0) Thread.sleep(20);
          parent.println(lost.getAsBoolean());
        });
    System.exit(0); // ライブラリのスレッドが残っていても終わる
  }
}
