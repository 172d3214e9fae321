package dev.trimaran.cache.node.execution;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.Platform;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * Shares an embedded cache between the event loop and the application's threads, the
 * <em>callers</em>.
 *
 * <ol>
 *   <li>A thread holds the write lock for each request that it runs, so a transaction or script is
 *       atomic for readers.
 *   <li>A reader normally takes no lock. It reads optimistically, and then checks that no thread
 *       has taken the write lock in the meantime.
 *   <li>A command also writes to the log's buffers and to the replies of other clients. The event
 *       loop therefore does all of its work in {@linkplain #exclusively exclusive sections}, which
 *       keep out the commands of callers, but not readers.
 *   <li>The event loop has priority. A caller that does not get the lock soon sends its request to
 *       the event loop, whose queue is fair, so neither side starves.
 * </ol>
 *
 * <p>Writers retry instead of joining the lock's queue. A virtual thread at the head of that queue
 * would block all others for as long as it has no carrier thread.
 *
 * <p>Until {@link #share} is called, the store has no callers, and locking does nothing.
 */
public final class StoreLock {

  /** The reads that need no command. */
  public enum Reads {
    NONE,
    HITS,
    HITS_AND_MISSES
  }

  /** Decides what callers may do. */
  public interface Sharing {
    /** Called at the start of each exclusive section. */
    void entered();

    /** Returns whether callers may run commands. Called at the end of each exclusive section. */
    boolean allowsCommands();

    /** Called before the write lock is released. */
    Reads allowedReads();
  }

  /**
   * How often a thread retries before it parks. The lock is usually held for less than a
   * microsecond, while parking and waking a thread takes several.
   */
  private static final int MAX_SPINS = 256;

  private static final long PARK_NANOS = 20_000;

  /** How often a thread yields instead of parking, which takes a millisecond or more on Windows. */
  private static final int YIELDS = Platform.isWindows() ? 64 : 0;

  /** A caller parks twice before it gives up. */
  private static final int MAX_CALLER_ATTEMPTS = 3 * MAX_SPINS;

  private final StampedLock lock = new StampedLock();
  private @Nullable Sharing sharing;

  /** How often the holder of the write lock has taken it. */
  private int depth;

  private long writeStamp;

  /** Guarded by the lock. */
  private Reads allowedReads = Reads.NONE;

  private volatile boolean allowsCommands;

  /**
   * Whether the event loop is in an exclusive section. The event loop sets this flag and then
   * checks the lock, and a caller takes the lock and then checks this flag, so one always sees the
   * other.
   */
  private volatile boolean exclusive;

  /** Holds back new readers, because {@link StampedLock} would let them starve a writer. */
  private volatile boolean writerWaiting;

  /** Lets callers use the store. Must be called before the event loop uses the lock. */
  public void share(Sharing rules) {
    StackProbe.hasRoom(); // Initializes the class before a stack is nearly full.
    sharing = rules;
  }

  public boolean isShared() {
    return sharing != null;
  }

  /** Runs work of the event loop while no caller runs a command. Calls may be nested. */
  public void exclusively(Runnable work) {
    Sharing rules = sharing;
    if (rules == null || exclusive) {
      work.run();
      return;
    }
    exclusive = true;
    try {
      for (int attempt = 1; lock.isWriteLocked(); attempt++) {
        pause(attempt);
      }
      rules.entered();
      work.run();
    } finally {
      allowsCommands = rules.allowsCommands();
      exclusive = false;
    }
  }

  /** Takes the write lock, which is reentrant. Must be called in an exclusive section. */
  public void lock() {
    if (sharing == null) {
      return;
    }
    Checks.that(exclusive, "the event loop must be in an exclusive section");
    if (depth == 0) {
      long stamp = tryWriteLock();
      for (int attempt = 1; stamp == 0; attempt++) {
        pause(attempt);
        stamp = tryWriteLock();
      }
      writeStamp = stamp;
    }
    depth++;
  }

  /** Takes the write lock for a caller. Returns false if the event loop must run its request. */
  public boolean tryLockAsCaller() {
    if (!StackProbe.hasRoom()) {
      return false;
    }
    for (int attempt = 1; attempt < MAX_CALLER_ATTEMPTS && allowsCommands; attempt++) {
      long stamp = exclusive ? 0 : tryWriteLock();
      if (stamp != 0) {
        if (!exclusive && allowsCommands) {
          writeStamp = stamp;
          depth = 1;
          return true;
        }
        lock.unlockWrite(stamp);
      }
      pause(attempt);
    }
    writerWaiting = false;
    return false;
  }

  private long tryWriteLock() {
    long stamp = lock.tryWriteLock();
    boolean waitsForReaders = stamp == 0 && lock.isReadLocked();
    if (writerWaiting != waitsForReaders) {
      writerWaiting = waitsForReaders;
    }
    return stamp;
  }

  private static void pause(int attempt) {
    if (attempt % MAX_SPINS != 0) {
      Thread.onSpinWait();
    } else if (attempt <= YIELDS * MAX_SPINS) {
      Thread.yield();
    } else {
      LockSupport.parkNanos(PARK_NANOS);
    }
  }

  /** Releases the write lock. */
  public void unlock() {
    Sharing rules = sharing;
    if (rules == null) {
      return;
    }
    depth--;
    if (depth == 0) {
      try {
        Reads reads = rules.allowedReads();
        if (reads != allowedReads) {
          allowedReads = reads;
        }
      } finally {
        lock.unlockWrite(writeStamp);
      }
    }
  }

  /** Runs a change under the write lock. Must be called in an exclusive section. */
  public void locked(Runnable change) {
    lock();
    try {
      change.run();
    } finally {
      unlock();
    }
  }

  /** Evaluates {@link Sharing#allowedReads} again. Must be called in an exclusive section. */
  public void refresh() {
    lock();
    unlock();
  }

  Reads allowedReads() {
    return allowedReads;
  }

  /** Returns a stamp for {@link #validate}, or 0 if a thread holds the write lock. */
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
