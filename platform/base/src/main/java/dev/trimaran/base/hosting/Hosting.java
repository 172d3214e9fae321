package dev.trimaran.base.hosting;

import java.util.function.LongSupplier;

/** Reports whether this code owns its JVM, or was loaded by a {@link ServerLoader}. */
public final class Hosting {

  private Hosting() {}

  /** Returns whether this code is a guest, which uses daemon threads and no native transport. */
  public static boolean isGuest() {
    // The loader's class belongs to the program's copy of this module, so only JDK types can match.
    return Hosting.class.getClassLoader() instanceof LongSupplier;
  }

  /** Returns the heap size from which to derive limits: a guest's budget, or the whole heap. */
  public static long heapBytes() {
    return Hosting.class.getClassLoader() instanceof LongSupplier budget
        ? budget.getAsLong()
        : Runtime.getRuntime().maxMemory();
  }
}
