package dev.trimaran.server.differential;

import java.util.Set;
import java.util.TreeSet;

/**
 * The generator's view of the store, built only from the first server's replies. A seed reproduces
 * its operations as long as that server returns the same replies.
 */
final class KnownState {
  long revision = 1;
  long compacted = -1;
  long chosenLeases;
  final Set<Long> leases = new TreeSet<>();
  final Set<Long> watches = new TreeSet<>();

  /** Returns whether a range request at this revision is certain to be accepted. */
  boolean keeps(long ofRevision) {
    return ofRevision == 0 || (ofRevision >= Math.max(1, compacted) && ofRevision <= revision);
  }
}
