package dev.trimaran.events.toolkit.context;

/**
 * Holds each thread's context in a scoped value, which the subtasks of a structured task inherit.
 */
final class CurrentContext<T> {

  static final CurrentContext<EventContext> EVENT = new CurrentContext<>(EventContext.NONE);
  static final CurrentContext<Metadata> METADATA = new CurrentContext<>(Metadata.NONE);

  private final ScopedValue<T> current = ScopedValue.newInstance();
  private final T none;

  private CurrentContext(T none) {
    this.none = none;
  }

  T get() {
    return current.orElse(none);
  }

  <R, X extends Throwable> R call(T context, ContextScope.Operation<? extends R, X> work) throws X {
    return ScopedValue.where(current, context).call(work);
  }
}
