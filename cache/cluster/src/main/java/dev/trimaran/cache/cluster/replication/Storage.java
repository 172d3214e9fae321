package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.DiskState;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The port to the append log and the snapshots of a node in a cluster. */
public interface Storage {

  /** Appends a record to the log, if one is kept; its bytes are valid until this returns. */
  void append(byte[] record, int offset, int length);

  /** Returns the current state of the disk. */
  DiskState diskState();

  /** Returns the number of records appended so far. */
  long appended();

  /**
   * Returns whether the given number of records is as durable as the fsync policy requires. If not,
   * the node gets a flush when the log advances.
   */
  boolean isLogged(long records);

  /** Returns whether a log is kept. */
  boolean isLogging();

  /**
   * Returns whether writers should wait because of the backlog of a slow disk. If so, the node gets
   * a flush when the log advances.
   */
  boolean isBehind();

  /** Returns whether the memory for records that wait for a slow or full disk is used up. */
  boolean isOverflowing();

  /** Whether a snapshot is being taken. It sees only changes by effects, so no resync runs then. */
  boolean isTakingSnapshot();

  /** Entries have gone by other means than effects: a running snapshot begins again. */
  void replaced();

  /**
   * Returns a test of whether the records appended so far are synced to disk, or null if no log is
   * kept. A failed test starts a sync.
   */
  @Nullable BooleanSupplier syncBarrier();

  /**
   * Returns a test of whether the records appended so far are in a snapshot or a synced log. It
   * also passes if the node is configured to keep neither.
   */
  BooleanSupplier saveBarrier();

  /** Starts the snapshot that {@link #saveBarrier} needs, if that is possible now. */
  void save();

  /** Cancels a snapshot that {@link #save} has started, if it would delay a resync. */
  void cancelSave();
}
