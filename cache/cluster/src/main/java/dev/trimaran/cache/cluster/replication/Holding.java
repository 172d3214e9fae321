package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import org.jspecify.annotations.Nullable;

/** What this node has of one virtual node, as its primary or as a copy. */
public final class Holding {

  final int vnode;

  /** Whether it has every entry as it was at {@link #last}. */
  boolean whole;

  /** The version of its last unit; 0 where it has nothing. */
  long last;

  /** It takes nothing of earlier epochs. */
  int promised;

  /** The primary that has probed it last, its epoch, and when. */
  @Nullable Peer primary;

  int epoch;
  long probedMs;

  /** The version at which the running resync has begun; 0 where none runs. */
  long resyncFrom;

  /** The checksums for a resync that has not begun. */
  @Nullable RangeSums sums;

  /** The stamp of the last probe, and whether the copy was as that probe expected. */
  long stamp;

  boolean agrees;

  Holding(int vnode) {
    this.vnode = vnode;
  }

  public boolean isWhole() {
    return whole;
  }

  public long last() {
    return last;
  }

  /** Whether units go on from {@link #last}. */
  boolean takesUnits() {
    return sums == null && (whole || resyncFrom != 0);
  }

  /** Ends a resync that is under way; a later one finds what has arrived by the checksums. */
  void interrupt() {
    resyncFrom = 0;
    sums = null;
  }
}
