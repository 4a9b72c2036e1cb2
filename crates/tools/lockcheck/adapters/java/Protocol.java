import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/** Java のアダプターに共通の、lockcheck とのやり取り。 */
final class Protocol {
  static final String NAME = System.getenv("LOCK_NAME");
  static final String ADDRS = System.getenv("LOCK_ADDRS");
  static final int TTL_MS = Integer.parseInt(System.getenv("LOCK_TTL_MS"));

  /**
   * argument は、acquire では待つミリ秒、write では書く値である。
   * 成否を Boolean で返すか、成功の応答に足す項目を Map で返す。
   */
  interface Operation {
    Object run(long argument) throws Exception;
  }

  private static final Gson JSON = new Gson();
  private static Thread worker;

  /** 実行中の操作の ID。なければ -1。 */
  private static long running = -1;

  /** ライブラリから喪失を知らされたら呼ぶ。どのスレッドからでもよい。 */
  static void lost() {
    send(Map.of("ev", "lost"), Map.of());
  }

  /** クラスを読み込んだ JAR の名前から、バージョンを得る。 */
  static String version(Class<?> type) {
    var jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    return jar.replaceAll(".*-|\\.jar$", "");
  }

  /**
   * 標準入力が終わるまで操作を実行する。
   * 持ち主をスレッドで区別するロックのために、いつも同じスレッドを使う。cancel は、そこへの割り込みである。
   */
  static void serve(
      String library, String kind, List<String> abilities, Map<String, Operation> operations)
      throws IOException {
    var can = new ArrayList<>(abilities);
    can.addAll(new TreeMap<>(operations).keySet());
    can.removeAll(List.of("acquire", "release"));
    var executor = Executors.newSingleThreadExecutor(task -> worker = new Thread(task));
    send(Map.of("ev", "ready", "v", 1), Map.of("library", library, "kind", kind, "can", can));

    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var request = JSON.fromJson(line, JsonObject.class);
      var id = request.get("id").getAsLong();
      var op = request.get("op").getAsString();
      if (op.equals("cancel")) {
        var wasRunning = interrupt(request.get("of").getAsLong());
        send(Map.of("id", id), Map.of("r", wasRunning ? "yes" : "no"));
        continue;
      }
      var argument = request.get(op.equals("write") ? "value" : "wait_ms");
      executor.execute(
          () -> {
            setRunning(id);
            var answer = answer(operations.get(op), argument == null ? 0 : argument.getAsLong());
            setRunning(-1);
            send(Map.of("id", id), answer);
          });
    }
    // ライブラリのスレッドが残っていても終わる。
    System.exit(0);
  }

  private static Map<String, Object> answer(Operation operation, long argument) {
    try {
      var result = operation.run(argument);
      var answer = new HashMap<String, Object>(Map.of("r", result.equals(false) ? "no" : "yes"));
      if (result instanceof Map<?, ?> more) {
        more.forEach((key, value) -> answer.put(key.toString(), value));
      }
      return answer;
    } catch (IllegalMonitorStateException | InterruptedException e) {
      return Map.of("r", "no", "msg", e.toString());
    } catch (Exception e) {
      return Map.of("r", "unknown", "msg", e.toString());
    }
  }

  /** 遅れて届いた割り込みを、次の操作に持ち越さない。 */
  private static synchronized void setRunning(long id) {
    running = id;
    Thread.interrupted();
  }

  private static synchronized boolean interrupt(long id) {
    if (running != id) return false;
    worker.interrupt();
    return true;
  }

  private static void send(Map<String, ?> head, Map<String, ?> rest) {
    var message = new HashMap<String, Object>(head);
    message.putAll(rest);
    System.out.println(JSON.toJson(message));
  }
}
