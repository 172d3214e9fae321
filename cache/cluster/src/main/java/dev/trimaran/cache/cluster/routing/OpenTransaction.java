package dev.trimaran.cache.cluster.routing;

/** What the node of a connection knows of its open transaction: where it must run. */
final class OpenTransaction {

  /** Changes whenever one ends; a proxy client then forgets what it has watched. */
  long number;

  /** Of all that is watched or queued. */
  int slot = RequestSlots.NONE;

  int watches;

  /** The epoch of the first {@code WATCH}: a later one counts as a change of every watched key. */
  int epoch;

  boolean writes;
  boolean needsConnection;

  void watched(int inSlot, int inEpoch) {
    slot = inSlot;
    epoch = watches++ == 0 ? inEpoch : epoch;
  }

  void end() {
    number++;
    slot = RequestSlots.NONE;
    watches = 0;
    writes = false;
    needsConnection = false;
  }
}
