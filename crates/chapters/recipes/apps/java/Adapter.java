import com.google.gson.Gson;
import com.zaxxer.hikari.HikariDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.sql.DataSource;

/** Leases.java を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。 */
public class Adapter {
  static final Map<String, String> ENV = System.getenv();
  static final Gson JSON = new Gson();

  static HikariDataSource pool(int size, boolean autoCommit) {
    var pool = new HikariDataSource();
    var url = ENV.get("DB").equals("mysql")
        ? "jdbc:mysql://%s/test?sslMode=DISABLED" : "jdbc:postgresql://%s/postgres?sslmode=disable";
    pool.setJdbcUrl(url.formatted(ENV.get("LOCK_ADDRS")));
    pool.setUsername(ENV.get("DB_USER"));
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(0);
    pool.setAutoCommit(autoCommit);
    return pool;
  }

  static void execute(Connection db, String script) throws SQLException {
    for (var sql : script.split(";")) {
      try (var statement = db.createStatement()) {
        if (!sql.isBlank()) statement.execute(sql);
      }
    }
  }

  static void say(Map<String, ?> line) {
    System.out.println(JSON.toJson(line));
  }

  final DataSource pool = pool(4, true);
  final DataSource leasePool = pool(2, !"manual".equals(ENV.get("VARIANT")));

  interface Body {
    void run(Connection tx) throws SQLException;
  }

  void transaction(Body body) throws SQLException {
    try (var tx = pool.getConnection()) { // HikariCP は、閉じるときにロールバックする
      tx.setAutoCommit(false);
      execute(tx, ENV.get("TX_BEGIN"));
      try {
        body.run(tx);
        tx.commit();
      } finally {
        if (!tx.isClosed()) execute(tx, ENV.get("TX_END"));
      }
    }
  }

  record Order(String id, String sku, long count, long ms) {}

  class Orders {
    final List<Order> all;
    Order current;

    Orders(List<Order> all) { this.all = all; }

    boolean next() throws SQLException {
      try (var db = pool.getConnection(); var statement = db.createStatement()) {
        for (var order : all) {
          current = order;
          if (!statement.executeQuery("SELECT 1 FROM inbox WHERE id = '" + order.id() + "'").next()) return true;
        }
        return false;
      }
    }

    void record(Connection tx) throws SQLException {
      execute(tx, "INSERT INTO inbox (id) VALUES ('" + current.id() + "')");
    }
  }

  static long allocate(long stock, Order order) throws InterruptedException {
    Thread.sleep(order.ms());
    return stock - order.count();
  }

  // ANCHOR: call
  final Leases leases = new Leases(leasePool); // DataSource

  void run(String name, Duration ttl, Orders orders) throws Exception {
    leases.withLease(name, ttl, lease -> ship(lease, orders));
  }

  void ship(Leases.Lease lease, Orders orders) throws Exception {
    while (orders.next()) {
      var row = lease.read("items", "sku", orders.current.sku());
      long stock = allocate(row.getLong("stock"), orders.current);
      try {
        transaction(tx -> {
          lease.write(tx, row, Map.of("stock", stock));
          orders.record(tx);
        });
      } catch (Leases.Conflict retry) { continue; }
    }
  }
  // ANCHOR_END: call

  record Held(Leases.Lease lease, CompletableFuture<Boolean> end, CompletableFuture<Void> ended) {}

  volatile Held held;
  volatile Leases.Row row;

  String acquire(String name, Duration ttl) {
    var granted = new CompletableFuture<String>();
    var ended = new CompletableFuture<Void>();
    Leases.Work<InterruptedException> work = lease -> {
      var end = new CompletableFuture<Boolean>();
      held = new Held(lease, end, ended);
      granted.complete(String.valueOf(lease.token()));
      if (CompletableFuture.anyOf(end, lease.lost()).join() instanceof String) say(Map.of("ev", "lost"));
      lease.check();
      if (end.join()) {
        Thread.currentThread().interrupt(); // 割り込まれたスレッドでも、解放する
        throw new InterruptedException("わざと失敗");
      }
    };
    new Thread(() -> {
      try {
        leases.withLease(name, ttl, work);
        ended.complete(null);
      } catch (Exception error) {
        (granted.isDone() ? ended : granted).completeExceptionally(error);
      }
    }).start();
    return granted.join();
  }

  static class Request {
    long id, value, ttl = Long.parseLong(ENV.get("LOCK_TTL_MS"));
    String op, name = ENV.get("LOCK_NAME"), table = "items", column;
    boolean fail;
    List<Order> orders;
  }

  void serve(Request it, Map<String, Object> reply) throws Exception {
    var ttl = Duration.ofMillis(it.ttl);
    if (held == null && !List.of("acquire", "job", "nested").contains(it.op)) throw new Leases.Lost("取得していない");
    switch (it.op) {
      case "acquire" -> reply.put("token", acquire(it.name, ttl));
      case "job" -> run(it.name, ttl, new Orders(it.orders));
      case "nested" -> transaction(tx -> {
        leases.withLease(it.name, ttl, lease -> lease.write(tx, lease.read("items", "sku", it.name), Map.of("stock", 0)));
        throw new IllegalStateException("わざと失敗");
      });
      case "release" -> {
        held.end().complete(it.fail);
        held.ended().join();
      }
      case "check" -> held.lease().check();
      case "ship" -> ship(held.lease(), new Orders(it.orders));
      case "bare" -> {
        try (var db = pool.getConnection()) {
          held.lease().write(db, row, Map.of("stock", 0));
        }
      }
      case "write" -> transaction(tx -> held.lease().write(tx, row, Map.of(it.column == null ? "stock" : it.column, it.value)));
      default -> {
        row = held.lease().read(it.table, it.column == null ? "sku" : it.column, it.name);
        reply.put("value", row.getLong("stock"));
      }
    }
  }

  void answer(Request request) {
    var reply = new HashMap<String, Object>(Map.of("id", request.id, "r", "yes"));
    try {
      serve(request, reply);
    } catch (Exception wrapped) {
      var error = wrapped instanceof CompletionException ? wrapped.getCause() : wrapped;
      var kind = error.getClass().getSimpleName();
      reply.put("r", List.of("Busy", "Lost", "Conflict").contains(kind) ? "no" : "unknown");
      reply.put("msg", kind + ": " + error.getMessage());
    }
    say(reply);
  }

  public static void main(String[] arguments) {
    var adapter = new Adapter();
    for (var sql : ENV.get("SETUP").replace("{name}", ENV.get("LOCK_NAME")).split(";")) {
      if (sql.isBlank()) continue;
      try (var db = adapter.pool.getConnection()) {
        execute(db, sql);
      } catch (SQLException alreadyDone) {
        continue;
      }
    }
    say(Map.of("ev", "ready", "v", 1, "kind", "auto", "can", List.of("check", "lost", "read", "write")));
    new BufferedReader(new InputStreamReader(System.in)).lines()
        .forEach(line -> new Thread(() -> adapter.answer(JSON.fromJson(line, Request.class))).start());
    System.exit(0);
  }
}
