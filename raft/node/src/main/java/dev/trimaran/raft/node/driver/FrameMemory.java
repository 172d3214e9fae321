package dev.trimaran.raft.node.driver;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;

/**
 * Bounds the large frames from peers that wait in the driver's inbox. A frame that does not fit is
 * dropped, and Raft sends its content again. This class is thread-safe.
 *
 * <p>Replication must continue on a full node, so a few frames of the usual size are always
 * accepted. For a larger frame, this class claims the memory first, which makes the other pools
 * free theirs, and accepts a later copy of the frame.
 */
final class FrameMemory implements AutoCloseable {

  /** Smaller frames are limited by the senders' windows and the capacity of the inbox. */
  private static final int MIN_COUNTED_BYTES = 16 << 10;

  private static final long ALWAYS_ACCEPTED_BYTES = 4 << 20;

  private final MemoryPool pool;
  private final Reservation queued;
  private final Reservation claim;
  private final int claimWaitTicks;
  private int claimTicks;

  /**
   * Creates the limit.
   *
   * @param claimWaitTicks the time that the other pools have to free memory
   */
  FrameMemory(MemoryAccount account, int claimWaitTicks) {
    pool = account.pool(Purpose.RAFT);
    queued = pool.newReservation();
    claim = pool.newReservation();
    this.claimWaitTicks = claimWaitTicks;
  }

  /** Returns whether to decode and queue a frame. If so, {@link #release} must follow. */
  boolean admit(int bytes) {
    return bytes < MIN_COUNTED_BYTES || admitLarge(bytes);
  }

  void release(int bytes) {
    if (bytes >= MIN_COUNTED_BYTES) {
      queued.release(bytes);
    }
  }

  /** Gives up a claim whose frame has not come again. */
  synchronized void tick() {
    if (claim.bytes() > 0) {
      claimTicks++;
      if (claimTicks > 5L * claimWaitTicks) {
        claim.set(0);
      }
    }
  }

  private synchronized boolean admitLarge(int bytes) {
    long decodingBytes = 2L * bytes; // the frame and its decoded copy
    if (queued.bytes() + bytes <= ALWAYS_ACCEPTED_BYTES || decodingBytes <= pool.availableBytes()) {
      queued.add(bytes);
      return true;
    }
    if (queued.bytes() == 0 && claim.bytes() == 0) {
      claim.set(decodingBytes);
      claimTicks = 0;
    } else if (queued.bytes() == 0 && (pool.excessBytes() == 0 || claimTicks >= claimWaitTicks)) {
      claim.set(0);
      queued.add(bytes);
      return true;
    }
    pool.countDenial();
    return false;
  }

  @Override
  public void close() {
    queued.close();
    claim.close();
  }
}
