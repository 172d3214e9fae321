package dev.trimaran.cache.node.execution;

import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;

/**
 * Separates the event loop's changes to the store from reads on other threads. The event loop holds
 * the write lock for one request at a time, so a transaction or script is atomic for readers. A
 * reader normally takes no lock: it reads optimistically, and then checks that the event loop has
 * not taken the write lock in the meantime.
 *
 * <p>Until {@link #share} is called, the store has no readers, and locking does nothing.
 */
public final class StoreLock {

  /**
   * How often a thread retries before it parks. The lock is usually held for less than a
   * microsecond, while parking and waking a thread takes several.
   */
  private static final int MAX_SPINS = 256;

  private final StampedLock lock = new StampedLock();
  private BooleanSupplier mayRead = () -> false;
  private boolean shared;

  /** The number of nested {@link #lock} calls. Used only on the event loop. */
  private int depth;

  private long writeStamp;

  /** The result of {@code mayRead} at the last {@link #unlock}. Guarded by the lock. */
  private boolean readable;

  /** Holds back new readers, because {@link StampedLock} would let them starve the event loop. */
  private volatile boolean writerWaiting;

  /**
   * Lets other threads read the store. Must be called before the event loop uses the lock.
   *
   * @param condition evaluated on the event loop after each change. While it is false, readers must
   *     send their requests to the event loop
   */
  public void share(BooleanSupplier condition) {
    mayRead = condition;
    shared = true;
  }

  /** Takes the write lock, which is reentrant. Must be called on the event loop. */
  public void lock() {
    if (shared && depth++ == 0) {
      long stamp = lock.tryWriteLock();
      writeStamp = stamp != 0 ? stamp : awaitWriteLock();
    }
  }

  private long awaitWriteLock() {
    writerWaiting = true;
    for (int i = 0; i < MAX_SPINS && lock.isReadLocked(); i++) {
      Thread.onSpinWait();
    }
    long stamp = lock.writeLock();
    writerWaiting = false;
    return stamp;
  }

  /** Releases the write lock. */
  public void unlock() {
    if (shared && --depth == 0) {
      readable = mayRead.getAsBoolean();
      lock.unlockWrite(writeStamp);
    }
  }

  /** Evaluates the condition of {@link #share} again. Must be called on the event loop. */
  public void refresh() {
    lock();
    unlock();
  }

  boolean isReadable() {
    return readable;
  }

  /** Returns a stamp for {@link #validate}, or 0 if the event loop holds the write lock. */
  long tryOptimisticRead() {
    return lock.tryOptimisticRead();
  }

  /** Returns whether the store is unchanged since the stamp was issued. */
  boolean validate(long stamp) {
    return lock.validate(stamp);
  }

  /** Takes the read lock, and returns the stamp for {@link #unlockRead}. */
  long readLock() {
    for (int i = 0; i < MAX_SPINS; i++) {
      long stamp = writerWaiting ? 0 : lock.tryReadLock();
      if (stamp != 0) {
        return stamp;
      }
      Thread.onSpinWait();
    }
    return lock.readLock();
  }

  void unlockRead(long stamp) {
    lock.unlockRead(stamp);
  }
}
