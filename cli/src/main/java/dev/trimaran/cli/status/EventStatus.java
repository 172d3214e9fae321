package dev.trimaran.cli.status;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.client.transport.TransportErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The status of one node's event store, read from its metrics.
 *
 * @param events the number of recorded events
 * @param streams the number of streams, including deleted streams
 * @param committed the index of the last committed log entry
 * @param applied the index of the last entry that this node has applied
 */
record EventStatus(
    String endpoint,
    boolean isLeader,
    long term,
    long events,
    long streams,
    long committed,
    long applied) {

  private static final int UNAUTHORIZED = 401;
  private static final String METRIC_PREFIX = "trimaran_events_";

  /**
   * Fetches the status of the event store at {@code host:port}.
   *
   * @throws TrimaranException if the request fails
   */
  static EventStatus fetch(String endpoint, Credentials credentials, Duration timeout) {
    HttpConnection http = new HttpConnection(endpoint, credentials, timeout);
    try {
      HttpConnection.Response response = http.get("/metrics");
      if (response.statusCode() == UNAUTHORIZED) {
        throw TrimaranException.denied(
            "DENIED",
            "the event store at " + endpoint + " requires authentication to read its metrics",
            "specify a user with --user and provide the password in "
                + Service.EVENTS.passwordVariable()
                + " or --password-file");
      }
      if (!response.body().contains(METRIC_PREFIX)) {
        throw unreachable(
            endpoint, "its reply (HTTP " + response.statusCode() + ") has no event metrics");
      }
      return of(endpoint, response.body());
    } catch (IOException e) {
      throw TransportErrors.of(List.of(endpoint), credentials, e)
          .orElseGet(() -> unreachable(endpoint, Failures.reason(e)));
    }
  }

  private static TrimaranException unreachable(String endpoint, String reason) {
    return TrimaranException.unreachable(
        "the event store at " + endpoint + " does not respond: " + reason,
        "check the nodes with trimaran ps");
  }

  /** Parses metrics in the Prometheus text format. A missing metric is read as 0. */
  static EventStatus of(String endpoint, String text) {
    Map<String, Long> numbers = new HashMap<>();
    for (String line : text.lines().toList()) {
      int space = line.indexOf(' ');
      if (line.startsWith(METRIC_PREFIX) && space > 0) {
        double value = Double.parseDouble(line.substring(space + 1));
        numbers.put(line.substring(METRIC_PREFIX.length(), space), (long) value);
      }
    }
    return new EventStatus(
        endpoint,
        numbers.getOrDefault("is_leader", 0L) == 1,
        numbers.getOrDefault("term", 0L),
        numbers.getOrDefault("events", 0L),
        numbers.getOrDefault("streams", 0L),
        numbers.getOrDefault("committed_index", 0L),
        numbers.getOrDefault("applied_index", 0L));
  }

  /** Returns the fields for JSON and YAML output. */
  Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("endpoint", endpoint);
    data.put("is_leader", isLeader);
    data.put("term", term);
    data.put("events", events);
    data.put("streams", streams);
    data.put("committed_index", committed);
    data.put("applied_index", applied);
    return data;
  }
}
