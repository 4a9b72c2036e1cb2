import com.google.gson.*;
import java.nio.file.*;
import java.sql.*;
import java.time.Duration;
import java.util.*;

/** lockcheck のアダプター。引数は、SQL のディレクトリ。 */
public class Adapter {
  static final String NAME = System.getenv("LOCK_NAME");
  static final Duration TTL =
      Duration.ofMillis(Long.parseLong(System.getenv("LOCK_TTL_MS")));
  static Leases.Lease lease;

  static boolean run(Leases leases, JsonObject request, JsonObject reply)
      throws SQLException {
    var op = request.get("op").getAsString();
    if (op.equals("acquire")) {
      var next = leases.acquire(NAME, TTL);
      next.ifPresent(it -> reply.addProperty("token", "" + it.token()));
      lease = next.orElse(lease);
      return next.isPresent();
    }
    return lease != null && switch (op) {
      case "renew" -> leases.renew(lease, TTL);
      case "release" -> leases.release(lease);
      case "write" -> leases.write(lease, NAME, request.get("value").getAsLong());
      default -> {
        var stock = leases.read(lease, NAME);
        stock.ifPresent(it -> reply.addProperty("value", it));
        yield stock.isPresent();
      }
    };
  }

  public static void main(String[] args) throws Exception {
    var url = (args[0].endsWith("mysql")
        ? "jdbc:mysql://%s/test?user=root&sslMode=DISABLED"
        : "jdbc:postgresql://%s/postgres?user=postgres&sslmode=disable")
        .formatted(System.getenv("LOCK_ADDRS"));
    var db = DriverManager.getConnection(url);
    var schema = Files.readString(Path.of(args[0], "schema.sql"));
    for (var statement : schema.replace("demo", NAME).strip().split(";")) {
      try {
        db.createStatement().execute(statement);
      } catch (SQLException e) { // 同時の CREATE TABLE は、片方が失敗する。
        db.createStatement().execute(statement);
      }
    }
    var sql = Files.readString(Path.of(args[0], "lease.sql"));

    System.out.println("""
        {"ev":"ready","v":1,"kind":"lease","can":["renew","read","write"]}""");
    for (var in = new Scanner(System.in); in.hasNextLine(); ) {
      var request = JsonParser.parseString(in.nextLine()).getAsJsonObject();
      var reply = new JsonObject();
      reply.add("id", request.get("id"));
      try {
        if (db.isClosed()) db = DriverManager.getConnection(url);
        var ok = run(new Leases(db, sql), request, reply);
        reply.addProperty("r", ok ? "yes" : "no");
      } catch (SQLException e) {
        db.close();
        reply.addProperty("r", "unknown");
        reply.addProperty("msg", e.toString());
      }
      System.out.println(reply);
    }
  }
}
