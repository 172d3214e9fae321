package dev.trimaran.testsupport;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.IntConsumer;

/**
 * Detects quadratic work in code whose operations a test cannot count. It compares two CPU times of
 * the calling thread, so the speed of the machine cancels out, and waiting for a core or the
 * garbage collector does not count.
 */
public final class Growth {
  private static final int PARTS = 200;

  /** Linear work has a ratio near 1, and quadratic work approaches {@link #PARTS}. */
  private static final int MAX_RATIO = 10;

  /** Windows advances a thread's CPU time in steps of this size. */
  private static final long RESOLUTION_NANOS = 16_000_000;

  /** The JIT compiler can distort a single comparison. */
  private static final int MAX_COMPARISONS = 3;

  private Growth() {}

  /**
   * Asserts that one large input costs about as much as many small inputs of the same total size.
   *
   * @param size a size at which quadratic work would take seconds
   * @param work processes a new input of the given size on the calling thread
   */
  public static void assertLinear(int size, IntConsumer work) {
    long ratio = 0;
    for (int i = 0; i < MAX_COMPARISONS; i++) {
      long inParts = cpuNanos(PARTS, size / PARTS, work) + RESOLUTION_NANOS;
      ratio = cpuNanos(1, size, work) / inParts;
      if (ratio < MAX_RATIO) {
        return;
      }
    }
    throw new AssertionError(
        "an input of size " + size + " costs " + ratio + " times as much as its parts");
  }

  private static long cpuNanos(int repetitions, int size, IntConsumer work) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    if (before < 0) {
      throw new IllegalStateException("the JVM does not measure the CPU time of this thread");
    }
    for (int i = 0; i < repetitions; i++) {
      work.accept(size);
    }
    return threads.getCurrentThreadCpuTime() - before;
  }
}
