package dev.trimaran.events.node.model;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * This node's progress in the latest scavenge. A scavenge frees the disk space of deleted and
 * expired events by rewriting the log's segment files.
 *
 * @param id the scavenge id, or an empty string if there has been no scavenge
 * @param segments the number of log segments to process, as far as currently known
 * @param done the number of segments processed
 * @param savedBytes the disk space freed
 * @param taken the time spent working
 * @param problem the reason why the scavenge is paused, or an empty string if it is not paused
 */
public record ScavengeStatus(
    String id,
    State state,
    int segments,
    int done,
    long savedBytes,
    Duration taken,
    String problem) {

  /** The status before the first scavenge. */
  public static final ScavengeStatus NONE =
      new ScavengeStatus("", State.IDLE, 0, 0, 0, Duration.ZERO, "");

  /** The state of a scavenge. */
  public enum State {
    /** No scavenge has been started yet. */
    IDLE,
    RUNNING,
    /** All log segments that were full have been processed. */
    COMPLETED,
    /** An operator stopped the scavenge before it completed. */
    STOPPED
  }

  /** Returns a copy of this status with the given reason for a pause. */
  public ScavengeStatus withProblem(String reason) {
    return new ScavengeStatus(id, state, segments, done, savedBytes, taken, reason);
  }

  /** Returns the status as named values, for monitoring. */
  public Map<String, Object> statistics() {
    Map<String, Object> statistics = new LinkedHashMap<>();
    statistics.put("id", id);
    statistics.put("state", state.name().toLowerCase(Locale.ROOT));
    statistics.put("segments", segments);
    statistics.put("done", done);
    statistics.put("savedBytes", savedBytes);
    statistics.put("takenMs", taken.toMillis());
    statistics.put("trouble", problem);
    return statistics;
  }
}
