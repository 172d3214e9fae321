package dev.trimaran.base.memory;

import org.jspecify.annotations.Nullable;

/**
 * Lets a thread that must not wait for the disk attempt work that usually needs only memory. Only
 * the caches know whether they have a block or an entry, so they abandon the attempt before they
 * read from the disk. The caller then repeats the work on a thread that may wait.
 */
public final class MemoryOnly {

  private static final ScopedValue<Boolean> ATTEMPT = ScopedValue.newInstance();

  /** Work that has no side effects before its last read. */
  public interface Work<T, X extends Exception> {
    T run() throws X;
  }

  private static final class Abandoned extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Abandoned() {
      super("the data is not in memory", null, false, false);
    }
  }

  private MemoryOnly() {}

  /** Returns the result of the work, or null if the work needs the disk. */
  public static <T, X extends Exception> @Nullable T attempt(Work<T, X> work) throws X {
    try {
      return ScopedValue.where(ATTEMPT, true).call(work::run);
    } catch (Abandoned e) {
      return null;
    }
  }

  /** Returns whether the current thread must not wait for the disk. */
  public static boolean isAttempt() {
    return ATTEMPT.isBound();
  }

  /**
   * Abandons the current thread's attempt, if there is one. Call this method before reading a file,
   * and before taking a lock that another thread may hold while it reads one.
   */
  public static void beforeDiskRead() {
    if (isAttempt()) {
      throw new Abandoned();
    }
  }
}
