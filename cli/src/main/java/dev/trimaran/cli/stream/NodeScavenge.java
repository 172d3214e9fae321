package dev.trimaran.cli.stream;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * What a node says of its latest scavenge.
 *
 * @param state idle, running, completed, stopped or, of a node that does not answer, unreachable
 * @param segments of its log that it has to go through
 * @param done how many of them it went through
 * @param trouble why it does not go on at the moment; empty when it does
 */
record NodeScavenge(
    String id,
    String state,
    long segments,
    long done,
    long savedBytes,
    long takenMs,
    String trouble) {

  private static final String PREFIX = "es-scavenge-";
  private static final int WIDTH = 30;
  private static final String UNREACHABLE = "unreachable";

  /** Whether a node tells such things at all. */
  static boolean isReported(Map<String, String> stats) {
    return stats.containsKey(PREFIX + "id");
  }

  static NodeScavenge of(Map<String, String> stats) {
    return new NodeScavenge(
        stats.getOrDefault(PREFIX + "id", ""),
        stats.getOrDefault(PREFIX + "state", "idle"),
        number(stats, "segments"),
        number(stats, "done"),
        number(stats, "savedBytes"),
        number(stats, "takenMs"),
        stats.getOrDefault(PREFIX + "trouble", ""));
  }

  /** Of a node that does not answer: the scavenge is in its log, or will be. */
  static NodeScavenge unreachable(String id) {
    return new NodeScavenge(id, UNREACHABLE, 0, 0, 0, 0, "");
  }

  private static long number(Map<String, String> stats, String name) {
    String text = stats.getOrDefault(PREFIX + name, "0");
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  boolean isRunning() {
    return state.equals("running");
  }

  /** One line for who watches. */
  String bar(String endpoint) {
    int full = segments == 0 ? 0 : (int) (WIDTH * done / segments);
    String line =
        String.format(
            Locale.ROOT,
            "%s [%s%s] %d/%d segments, %s",
            endpoint,
            "#".repeat(full),
            " ".repeat(WIDTH - full),
            done,
            segments,
            saved());
    return trouble.isEmpty() ? line : line + "; waiting: " + trouble;
  }

  /** How it ended, for people. */
  String end(String endpoint) {
    return state.equals(UNREACHABLE)
        ? endpoint + ": cannot be reached; it will run the scavenge when it is back"
        : String.format(
            Locale.ROOT, "%s: %s, %s in %.1f s", endpoint, state, saved(), takenMs / 1000.0);
  }

  /** Whether this node has gone through its log, or will without being asked again. */
  boolean isSettled(String run) {
    return id.equals(run) && (state.equals("completed") || state.equals(UNREACHABLE));
  }

  private String saved() {
    return String.format(Locale.ROOT, "%.1f MB reclaimed", savedBytes / 1e6);
  }

  /** What programs read. */
  Map<String, Object> data(String endpoint) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("endpoint", endpoint);
    data.put("state", state);
    data.put("segments", segments);
    data.put("segments_done", done);
    data.put("saved_bytes", savedBytes);
    data.put("taken_ms", takenMs);
    data.put("trouble", trouble);
    return data;
  }
}
