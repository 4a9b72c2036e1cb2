package shop;

import com.google.gson.Gson;
import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.context.annotation.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.*;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Data JPA のアプリケーション。プロトコルは、tests/sql/orms.rs の先頭にある。 */
public class Jpa {
  static final Map<String, String> ENV = System.getenv();
  static final Scanner IN = new Scanner(System.in);

  // main が、Spring のコンテキストから作って入れる。
  Items items;
  TransactionTemplate tx;
  JdbcTemplate jdbc;

  /** 行に、もっと新しいトークンが登録されている。 */
  static class LeaseLost extends RuntimeException {}

  // ship は、@Version の楽観ロックをフェンシングに使って、注文を出荷する。
  // register の update versioned は、トークンを登録するときに version も進める。
  // そのため、古い持ち主が登録の前に読んだ Item は、save で拒否される。
  // この更新は永続化コンテキストを通らないので、clearAutomatically で古い Item を捨てる。
  // ANCHOR: ship
  @Entity(name = "items") static class Item {
    @Id String sku;
    long stock, fenceToken;
    @Version long version;
  }

  interface Items extends JpaRepository<Item, String> {
    @Transactional @Modifying(clearAutomatically = true)
    @Query("update versioned items set fenceToken = ?2"
        + " where sku = ?1 and fenceToken < ?2")
    void register(String sku, long token);
  }

  void ship(Order order, long token) {
    items.register(order.sku(), token);
    Item item = items.findById(order.sku()).orElseThrow();
    if (item.fenceToken > token) throw new LeaseLost();
    item.stock = allocate(item.stock, order);
    tx.executeWithoutResult(status -> {
      record(order);
      items.save(item); // 読み直さず、読んだときのものを渡す
    });
  }
  // ANCHOR_END: ship

  /** 出荷する注文。pause は、在庫を読んでから書くまでの間で止まるかどうかである。 */
  record Order(String id, String sku, long count, boolean pause) {}

  /** テストから届く 1 行。リースは取らず、テストが決めた token で書く。 */
  record Request(long id, long token, List<Order> orders) {}

  /** 引き当てたあとの在庫を返す。pause のある注文では、テストから 1 行が届くまで止まる。 */
  long allocate(long stock, Order order) {
    if (order.pause()) {
      System.out.println("{\"ev\":\"paused\"}");
      IN.nextLine();
    }
    return stock - order.count();
  }

  /** 注文を処理済みとして記録する。 */
  void record(Order order) {
    jdbc.update("INSERT INTO inbox (id) VALUES (?)", order.id());
  }

  /** 注文に記録がなければ出荷し、結果を応答する。 */
  void answer(Request request) {
    var order = request.orders().get(0); // テストは、注文を 1 件ずつ送る
    var reply = new HashMap<String, Object>(Map.of("id", request.id(), "r", "yes"));
    try {
      var recorded = jdbc.queryForList("SELECT 1 FROM inbox WHERE id = ?", order.id());
      if (recorded.isEmpty()) ship(order, request.token());
    } catch (RuntimeException error) {
      reply.put("r", "unknown");
      reply.put("msg", error.getClass().getSimpleName() + ": " + error.getMessage());
    }
    System.out.println(new Gson().toJson(reply));
  }

  /** Spring Boot を使わないので、接続と JPA の設定を自分で書く。 */
  @Configuration
  @EnableJpaRepositories(considerNestedRepositories = true)
  static class Beans {
    @Bean
    HikariDataSource pool() {
      var pool = new HikariDataSource();
      var url =
          ENV.get("DB").equals("mysql")
              ? "jdbc:mysql://%s/test?sslMode=DISABLED"
              : "jdbc:postgresql://%s/postgres?sslmode=disable";
      pool.setJdbcUrl(url.formatted(ENV.get("LOCK_ADDRS")));
      pool.setUsername(ENV.get("DB_USER"));
      pool.setMaximumPoolSize(1);
      // トランザクションごとの設定(SET LOCAL)を、接続を作るときの 1 回の設定に変える。
      pool.setConnectionInitSql(ENV.get("TX_BEGIN").replace("LOCAL", ""));
      return pool;
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(HikariDataSource pool) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(pool);
      factory.setPackagesToScan("shop");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      // Spring Boot の既定と同じく、fenceToken を fence_token にする。
      factory.setJpaPropertyMap(
          Map.of(
              "hibernate.physical_naming_strategy",
              "org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl"));
      return factory;
    }

    @Bean
    JpaTransactionManager transactionManager(EntityManagerFactory factory) {
      return new JpaTransactionManager(factory);
    }
  }

  public static void main(String[] arguments) {
    var context = new AnnotationConfigApplicationContext(Beans.class);
    var app = new Jpa();
    app.items = context.getBean(Items.class);
    app.tx = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
    app.jdbc = new JdbcTemplate(context.getBean(HikariDataSource.class));
    System.out.println("{\"ev\":\"ready\"}");
    while (IN.hasNextLine()) {
      var request = new Gson().fromJson(IN.nextLine(), Request.class);
      app.answer(request);
    }
  }
}
