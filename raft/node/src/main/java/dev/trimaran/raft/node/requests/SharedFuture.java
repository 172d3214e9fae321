package dev.trimaran.raft.node.requests;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands out a long-lived future, such as the end of a node, to callers that must not complete it. A
 * {@link CompletableFuture#copy} for each caller would stay reachable until the original completes,
 * so a caller that polls would fill the heap.
 */
public final class SharedFuture<T extends @Nullable Object> {

  private final CompletableFuture<T> source;
  private final View<T> view = new View<>();

  public SharedFuture(CompletableFuture<T> source) {
    this.source = source;
    var _ = source.copy().whenComplete(view::follow);
  }

  /** Returns a future with the outcome of the source. No caller can affect that of another. */
  public CompletableFuture<T> get() {
    // The view completes a moment after the source.
    return source.isDone() ? source.copy() : view;
  }

  /** The methods that complete a future have no effect, or apply to a copy that they return. */
  private static final class View<T extends @Nullable Object> extends CompletableFuture<T> {
    void follow(T value, @Nullable Throwable failure) {
      var _ = failure == null ? super.complete(value) : super.completeExceptionally(failure);
    }

    @Override
    public boolean complete(@Nullable T value) {
      return false;
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
      return false;
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      return false;
    }

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
      return copy().orTimeout(timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
      return copy().completeOnTimeout(value, timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
      return copy().completeAsync(supplier, executor);
    }
  }
}
