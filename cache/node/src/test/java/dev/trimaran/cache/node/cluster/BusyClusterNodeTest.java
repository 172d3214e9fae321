package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A script that runs too long on one node can be inspected and killed from any other node. */
final class BusyClusterNodeTest {

  @Test
  void aScriptAndAFunctionAreKilledFromAnotherNode() throws IOException {
    try (RunningCluster cluster = RunningCluster.start(1)) {
      int primary = RunningCluster.number(cluster.row("k").primary());
      try (PlainClient caller = new PlainClient(cluster.plain(primary));
          PlainClient operator = new PlainClient(cluster.plain(primary % 3 + 1))) {
        assertThat(caller.ask("CONFIG SET busy-reply-threshold 1")).isEqualTo("+OK");
        caller.text(
            "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('spin',"
                + " function() while true do end end)\"");

        caller.send("EVAL \"while true do end\" 1 k");
        assertThat(whenBusy(operator, "FUNCTION KILL")).startsWith("-BUSY").contains("SCRIPT KILL");
        assertThat(operator.ask("SCRIPT KILL")).isEqualTo("+OK");
        assertThat(caller.line()).contains("killed by user");

        caller.send("FCALL spin 1 k");
        assertThat(whenBusy(operator, "SCRIPT KILL")).startsWith("-BUSY").contains("FUNCTION KILL");
        operator.send("FUNCTION STATS", "FUNCTION KILL");
        StringBuilder stats = new StringBuilder();
        for (String line = operator.line(); !line.matches("[-+].*"); line = operator.line()) {
          stats.append(line);
        }
        assertThat(stats).contains("spin", "duration_ms");
        assertThat(caller.line()).contains("killed by user");
        assertThat(operator.ask("SET k v")).isEqualTo("+OK");
      }
    }
  }

  private static String whenBusy(PlainClient client, String request) throws IOException {
    String reply = client.ask(request);
    while (reply.startsWith("-NOTBUSY")) {
      reply = client.ask(request);
    }
    return reply;
  }
}
