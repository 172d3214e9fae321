package dev.trimaran.cache.cluster.model;

import dev.trimaran.cache.core.model.CommandException;

/**
 * The kinds of records in the append-only log and the snapshots of a cluster node. Every record
 * starts with the code of its kind and the number of its shard. A replica logs a {@link #UNIT} or
 * an {@link #ENTRY} exactly as it arrived from the primary.
 */
public enum RecordKind {
  /** The effects of one request: the previous version, its version, its time, and the effects. */
  UNIT(1),
  /** A version, and requests that create, extend or delete an entry with that version. */
  ENTRY(2),
  /** A version from which units follow. The replica is incomplete until {@link #END}. */
  BEGIN(3),
  /** The replica is complete. */
  END(4),
  /** The replica has been deleted. */
  DROP(5),
  /** The ID of the cluster that the following records belong to, and its shard count. */
  CLUSTER(6);

  private static final RecordKind[] ALL = values();

  private final int code;

  RecordKind(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Writes the start of a record of this kind. */
  public Wire begin(Wire out, int shard) {
    return out.number(code).number(shard);
  }

  /**
   * Reads the kind at the start of a record.
   *
   * @throws CommandException if this release does not know the kind
   */
  public static RecordKind read(WireReader in) {
    int code = in.small();
    for (RecordKind kind : ALL) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw new CommandException("ERR unknown record kind " + code);
  }
}
