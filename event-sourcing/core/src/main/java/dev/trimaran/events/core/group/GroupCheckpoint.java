package dev.trimaran.events.core.group;

import java.util.Map;

/**
 * The point from which a group resumes after a restart.
 *
 * @param place the place up to which all messages are settled, or -1 if no message is settled
 * @param retries the retry counts of the messages after {@code place}, keyed by their place
 */
public record GroupCheckpoint(long place, Map<Long, Integer> retries) {
  public GroupCheckpoint {
    retries = Map.copyOf(retries);
  }

  /** Returns the initial checkpoint for a new group that starts reading at {@code start}. */
  public static GroupCheckpoint before(long start) {
    return new GroupCheckpoint(start - 1, Map.of());
  }
}
