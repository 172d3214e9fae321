package dev.trimaran.events.toolkit.status;

import java.time.Duration;
import java.time.Instant;

/**
 * A call of the application's code that has run for longer than the worker's lease, and than any
 * call timeout.
 *
 * @param key the stream of the event, or the ID of the process
 * @param position the log position of the event, or of the step that has set the deadline
 * @param since when the call began
 */
public record HungCall(String key, long position, Instant since) {

  /** Names the key and the current age of the call. */
  @Override
  public String toString() {
    return "the call for "
        + key
        + " has not returned for "
        + Math.max(0, Duration.between(since, Instant.now()).toSeconds())
        + " s";
  }
}
