package dev.trimaran.events.toolkit.context;

import org.jspecify.annotations.NullUnmarked;

/** Runs code in an {@link EventContext}. */
public interface ContextScope {

  /**
   * Code that returns a result and may throw. Without the supertype, passing a lambda to {@code
   * call} would be ambiguous.
   */
  @FunctionalInterface
  @NullUnmarked // As with the JDK's interfaces, the result may be null.
  interface Operation<R, X extends Throwable> extends ScopedValue.CallableOp<R, X> {
    @Override
    R call() throws X;
  }

  /** Runs an operation in this context. */
  <R, X extends Throwable> R call(Operation<? extends R, X> work) throws X;

  /** Runs an operation in this context. */
  default <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
    Operation<R, X> operation = work::call;
    return call(operation);
  }
}
