import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/**
 * Curator の InterProcessMutex。
 * ドキュメントの勧めに従い、接続の状態が SUSPENDED か LOST になったら、失ったものとして扱う。
 */
public class CuratorAdapter {
  public static void main(String[] args) throws Exception {
    var ttl = Protocol.TTL_MS;
    var retry = new ExponentialBackoffRetry(ttl / 20, 3);
    var client = CuratorFrameworkFactory.newClient(Protocol.ADDRS, ttl, ttl, retry);
    var lock = new InterProcessMutex(client, "/" + Protocol.NAME);
    client
        .getConnectionStateListenable()
        .addListener(
            (source, state) -> {
              if (!state.isConnected() && lock.isAcquiredInThisProcess()) Protocol.lost();
            });
    client.start();
    client.blockUntilConnected();

    Protocol.Operation release =
        none -> {
          lock.release();
          return true;
        };
    Protocol.serve(
        "Curator InterProcessMutex " + Protocol.version(InterProcessMutex.class),
        "session",
        List.of("wait", "lost", "cancel", "reenter"),
        Map.of("acquire", wait -> lock.acquire(wait, MILLISECONDS), "release", release));
  }
}
