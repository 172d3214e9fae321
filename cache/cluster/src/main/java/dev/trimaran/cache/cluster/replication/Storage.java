package dev.trimaran.cache.cluster.replication;

/** The port to the append log and the snapshots of a node in a cluster. */
public interface Storage {

  /** Appends a record to the log, if one is kept; its bytes are valid until this returns. */
  void append(byte[] record, int offset, int length);

  /** Whether a snapshot is being taken. It sees only changes by effects, so no resync runs then. */
  boolean isTakingSnapshot();

  /** Entries have gone by other means than effects: a running snapshot begins again. */
  void replaced();
}
