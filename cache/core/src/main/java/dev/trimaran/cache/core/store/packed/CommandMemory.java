package dev.trimaran.cache.core.store.packed;

/**
 * The temporary memory of one running command. A command declares whatever grows with the data
 * before it allocates that memory, and before its first change. The methods throw the {@code OOM}
 * error if the memory does not fit, except for a replicated or replayed command.
 *
 * <p>The total has two parts: the sum of all calls of {@link #reserve}, and the size of one growing
 * result, which {@link #resizeResult} replaces.
 */
public final class CommandMemory {

  /** The node's account is updated in steps of this size. */
  private static final long STEP_BYTES = 64 << 10;

  private final ValueLimits limits;
  private long reservedBytes;
  private long resultBytes;

  /** The bytes counted in the node's account. */
  private long heldBytes;

  public CommandMemory(ValueLimits limits) {
    this.limits = limits;
  }

  /** Returns false for a replicated or replayed command, which may skip costly measurements. */
  public boolean isLimited() {
    return !limits.isReplaying();
  }

  /** Reserves more bytes until the command ends. */
  public void reserve(long bytes) {
    reservedBytes += bytes;
    update();
  }

  /** Reserves memory for the copies that the log and the replicas need of a change record. */
  public void reserveJournal(long recordBytes) {
    reserve(recordBytes * limits.journalCopies());
  }

  /** Returns a copy of the bytes, which stays reserved until the command ends. */
  public byte[] copy(View bytes) {
    reserve(Bytes.OBJECT_HEADER + Bytes.ARRAY_HEADER + Bytes.padded(bytes.length()));
    return bytes.copy();
  }

  /** Sets the size that the result under construction is about to have. */
  public void resizeResult(long bytes) {
    resultBytes = bytes;
    update();
  }

  /** Releases all memory. */
  public void release() {
    reservedBytes = 0;
    resultBytes = 0;
    hold(0);
  }

  private void update() {
    long bytes = reservedBytes + resultBytes;
    if (bytes <= ValueLimits.UNCHECKED_BYTES) {
      hold(0);
    } else if (Math.abs(bytes - heldBytes) > STEP_BYTES) {
      if (bytes > heldBytes && isLimited()) {
        if (!limits.hasRoom(bytes - heldBytes)) {
          throw ValueLimits.noRoom(bytes);
        }
        limits.checkReplicas(bytes);
      }
      hold(bytes);
    }
  }

  private void hold(long bytes) {
    if (bytes != heldBytes) {
      limits.hold(bytes - heldBytes);
      heldBytes = bytes;
    }
  }
}
