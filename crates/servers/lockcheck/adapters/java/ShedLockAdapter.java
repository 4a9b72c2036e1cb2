import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * ShedLock の JdbcTemplateLockProvider を、PostgreSQL で使う。持ち主の既定値はホスト名なので、
 * プロセスごとに別の名前をつけて、別々のホストに見立てる。
 */
public class ShedLockAdapter {
  /**
   * 最後に取得か延長をしたロック。まだ取得していなければ null。
   * 解放のあとも残るので、そのあとの延長と解放は、そのままライブラリに届く。
   */
  static SimpleLock lock;

  /** 取得か延長ができていたら、そのロックを覚える。 */
  static boolean keep(Optional<SimpleLock> granted) {
    granted.ifPresent(fresh -> lock = fresh);
    return granted.isPresent();
  }

  /** PostgreSQL に接続し、ShedLock のテーブルがなければ作る。 */
  static JdbcTemplate openDatabase() {
    var url = "jdbc:postgresql://" + Protocol.ADDRS + "/postgres?sslmode=disable";
    var jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
    // IF NOT EXISTS だけでは、同時に作ろうとしたプロセスが失敗する。
    jdbc.execute(
        """
            SELECT pg_advisory_xact_lock(1);
            CREATE TABLE IF NOT EXISTS shedlock(
                name VARCHAR(64) PRIMARY KEY,
                lock_until TIMESTAMP NOT NULL,
                locked_at TIMESTAMP NOT NULL,
                locked_by VARCHAR(255) NOT NULL)""");
    return jdbc;
  }

  /** 期限をデータベースの時計で決め、プロセス ID を持ち主の名前に使うプロバイダーを作る。 */
  static JdbcTemplateLockProvider createProvider(JdbcTemplate jdbc) {
    return new JdbcTemplateLockProvider(
        JdbcTemplateLockProvider.Configuration.builder()
            .withJdbcTemplate(jdbc)
            .usingDbTime()
            .withLockedByValue("host-" + ProcessHandle.current().pid())
            .build());
  }

  public static void main(String[] args) throws Exception {
    var provider = createProvider(openDatabase());
    // TTL は lockAtMostFor に当たる。解放したらすぐ空くように、lockAtLeastFor は 0 にする。
    var atMost = Duration.ofMillis(Protocol.TTL_MS);
    // 最初の取得はクラスを読み込み、混んだマシンでは何秒もかかる。別の名前で、先に済ませておく。
    var spare = "warm-" + ProcessHandle.current().pid();
    provider.lock(new LockConfiguration(Instant.now(), spare, atMost, Duration.ZERO));
    Protocol.Operation acquire =
        none -> {
          var request = new LockConfiguration(Instant.now(), Protocol.NAME, atMost, Duration.ZERO);
          return keep(provider.lock(request));
        };
    Protocol.Operation renew =
        none -> {
          if (lock == null) return false;
          return keep(lock.extend(atMost, Duration.ZERO));
        };
    Protocol.Operation release =
        none -> {
          if (lock == null) return false;
          // 解放できたかどうかは、返ってこない。
          lock.unlock();
          return true;
        };
    Protocol.serve(
        "ShedLock JdbcTemplate " + Protocol.version(SimpleLock.class),
        "lease",
        List.of(),
        Map.of("acquire", acquire, "renew", renew, "release", release));
  }
}
