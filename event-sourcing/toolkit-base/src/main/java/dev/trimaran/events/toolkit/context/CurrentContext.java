package dev.trimaran.events.toolkit.context;

import java.util.Objects;

/**
 * Holds each thread's context on Java 21 to 24. The version for later JDKs is in {@code
 * src/main/java25}.
 */
final class CurrentContext {

  private static final ThreadLocal<EventContext> CURRENT = new ThreadLocal<>();

  private CurrentContext() {}

  static EventContext get() {
    return Objects.requireNonNullElse(CURRENT.get(), EventContext.NONE);
  }

  static <R, X extends Throwable> R call(
      EventContext context, ContextScope.Operation<? extends R, X> work) throws X {
    EventContext outer = CURRENT.get();
    CURRENT.set(context);
    try {
      return work.call();
    } finally {
      if (outer == null) {
        CURRENT.remove();
      } else {
        CURRENT.set(outer);
      }
    }
  }
}
