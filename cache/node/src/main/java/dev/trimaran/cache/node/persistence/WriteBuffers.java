package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.cache.core.model.CommandException;
import org.jspecify.annotations.Nullable;

/**
 * Counts and limits the bytes that wait for the disk. The limits are fractions of {@link
 * #budgetBytes}, which follows the node's free memory.
 *
 * <ul>
 *   <li>With an eighth in the log's buffers, replies wait for the disk.
 *   <li>With half, a write runs only if the account has room for it, and a replica accepts no data.
 *   <li>With a quarter in a snapshot's buffers, the event loop waits for the disk.
 * </ul>
 */
public final class WriteBuffers {

  /** The log's size is published in steps, so that small writes do not touch the account. */
  private static final long STEP_BYTES = 256 << 10;

  private static final long MAX_BEHIND_BYTES = 64L << 20;
  private static final long MIN_SNAPSHOT_BYTES = 4L << 20;

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final Reservation log;

  /** Disk threads release this reservation. */
  final Reservation snapshot;

  private long logBytes;

  public WriteBuffers(MemoryAccount account) {
    this.account = account;
    pool = account.pool(Purpose.CACHE_REPLICATION);
    log = pool.newReservation();
    snapshot = pool.newReservation();
  }

  /** Returns the memory for replication and persistence: at least a quarter of the work share. */
  public static long budgetBytes(MemoryAccount account) {
    return Math.max(
        Part.CACHE_WRITE_BUFFERS.of(account.plan().workBytes()),
        account.pool(Purpose.CACHE_REPLICATION).allowanceBytes());
  }

  /** Counts bytes that were appended to the log or, if negative, that have been written. */
  void addToLog(long bytes) {
    long stepsBefore = logBytes / STEP_BYTES;
    logBytes += bytes;
    if (logBytes / STEP_BYTES != stepsBefore) {
      log.set(logBytes / STEP_BYTES * STEP_BYTES);
    }
  }

  public boolean isLogBehind() {
    return logBytes > STEP_BYTES && logBytes > Math.min(MAX_BEHIND_BYTES, budgetBytes(account) / 8);
  }

  public boolean isLogOverflowing() {
    return exceedsLogLimit(logBytes);
  }

  private boolean exceedsLogLimit(long bytes) {
    return bytes > STEP_BYTES && bytes > Math.min(4 * MAX_BEHIND_BYTES, budgetBytes(account) / 2);
  }

  /**
   * Reserves the memory for a snapshot's copy of a value. Returns null if the copy would take more
   * than half of the free memory, which clients need too.
   */
  @Nullable Reservation tryReserveCopy(long bytes) {
    Reservation copy = pool.newReservation();
    if (!copy.tryReserve(2 * bytes)) {
      return null;
    }
    copy.release(bytes);
    return copy;
  }

  boolean isSnapshotBehind() {
    return snapshot.bytes() > MIN_SNAPSHOT_BYTES && snapshot.bytes() > budgetBytes(account) / 4;
  }

  /**
   * Throws the error reply if there is no memory to log a request.
   *
   * @param growsData whether the store may need as much again. Other commands, such as deletions,
   *     may use the account's reserve.
   */
  public void admit(long requestBytes, boolean growsData) {
    if (!exceedsLogLimit(logBytes + requestBytes)) {
      return;
    }
    long needed = growsData ? 2L * requestBytes : requestBytes;
    // Growth counts as a large reservation, so that a slow disk leaves memory for small reads.
    boolean fits;
    try (Reservation trial = pool.newReservation()) {
      fits =
          growsData
              ? trial.tryReserve(needed + MemoryPool.SMALL_BYTES)
              : trial.tryReserveEssential(needed);
    }
    if (!fits) {
      throw new CommandException(
          "OOM too many writes are waiting for the append-only log: " + pool.describeLimit());
    }
  }
}
