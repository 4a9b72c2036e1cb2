import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;

/** Java のアダプターに共通の、lockcheck とのやり取り。 */
final class Protocol {
  // lockcheck が環境変数で渡す、ロックの名前、サーバーのアドレス、TTL。
  static final String NAME = System.getenv("LOCK_NAME");
  static final String ADDRS = System.getenv("LOCK_ADDRS");
  static final int TTL_MS = Integer.parseInt(System.getenv("LOCK_TTL_MS"));

  /**
   * アダプターが実装する、1 つの操作。
   * argument は、acquire では待つミリ秒、write では書く値である。
   * 成否を Boolean で返すか、成功の応答に足す項目を Map で返す。
   */
  interface Operation {
    Object run(long argument) throws Exception;
  }

  private static final Gson JSON = new Gson();

  /** 実行中の操作がないことを表す ID。 */
  private static final long IDLE = -1;

  /** 実行中の操作の ID。 */
  private static long running = IDLE;

  /** 操作を実行するスレッド。running とともに、クラスのロックで守る。 */
  private static Thread worker;

  /** ライブラリから喪失を知らされたら呼ぶ。どのスレッドからでもよい。 */
  static void lost() {
    send(Map.of("ev", "lost"), Map.of());
  }

  /** クラスを読み込んだ JAR の名前から、バージョンを得る。 */
  static String version(Class<?> type) {
    var jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    // 「名前-バージョン.jar」から、最後のハイフンまでと拡張子を除く。
    return jar.replaceAll(".*-|\\.jar$", "");
  }

  /**
   * 標準入力が終わるまで操作を実行する。
   * 持ち主をスレッドで区別するロックのために、いつも同じスレッドを使う。
   * cancel は、そこへの割り込みである。
   */
  static void serve(
      String library, String kind, List<String> abilities, Map<String, Operation> operations)
      throws IOException {
    announce(library, kind, abilities, operations.keySet());

    var executor = Executors.newSingleThreadExecutor();
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (var line = input.readLine(); line != null; line = input.readLine()) {
      var request = JSON.fromJson(line, JsonObject.class);
      var id = request.get("id").getAsLong();
      var op = request.get("op").getAsString();
      if (op.equals("cancel")) {
        var wasRunning = interrupt(request.get("of").getAsLong());
        send(Map.of("id", id), Map.of("r", wasRunning ? "yes" : "no"));
      } else {
        executor.execute(() -> perform(id, operations.get(op), argumentOf(op, request)));
      }
    }
    // ライブラリのスレッドが残っていても終わる。
    System.exit(0);
  }

  /** 準備ができたことと、できることの一覧を知らせる。 */
  private static void announce(
      String library, String kind, List<String> abilities, Set<String> operations) {
    var can = new ArrayList<>(abilities);
    // Map のキーの順序は決まっていないので、名前の順に並べる。
    can.addAll(new TreeSet<>(operations));
    // acquire と release は必須の操作なので、一覧には挙げない。
    can.removeAll(List.of("acquire", "release"));
    send(Map.of("ev", "ready", "v", 1), Map.of("library", library, "kind", kind, "can", can));
  }

  /** 操作に渡す引数。引数のない操作では、0 になる。 */
  private static long argumentOf(String op, JsonObject request) {
    var argument = request.get(op.equals("write") ? "value" : "wait_ms");
    return argument == null ? 0 : argument.getAsLong();
  }

  /** 操作を実行して、応答を送る。実行している間だけ、cancel で割り込める。 */
  private static void perform(long id, Operation operation, long argument) {
    setRunning(id);
    var answer = answer(operation, argument);
    setRunning(IDLE);
    send(Map.of("id", id), answer);
  }

  /** 操作の結果か例外を、応答の項目にする。 */
  private static Map<String, Object> answer(Operation operation, long argument) {
    try {
      var result = operation.run(argument);
      // 拒否は false だけである。true と Map は、どちらも成功を表す。
      var answer = new HashMap<String, Object>(Map.of("r", result.equals(false) ? "no" : "yes"));
      if (result instanceof Map<?, ?> more) {
        more.forEach((key, value) -> answer.put(key.toString(), value));
      }
      return answer;
    } catch (IllegalMonitorStateException | InterruptedException e) {
      // 持ち主でないスレッドの解放と、cancel による割り込みは、拒否として伝える。
      return Map.of("r", "no", "msg", e.toString());
    } catch (Exception e) {
      // 通信の失敗などでは、サーバーが実行したかどうかが分からない。
      return Map.of("r", "unknown", "msg", e.toString());
    }
  }

  /** このスレッドが実行している操作を記録する。 */
  private static synchronized void setRunning(long id) {
    running = id;
    worker = Thread.currentThread();
    // 遅れて届いた割り込みを、次の操作に持ち越さないように消す。
    Thread.interrupted();
  }

  /** 操作 id が実行中なら、割り込んで true を返す。 */
  private static synchronized boolean interrupt(long id) {
    if (running != id) return false;
    worker.interrupt();
    return true;
  }

  /** head と rest の項目を合わせて、1 行の JSON として送る。 */
  private static void send(Map<String, ?> head, Map<String, ?> rest) {
    var message = new HashMap<String, Object>(head);
    message.putAll(rest);
    System.out.println(JSON.toJson(message));
  }
}
