package dev.trimaran.cli.status;

import dev.trimaran.cli.output.Table;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The status of each event store node of a local cluster.
 *
 * @param statuses the status of the nodes that responded
 * @param failures the error for each endpoint that did not respond
 */
record EventStatusReport(List<EventStatus> statuses, Map<String, TrimaranException> failures) {

  /** Queries the endpoints sequentially. */
  static EventStatusReport of(List<String> endpoints, Credentials credentials, Duration timeout) {
    List<EventStatus> statuses = new ArrayList<>();
    Map<String, TrimaranException> failures = new LinkedHashMap<>();
    for (String endpoint : endpoints) {
      try {
        statuses.add(EventStatus.fetch(endpoint, credentials, timeout));
      } catch (TrimaranException e) {
        failures.put(endpoint, e);
      }
    }
    return new EventStatusReport(statuses, failures);
  }

  boolean isEmpty() {
    return statuses.isEmpty() && failures.isEmpty();
  }

  /** Returns the fields for JSON and YAML output. */
  List<Map<String, Object>> data() {
    List<Map<String, Object>> data = new ArrayList<>();
    statuses.forEach(answer -> data.add(answer.data()));
    failures.forEach((endpoint, reason) ->
        data.add(Map.of("endpoint", endpoint, "unreachable", reason.message())));
    return data;
  }

  /** Prints the report as text. */
  void print(PrintStream out) {
    Table table =
        new Table("EVENT STORE", "LEADER", "TERM", "EVENTS", "STREAMS", "COMMITTED", "APPLIED");
    for (EventStatus answer : statuses) {
      table.row(
          answer.endpoint(),
          answer.isLeader() ? "yes" : "no",
          answer.term(),
          answer.events(),
          answer.streams(),
          answer.committed(),
          answer.applied());
    }
    failures.forEach((endpoint, reason) ->
        table.row(
            endpoint,
            "-",
            "-",
            "-",
            "-",
            "-",
            reason instanceof Denied ? "denied" : "unreachable"));
    out.println();
    table.print(out);
  }
}
