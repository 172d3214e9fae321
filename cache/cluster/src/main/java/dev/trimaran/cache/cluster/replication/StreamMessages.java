package dev.trimaran.cache.cluster.replication;

/**
 * The kinds of messages in a stream. The first five change what a node holds, and its append log
 * and snapshots keep them as they came. Each begins with its kind and its virtual node.
 */
final class StreamMessages {

  /** The version before, its version, its time, effects. */
  static final int UNIT = 1;

  /** A version, and the requests that make an entry of that version, or remove one. */
  static final int ENTRY = 2;

  /** A version from which units follow; the copy is not whole until {@link #END}. */
  static final int BEGIN = 3;

  static final int END = 4;

  /** An epoch; the copy goes. */
  static final int DROP = 5;

  /** On disk alone: the id of the cluster that the following belong to, and its virtual nodes. */
  static final int CLUSTER = 6;

  /** A stamp, then virtual node, epoch and token of each that the sender is the primary of. */
  static final int PROBE = 7;

  /** A token; the copy answers with {@link #SUMS}. */
  static final int COMPARE = 8;

  /** That token, and a checksum of keys and versions for each range. */
  static final int SUMS = 9;

  /** A range; its entries from before the resync go. */
  static final int CLEAR = 10;

  /** A range, and its checksum with values at this place of the stream. */
  static final int CHECK = 11;

  /** A database, a key, and its version at this place of the stream; 0 where it is absent. */
  static final int VERIFY = 12;

  private StreamMessages() {}
}
