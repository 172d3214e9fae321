package dev.trimaran.operations.backup;

/** Decides whether a new copy is so small that it must not replace the previous copy. */
final class BackupLoss {

  private BackupLoss() {}

  /**
   * Returns whether the data has probably been wiped. Clients refill a wiped system at once, so a
   * test for an empty system would not suffice.
   *
   * @param before the size of the previous copy, in any unit
   * @param hasRestarted whether a cache has restarted since then, which may have cost its data
   */
  static boolean isLikely(long before, long now, boolean hasRestarted) {
    return now * (hasRestarted ? 2 : 10) < before;
  }
}
