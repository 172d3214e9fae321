package dev.trimaran.events.toolkit.process;

import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * Distinguishes two kinds of exception that a decider can throw: a deliberate rejection of a
 * command, and a symptom of a bug. A command that failed because of a bug must not be recorded as
 * rejected, because it may succeed once the bug is fixed.
 */
final class ProgrammingErrors {

  private static final List<Class<? extends RuntimeException>> ALWAYS_BUGS =
      List.of(
          NullPointerException.class,
          ClassCastException.class,
          IndexOutOfBoundsException.class,
          ArithmeticException.class,
          ArrayStoreException.class,
          NegativeArraySizeException.class,
          ConcurrentModificationException.class,
          MatchException.class);

  /**
   * Exception types that indicate a bug only if the JDK or Kotlin's library threw the exception.
   * Application code may throw the same types deliberately to reject a command.
   */
  private static final List<Class<? extends RuntimeException>> BUGS_IF_THROWN_BY_JDK =
      List.of(NoSuchElementException.class, UnsupportedOperationException.class);

  /** These are named, because Kotlin is not a dependency. */
  private static final Set<String> KOTLIN_BUGS =
      Set.of("kotlin.UninitializedPropertyAccessException", "kotlin.NoWhenBranchMatchedException");

  private ProgrammingErrors() {}

  static boolean isBug(RuntimeException thrown) {
    return ALWAYS_BUGS.stream().anyMatch(type -> type.isInstance(thrown))
        || KOTLIN_BUGS.contains(thrown.getClass().getName())
        || (BUGS_IF_THROWN_BY_JDK.stream().anyMatch(type -> type.isInstance(thrown))
            && isThrownByJdk(thrown));
  }

  private static boolean isThrownByJdk(RuntimeException thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return trace.length > 0 && trace[0].getClassName().matches("(java|kotlin)\\..*");
  }
}
