package dev.trimaran.events.core.group;

import java.util.Map;

/**
 * The point from which a consumer group resumes after a restart.
 *
 * @param place the revision in the group's source stream (or the position, for {@code $all}) up to
 *     which every message has been acknowledged, skipped or moved to the dead-letter stream. The
 *     value is -1 if no message has been handled yet
 * @param retries the retry count of each later message, keyed by its revision or position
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
