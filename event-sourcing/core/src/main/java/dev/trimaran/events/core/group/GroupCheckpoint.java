package dev.trimaran.events.core.group;

import java.util.Map;

/**
 * The point from which a consumer group resumes after a restart. A <em>place</em> is a revision in
 * the group's source stream, or a position if the source is {@code $all}.
 *
 * @param place the place up to which all messages are acknowledged, skipped or parked, or -1 if
 *     there is no such place yet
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
