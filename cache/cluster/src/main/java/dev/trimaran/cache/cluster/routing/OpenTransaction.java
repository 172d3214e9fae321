package dev.trimaran.cache.cluster.routing;

/**
 * The watched keys and queued commands of a connection, as known to the node that holds it. This
 * determines where {@code EXEC} must run.
 */
final class OpenTransaction {

  private long number;
  private int slot = RequestSlots.NONE;

  /** In an unsharded cluster, the value that {@link #slot} would have in a sharded one. */
  private int shardedSlot = RequestSlots.NONE;

  private int watches;
  private int watchEpoch;
  private boolean writes;
  private boolean needsConnection;
  private boolean hasUnsharedScripts;

  /** Returns a number that changes when a transaction ends. A proxy then clears its watches. */
  long number() {
    return number;
  }

  /**
   * Returns the slot of all watched and queued keys, or {@link RequestSlots#NONE}. A transaction
   * that began before the cluster was sharded can also have {@link RequestSlots#SEVERAL}.
   */
  int slot() {
    return slot;
  }

  int watches() {
    return watches;
  }

  /** Returns whether keys were watched under another primary, which may have missed changes. */
  boolean hasWatchesBefore(int epoch) {
    return watches > 0 && watchEpoch != epoch;
  }

  boolean writes() {
    return writes;
  }

  /** Returns whether a queued command can run only on the node that holds the connection. */
  boolean needsConnection() {
    return needsConnection;
  }

  void watched(int inSlot, int epoch) {
    slot = inSlot;
    watchEpoch = watches++ == 0 ? epoch : watchEpoch;
  }

  void queued(int inSlot, boolean mayWrite, boolean onConnection) {
    slot = inSlot;
    writes |= mayWrite;
    needsConnection |= onConnection;
  }

  /** Adds a command's slot to {@link #shardedSlot}. Returns whether it is the first to conflict. */
  boolean crossesSlots(int ofCommand) {
    int before = shardedSlot;
    shardedSlot = RequestSlots.join(before, ofCommand);
    return shardedSlot != before && shardedSlot == RequestSlots.SEVERAL;
  }

  void divided() {
    slot = shardedSlot;
  }

  void queuedScriptLoad() {
    hasUnsharedScripts = true;
  }

  /**
   * Returns whether a queued {@code SCRIPT LOAD} has yet to be sent to the other nodes. It returns
   * true only once, because an {@code EXEC} that must wait is offered again at every flush.
   */
  boolean takeUnsharedScripts() {
    boolean had = hasUnsharedScripts;
    hasUnsharedScripts = false;
    return had;
  }

  void end() {
    number++;
    slot = RequestSlots.NONE;
    shardedSlot = RequestSlots.NONE;
    watches = 0;
    writes = false;
    needsConnection = false;
    hasUnsharedScripts = false;
  }
}
