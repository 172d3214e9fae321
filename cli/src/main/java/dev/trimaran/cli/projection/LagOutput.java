package dev.trimaran.cli.projection;

import dev.trimaran.events.toolkit.status.Lag;
import java.util.Map;
import java.util.Optional;

/** The lag of any kind of worker, in tables and in JSON. */
final class LagOutput {
  private static final String UNKNOWN = "unknown";

  private LagOutput() {}

  static void add(Map<String, Object> data, Lag lag) {
    data.put("lag", lag.inputs());
    data.put("lag_events", lag.events());
    data.put("overdue_deadlines", lag.overdueDeadlines());
    data.put("lag_seconds", lag.age().toSeconds());
    data.put("lag_estimated", lag.estimated());
  }

  static String inputs(Optional<Lag> lag) {
    return lag.map(known -> (known.estimated() ? "~" : "") + known.inputs()).orElse(UNKNOWN);
  }

  static String age(Optional<Lag> lag) {
    return lag.map(known -> known.age().toSeconds() + "s").orElse(UNKNOWN);
  }

  static String overdue(Optional<Lag> lag) {
    return lag.map(known -> Long.toString(known.overdueDeadlines())).orElse(UNKNOWN);
  }
}
