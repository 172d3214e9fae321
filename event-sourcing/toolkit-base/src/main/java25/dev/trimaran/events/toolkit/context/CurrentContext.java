package dev.trimaran.events.toolkit.context;

/**
 * Holds each thread's context in a scoped value, which the subtasks of a structured task inherit.
 */
final class CurrentContext {

  private static final ScopedValue<EventContext> CURRENT = ScopedValue.newInstance();

  private CurrentContext() {}

  static EventContext get() {
    return CURRENT.orElse(EventContext.NONE);
  }

  static <R, X extends Throwable> R call(
      EventContext context, ContextScope.Operation<? extends R, X> work) throws X {
    return ScopedValue.where(CURRENT, context).call(work);
  }
}
