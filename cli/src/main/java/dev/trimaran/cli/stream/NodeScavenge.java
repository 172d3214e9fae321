package dev.trimaran.cli.stream;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The progress of the latest scavenge on one node. A scavenge removes deleted and expired events
 * from disk.
 *
 * @param state idle, running, completed or stopped; unreachable if the node does not respond
 * @param segments the number of log segments to process
 * @param done the number of segments processed so far
 * @param blockedReason the reason why the scavenge is currently blocked, or an empty string
 */
record NodeScavenge(
    String id,
    String state,
    long segments,
    long done,
    long savedBytes,
    long takenMs,
    String blockedReason) {

  private static final String STAT_PREFIX = "es-scavenge-";
  private static final int BAR_LENGTH = 30;
  private static final String UNREACHABLE = "unreachable";

  /** Returns whether the node reports scavenge progress in its statistics. */
  static boolean isReported(Map<String, String> stats) {
    return stats.containsKey(STAT_PREFIX + "id");
  }

  static NodeScavenge of(Map<String, String> stats) {
    return new NodeScavenge(
        stats.getOrDefault(STAT_PREFIX + "id", ""),
        stats.getOrDefault(STAT_PREFIX + "state", "idle"),
        number(stats, "segments"),
        number(stats, "done"),
        number(stats, "savedBytes"),
        number(stats, "takenMs"),
        stats.getOrDefault(STAT_PREFIX + "trouble", ""));
  }

  /**
   * Returns a placeholder for a node that does not respond. The node will still run the scavenge
   * when it recovers, because the scavenge request is replicated through the Raft log.
   */
  static NodeScavenge unreachable(String id) {
    return new NodeScavenge(id, UNREACHABLE, 0, 0, 0, 0, "");
  }

  private static long number(Map<String, String> stats, String name) {
    String text = stats.getOrDefault(STAT_PREFIX + name, "0");
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  boolean isRunning() {
    return state.equals("running");
  }

  /** Returns a progress bar for a terminal. */
  String bar(String endpoint) {
    int full = segments == 0 ? 0 : (int) (BAR_LENGTH * done / segments);
    String line =
        String.format(
            Locale.ROOT,
            "%s [%s%s] %d/%d segments, %s",
            endpoint,
            "#".repeat(full),
            " ".repeat(BAR_LENGTH - full),
            done,
            segments,
            saved());
    return blockedReason.isEmpty() ? line : line + "; waiting: " + blockedReason;
  }

  /** Returns the final result as text. */
  String summary(String endpoint) {
    return state.equals(UNREACHABLE)
        ? endpoint + ": cannot be reached; it will run the scavenge when it is back"
        : String.format(
            Locale.ROOT, "%s: %s, %s in %.1f s", endpoint, state, saved(), takenMs / 1000.0);
  }

  /**
   * Returns whether the given scavenge needs no further action on this node. That is the case if
   * the node has completed the scavenge, or if the node is unreachable and will run it later.
   */
  boolean isSettled(String scavengeId) {
    return id.equals(scavengeId) && (state.equals("completed") || state.equals(UNREACHABLE));
  }

  private String saved() {
    return String.format(Locale.ROOT, "%.1f MB reclaimed", savedBytes / 1e6);
  }

  /** Returns the fields for JSON and YAML output. */
  Map<String, Object> data(String endpoint) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("endpoint", endpoint);
    data.put("state", state);
    data.put("segments", segments);
    data.put("segments_done", done);
    data.put("saved_bytes", savedBytes);
    data.put("taken_ms", takenMs);
    data.put("trouble", blockedReason);
    return data;
  }
}
