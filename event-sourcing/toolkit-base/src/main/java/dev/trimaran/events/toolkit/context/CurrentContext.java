package dev.trimaran.events.toolkit.context;

import java.util.Objects;

/**
 * Holds each thread's context on Java 21 to 24. The version for later JDKs is in {@code
 * src/main/java25}.
 */
final class CurrentContext<T> {

  static final CurrentContext<EventContext> EVENT = new CurrentContext<>(EventContext.NONE);
  static final CurrentContext<Metadata> METADATA = new CurrentContext<>(Metadata.NONE);

  private final ThreadLocal<T> current = new ThreadLocal<>();
  private final T none;

  private CurrentContext(T none) {
    this.none = none;
  }

  T get() {
    return Objects.requireNonNullElse(current.get(), none);
  }

  <R, X extends Throwable> R call(T context, ContextScope.Operation<? extends R, X> work) throws X {
    T outer = current.get();
    current.set(context);
    try {
      return work.call();
    } finally {
      if (outer == null) {
        current.remove();
      } else {
        current.set(outer);
      }
    }
  }
}
