package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.monitoring.StatsResp;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream scavenge}. */
@Command(
    name = "scavenge",
    description = {
      "Reclaims the disk space of deleted and expired events.",
      "A scavenge removes from disk the events that were deleted or that exceed a stream's maximum"
          + " age or count. It runs on all nodes, and this command waits for the result."
          + " Interrupting this command does not stop the scavenge.",
      "With --db, this command itself erases the data of deleted and truncated events, and their"
          + " snapshots. Their rows remain."
    },
    footer = {"", "Examples:", "  trimaran stream scavenge", "  trimaran stream scavenge --stop"})
final class ScavengeCommand extends ConsoleCommand {

  /**
   * How many progress reports for a different scavenge to ignore. After that many, the command
   * assumes that another scavenge has replaced the scavenge it is waiting for.
   */
  private static final int MAX_OTHER_REPORTS = 40;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final PostgresOption postgres = new PostgresOption();

  @Option(names = "--no-wait", description = "Start the scavenge and return immediately.")
  boolean noWait;

  @Option(
      names = "--stop",
      paramLabel = "ID",
      arity = "0..1",
      fallbackValue = "",
      description = "Stop the scavenge with this ID, or the running scavenge if no ID is given.")
  @Nullable String stop;

  @Override
  public void run() {
    if (postgres.isSet()) {
      long erased = postgres.call(PostgresEventLog::scavenge);
      output().result(Map.of("erased", erased), "erased events and snapshots: " + erased);
      return;
    }
    if (stop != null) {
      String id = stop;
      String stopped =
          connection
              .connect()
              .execute(client -> client.stopScavenge(id.isEmpty() ? now(client) : id));
      output().result(Map.of("id", stopped, "result", "stopped"), "stopped " + stopped);
      return;
    }
    ScavengeResp response = connection.connect().execute(EventClient::startScavenge);
    String id = response.getScavengeId();
    boolean started = response.getScavengeResult() == ScavengeResp.ScavengeResult.Started;
    String outcome = started ? "started" : "in progress";
    if (noWait) {
      output().result(Map.of("id", id, "result", outcome), outcome + ": " + id);
      return;
    }
    Map<String, NodeScavenge> results =
        connection
            .connect()
            .executeOnEach(
                (endpoint, client) -> await(endpoint, client, id), NodeScavenge.unreachable(id));
    report(id, results);
  }

  private static String now(EventClient client) {
    String id = NodeScavenge.of(client.stats().next().getStatsMap()).id();
    if (id.isEmpty()) {
      throw TrimaranException.wrongState("SCAVENGE_NOT_FOUND", "no scavenge is running", "");
    }
    return id;
  }

  private NodeScavenge await(String endpoint, EventClient client, String id) {
    Iterator<StatsResp> reports = client.stats();
    var progress = new ProgressLine(output());
    int others = 0;
    while (true) {
      Map<String, String> stats = reports.next().getStatsMap();
      if (!NodeScavenge.isReported(stats)) {
        throw TrimaranException.failed(
            "NOT_TOLD",
            "the scavenge " + id + " is running, but " + endpoint + " does not report its progress",
            "read the stream $scavenges-" + id);
      }
      NodeScavenge now = NodeScavenge.of(stats);
      boolean isRequestedScavenge = now.id().equals(id);
      if (!isRequestedScavenge) {
        others++;
      } else if (now.isRunning()) {
        progress.status(now.bar(endpoint));
      } else {
        progress.step(now.bar(endpoint));
      }
      if (isRequestedScavenge && !now.isRunning() || others > MAX_OTHER_REPORTS) {
        return now;
      }
    }
  }

  private void report(String id, Map<String, NodeScavenge> results) {
    List<Map<String, Object>> nodes =
        results.entrySet().stream().map(each -> each.getValue().data(each.getKey())).toList();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("id", id);
    data.put("nodes", nodes);
    output()
        .result(
            data, out -> results.forEach((endpoint, node) -> out.println(node.summary(endpoint))));
    for (NodeScavenge node : results.values()) {
      if (!node.isSettled(id)) {
        throw TrimaranException.failed(
            "NOT_COMPLETED",
            "the scavenge " + id + " was stopped, or another was started",
            "start the scavenge again to process the remaining events");
      }
    }
  }
}
