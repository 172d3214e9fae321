package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;

/**
 * Observes event handlers, for metrics and tracing. The inherited methods receive the handler's
 * name, its {@linkplain WorkerStatus#lag lag} and its number of stuck streams. A listener must be
 * thread-safe.
 */
public interface HandlerListener extends ProcessListener {

  /** A call that has not been made yet. */
  @FunctionalInterface
  interface Invocation {
    /** Makes the call. */
    void proceed() throws Exception;
  }

  /**
   * Wraps each call, which this method must make once. {@link EventContext#current} has the event's
   * correlation ID and trace context. An exception from this method counts as a failure of the
   * call.
   */
  default void around(HandlerCall call, Invocation invocation) throws Exception {
    invocation.proceed();
  }
}
