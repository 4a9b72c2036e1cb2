import com.datastax.driver.core.Cluster;
import com.datastax.driver.core.ConsistencyLevel;
import com.datastax.driver.core.Row;
import com.datastax.driver.core.SimpleStatement;
import com.datastax.driver.core.SocketOptions;
import com.datastax.driver.core.exceptions.DriverException;
import com.datastax.driver.core.policies.FallthroughRetryPolicy;
import com.datastax.driver.core.policies.RoundRobinPolicy;
import com.datastax.driver.core.policies.WhiteListPolicy;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;

/** 引数のポートのノードに、cassandra.rs から届いた [一貫性レベル, 文] を送り、行かエラーを返す。 */
class Cql {
  public static void main(String[] arguments) throws Exception {
    var node = List.of(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])));
    var session = Cluster.builder().addContactPointsWithPorts(node).withoutMetrics()
        .withLoadBalancingPolicy(new WhiteListPolicy(new RoundRobinPolicy(), node))
        .withRetryPolicy(FallthroughRetryPolicy.INSTANCE)
        .withSocketOptions(new SocketOptions().setReadTimeoutMillis(120_000))
        .build().connect();
    var json = new ObjectMapper();
    var replies = new PrintStream(new FileOutputStream(FileDescriptor.in), true, "UTF-8");
    for (var lines = new Scanner(System.in, "UTF-8"); lines.hasNextLine();) {
      var request = json.readValue(lines.nextLine(), String[].class);
      var statement = new SimpleStatement(request[1]);
      statement.setConsistencyLevel(ConsistencyLevel.valueOf(request[0]));
      Object reply;
      try {
        reply = Map.of("Ok", session.execute(statement).all().stream().map(Cql::cells).toList());
      } catch (DriverException error) {
        reply = Map.of("Err", error.toString());
      }
      replies.println(json.writeValueAsString(reply));
    }
    System.exit(0);
  }

  static Map<String, Object> cells(Row row) {
    var cells = new HashMap<String, Object>();
    for (var column : row.getColumnDefinitions()) {
      cells.put(column.getName(), row.getObject('"' + column.getName() + '"'));
    }
    return cells;
  }
}
