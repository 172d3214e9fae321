package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;

/** Decides when to save a snapshot, by the cost of reading the events again. */
@FunctionalInterface
public interface SnapshotPolicy {

  /** Saves snapshots only when the application requests one. */
  SnapshotPolicy EXPLICIT = (_, _) -> false;

  /**
   * Whether to save a snapshot now.
   *
   * @param events since the last snapshot
   * @param bytes of their data
   */
  boolean isDue(long events, long bytes);

  /** Saves a snapshot after so many events. */
  static SnapshotPolicy everyEvents(int number) {
    Checks.argument(number > 0, "the number of events between snapshots must be at least 1");
    return (events, _) -> events >= number;
  }

  /**
   * Saves a snapshot after events with so many bytes of data, which is a better measure of the cost
   * when events differ in size.
   */
  static SnapshotPolicy everyBytes(long number) {
    Checks.argument(number > 0, "the number of bytes between snapshots must be at least 1");
    return (_, bytes) -> bytes >= number;
  }
}
