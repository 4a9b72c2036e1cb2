import com.google.gson.Gson;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Leases.java を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。 */
public class Adapter {
  static final Map<String, String> ENV = System.getenv();
  static final Gson JSON = new Gson();

  /** テストが起動したデータベースへの、最大 size 本の接続のプールを作る。 */
  static HikariDataSource newPool(int size, boolean autoCommit) {
    var pool = new HikariDataSource();
    var url =
        ENV.get("DB").equals("mysql")
            ? "jdbc:mysql://%s/test?sslMode=DISABLED"
            : "jdbc:postgresql://%s/postgres?sslmode=disable";
    pool.setJdbcUrl(url.formatted(ENV.get("LOCK_ADDRS")));
    pool.setUsername(ENV.get("DB_USER"));
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(0);
    pool.setAutoCommit(autoCommit);
    return pool;
  }

  /** ; で区切った文を、順に実行する。 */
  static void execute(Connection db, String script) throws SQLException {
    for (var sql : script.split(";")) {
      if (sql.isBlank()) continue;
      try (var statement = db.createStatement()) {
        statement.execute(sql);
      }
    }
  }

  /** テストに 1 行を送る。どのスレッドから呼んでもよい。 */
  static void say(Map<String, ?> line) {
    System.out.println(JSON.toJson(line));
  }

  final Leases.Dialect dialect = ENV.get("DB").equals("mysql") ? Leases.MYSQL : Leases.POSTGRES;
  final HikariDataSource pool = newPool(/* size= */ 4, /* autoCommit= */ true);
  // リース専用のプール。VARIANT の manual は、わざと自動コミットを切った、誤った設定である。
  final HikariDataSource leasePool =
      newPool(/* size= */ 2, /* autoCommit= */ !"manual".equals(ENV.get("VARIANT")));

  Adapter() {
    // どちらも 3 秒である。Connector/J はミリ秒で、pgJDBC は秒で指定する。
    leasePool.addDataSourceProperty("socketTimeout", dialect == Leases.MYSQL ? "3000" : "3");
  }

  /** トランザクションの中で行う処理。 */
  interface Body {
    void run(Connection tx) throws Exception;
  }

  /** アプリケーションのトランザクションの中で body を実行する。 */
  void transaction(Body body) throws Exception {
    try (var tx = pool.getConnection()) { // HikariCP は、閉じるときにロールバックする
      tx.setAutoCommit(false);
      execute(tx, ENV.get("TX_BEGIN"));
      try {
        body.run(tx);
        tx.commit();
      } finally {
        // TX_BEGIN で変えた設定を、接続をプールに返す前に戻す。
        if (!tx.isClosed()) execute(tx, ENV.get("TX_END"));
      }
    }
  }

  // ---- 見本のアプリケーション: ジョブで注文を処理する ----

  /** ジョブが処理する注文。sql は、計算の代わりに実行する。 */
  record Order(String id, String sku, long count, String sql) {}

  /** 実行中のジョブのリクエスト。 */
  volatile Request running;

  /** inbox に記録のない注文の ID。 */
  List<String> pending() throws Exception {
    // 入れ子の取得を試すテストでは、ジョブのリースを持ったまま、もう 1 つ取得する。
    if (running.inner != null) leases.withLease(running.options(running.inner), lease -> {});

    var ids = new ArrayList<String>();
    try (var db = pool.getConnection();
        var statement = db.createStatement()) {
      for (var order : running.orders) {
        var rows = statement.executeQuery("SELECT 1 FROM inbox WHERE id = '" + order.id + "'");
        if (!rows.next()) ids.add(order.id);
      }
    }
    return ids;
  }

  /** 実行中のジョブから注文を探す。id は pending が返したものなので、必ず見つかる。 */
  Order find(String id) {
    return running.orders.stream().filter(it -> it.id.equals(id)).findAny().get();
  }

  /** 注文を処理済みとして記録する。id はテストが決めた値なので、そのまま埋め込む。 */
  void record(Connection tx, String id) throws SQLException {
    execute(tx, "INSERT INTO inbox (id) VALUES ('" + id + "')");
  }

  /** 引き当てたあとの在庫を返す。 */
  long allocate(long stock, Order order) throws SQLException {
    try (var db = pool.getConnection()) {
      execute(db, order.sql);
    }
    return stock - order.count;
  }

  // ANCHOR: call
  // dialect は Leases.POSTGRES か Leases.MYSQL
  final Leases leases = new Leases(dialect, leasePool);

  void run(Leases.Options job) { // name、ttl、within
    leases.runJob(job, this::pending, this::ship);
  }

  void ship(Leases.Lease lease, String orderId) throws Exception {
    var order = find(orderId);
    var row = lease.read("items", Map.of("sku", order.sku()));
    long stock = allocate(row.getLong("stock"), order);
    transaction(tx -> {
      lease.write(tx, row, Map.of("stock", stock));
      record(tx, orderId);
    });
  }
  // ANCHOR_END: call

  // ---- テストの操作: リースを持ち続け、1 つずつ読み書きする ----

  /**
   * 持ち続けているリース。
   *
   * @param end release が、処理を失敗させるかどうかを入れる
   * @param ended withLease が戻ると、その結果で完了する
   */
  record Held(Leases.Lease lease, CompletableFuture<Boolean> end, CompletableFuture<Void> ended) {}

  /** 最後に取得したリース。解放のあとの操作も試せるように、release でも消さない。 */
  volatile Held held;

  /** 最後に読んだ行。 */
  volatile Leases.Row row;

  /** 別のスレッドで withLease の処理に入り、release が届くまでそこにとどまる。トークンを返す。 */
  String acquire(Leases.Options options) {
    var granted = new CompletableFuture<String>();
    var ended = new CompletableFuture<Void>();
    Leases.Work work =
        lease -> {
          var end = new CompletableFuture<Boolean>();
          // 応答の直後に届く操作が使うので、granted より先に入れる。
          held = new Held(lease, end, ended);
          granted.complete(String.valueOf(lease.token()));
          stay(lease, end);
        };
    Runnable hold =
        () -> {
          try {
            leases.withLease(options, work);
            ended.complete(null);
          } catch (Exception error) {
            // 取得の前の失敗は acquire に、あとの失敗は release に返す。
            var awaited = granted.isDone() ? ended : granted;
            awaited.completeExceptionally(error);
          }
        };
    new Thread(hold).start();
    return granted.join();
  }

  /** リースを失うか、release が届くまで待つ。 */
  static void stay(Leases.Lease lease, CompletableFuture<Boolean> end) throws InterruptedException {
    // 先にリースを失ったら、その理由の文字列が返る。
    var first = CompletableFuture.anyOf(end, lease.lost()).join();
    if (first instanceof String) say(Map.of("ev", "lost"));
    lease.check(); // 失っていたら、例外で処理を抜ける

    boolean mustFail = end.join();
    if (mustFail) {
      Thread.currentThread().interrupt(); // 割り込まれたスレッドでも、解放する
      throw new InterruptedException("わざと失敗");
    }
  }

  /** テストから届く 1 行。リクエストにない項目は、ここに書いた初期値になる。 */
  static class Request {
    long id;
    String op;

    // acquire と job が取るリース。時間はミリ秒で、within の初期値は、テストの途中では過ぎない。
    String name = ENV.get("LOCK_NAME");
    long ttl = Long.parseLong(ENV.get("LOCK_TTL_MS"));
    long within = 600_000;

    // job が処理する注文と、入れ子に取るリースの名前。
    List<Order> orders;
    String inner;

    // read が読む行。key がなければ、sku が name の行を読む。
    String table = "items";
    Map<String, String> key;

    // write が書くカラムと値と、同じ行を書き直す回数。
    String column = "stock";
    long value;
    long again;

    // release が、処理を例外で終えるかどうか。
    boolean fail;

    /** このリクエストの ttl と within で、name のリースを取る設定。 */
    Leases.Options options(String name) {
      return new Leases.Options(name, Duration.ofMillis(ttl), Duration.ofMillis(within));
    }
  }

  /** request の操作を行い、返す値を reply に入れる。 */
  void serve(Request request, Map<String, Object> reply) throws Exception {
    var options = request.options(request.name);
    switch (request.op) {
      case "acquire" -> reply.put("token", acquire(options));
      case "job" -> {
        running = request;
        run(options);
      }
      default -> serveHeld(request, reply);
    }
  }

  /** acquire で取得したリースへの操作を行い、返す値を reply に入れる。 */
  void serveHeld(Request request, Map<String, Object> reply) throws Exception {
    // エラーの形は、Leases にそろえる。
    if (held == null) throw new Exception("LOST: 取得していない");
    switch (request.op) {
      case "release" -> {
        held.end().complete(request.fail);
        held.ended().join();
      }
      case "check" -> held.lease().check();
      case "bare" -> writeOutsideTransaction();
      case "write" -> transaction(tx -> write(tx, request));
      case "read" -> reply.put("value", read(request));
      default -> throw new IllegalArgumentException(request.op);
    }
  }

  /** 行を読んで覚え、在庫を返す。 */
  long read(Request request) {
    var key = request.key == null ? Map.of("sku", request.name) : request.key;
    row = held.lease().read(request.table, key);
    return row.getLong("stock");
  }

  /** 最後に読んだ行を、1 + again 回書く。 */
  void write(Connection tx, Request request) throws SQLException {
    for (int i = 0; i <= request.again; i++) {
      held.lease().write(tx, row, Map.of(request.column, request.value));
    }
  }

  /** 自動コミットの接続を渡して書く。Leases が拒否するはずの、誤った使い方である。 */
  void writeOutsideTransaction() throws SQLException {
    try (var db = pool.getConnection()) {
      held.lease().write(db, row, Map.of("stock", 0));
    }
  }

  // ---- テストとのやりとり: リクエストを読み、応答する ----

  /** メッセージの先頭の「BUSY:」などから、ほかの言語にそろえた種類の名前(Busy)を作る。 */
  static String kindOf(String message) {
    var prefix = message.split(":", 2)[0];
    if (prefix.isEmpty()) return "";
    return prefix.charAt(0) + prefix.substring(1).toLowerCase();
  }

  /** request の操作を行い、成否を応答する。 */
  void answer(Request request) {
    var reply = new HashMap<String, Object>(Map.of("id", request.id, "r", "yes"));
    try {
      serve(request, reply);
    } catch (Exception wrapped) {
      // 別のスレッドで起きた例外は、join が CompletionException に包んで投げる。
      var error = wrapped instanceof CompletionException ? wrapped.getCause() : wrapped;
      // メッセージのない例外にも応答できるように、null も文字列にする。
      var message = String.valueOf(error.getMessage());
      var kind = kindOf(message);
      // 拒否と分かるのは、この 3 種類だけである。ほかは、実行されたかどうかが分からない。
      reply.put("r", List.of("Busy", "Lost", "Conflict").contains(kind) ? "no" : "unknown");
      reply.put("msg", kind + ": " + message);
    }
    say(reply);
  }

  /** 環境変数 SETUP の文で、テーブルと行を用意する。 */
  void setUpTables() {
    for (var sql : ENV.get("SETUP").replace("{name}", ENV.get("LOCK_NAME")).split(";")) {
      if (sql.isBlank()) continue;
      try (var db = pool.getConnection()) {
        execute(db, sql);
      } catch (SQLException alreadyDone) {
        // ほかのプロセスが先に済ませた文は失敗するが、それでよい。
      }
    }
  }

  public static void main(String[] arguments) {
    var adapter = new Adapter();
    adapter.setUpTables();
    var can = List.of("check", "lost", "read", "write");
    say(Map.of("ev", "ready", "v", 1, "kind", "auto", "can", can));
    var input = new Scanner(System.in);
    while (input.hasNextLine()) {
      var request = JSON.fromJson(input.nextLine(), Request.class);
      // 取得やジョブが止まっている間も、次のリクエストを受け付ける。
      new Thread(() -> adapter.answer(request)).start();
    }
    System.exit(0); // リースを持ったままのスレッドがあっても終わる
  }
}
