import java.sql.*;
import java.time.Duration;
import java.util.*;
import java.util.regex.Pattern;

/** 拒否されたら空か false を返し、成否が不明なら例外を投げる。 */
public class Leases {
  public record Lease(String name, String holder, long token) {}

  private final Connection db;
  private final Map<String, String> sql = new HashMap<>();

  /** text には、lease.sql の中身を渡す。 */
  public Leases(Connection db, String text) {
    this.db = db;
    Pattern.compile("-- name: (\\w+).*\\R([^;]+)")
        .matcher(text.replaceAll("\\$\\d", "?")).results()
        .forEach(m -> sql.put(m.group(1), m.group(2)));
  }

  public Optional<Lease> acquire(String name, Duration ttl) throws SQLException {
    var holder = UUID.randomUUID().toString();
    if (!update("acquire", holder, ttl.toMillis(), name)) return Optional.empty();
    return select("token", name, holder).map(t -> new Lease(name, holder, t));
  }

  public boolean renew(Lease lease, Duration ttl) throws SQLException {
    return update("renew", ttl.toMillis(), lease.name(), lease.holder());
  }

  public boolean release(Lease lease) throws SQLException {
    return update("release", lease.name(), lease.holder());
  }

  public Optional<Long> read(Lease lease, String sku) throws SQLException {
    update("register", lease.token(), sku);
    return select("read", sku, lease.token());
  }

  public boolean write(Lease lease, String sku, long stock) throws SQLException {
    return update("write", stock, sku, lease.token());
  }

  private boolean update(String name, Object... args) throws SQLException {
    try (var statement = prepare(name, args)) {
      return statement.executeUpdate() == 1;
    }
  }

  private Optional<Long> select(String name, Object... args) throws SQLException {
    try (var statement = prepare(name, args); var row = statement.executeQuery()) {
      return row.next() ? Optional.of(row.getLong(1)) : Optional.empty();
    }
  }

  private PreparedStatement prepare(String name, Object[] args) throws SQLException {
    if (!db.getAutoCommit() && !name.equals("write")) {
      throw new SQLException(name + " は、トランザクションの外で呼ぶ");
    }
    var statement = db.prepareStatement(sql.get(name));
    for (int i = 0; i < args.length; i++) statement.setObject(i + 1, args[i]);
    return statement;
  }
}
