package dev.trimaran.cache.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A helper for waiting on a {@link CompletableFuture}. */
final class Futures {

  private Futures() {}

  /** Returns the result of a future, or rethrows its exception unwrapped. */
  static <T> T join(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw e;
      }
    }
  }
}
