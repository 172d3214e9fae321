package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;

/** Decides when to save a snapshot, based on the cost of rereading the events. */
@FunctionalInterface
public interface SnapshotPolicy {

  /** Saves snapshots only when the application requests one. */
  SnapshotPolicy EXPLICIT = (events, bytes) -> false;

  /**
   * Returns whether a snapshot should be saved now.
   *
   * @param events the number of events since the last snapshot
   * @param bytes the total size of those events' data, in bytes
   */
  boolean isDue(long events, long bytes);

  /** Returns a policy that saves a snapshot after the given number of events. */
  static SnapshotPolicy everyEvents(int number) {
    Checks.argument(number > 0, "the number of events between snapshots must be at least 1");
    return (events, bytes) -> events >= number;
  }

  /**
   * Returns a policy that saves a snapshot after the given number of bytes of event data. When
   * events vary in size, this policy reflects the cost of reading them better than {@link
   * #everyEvents} does.
   */
  static SnapshotPolicy everyBytes(long number) {
    Checks.argument(number > 0, "the number of bytes between snapshots must be at least 1");
    return (events, bytes) -> bytes >= number;
  }
}
