package dev.trimaran.server.cluster;

import dev.trimaran.testsupport.Await;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Overlaps steps that mostly wait, such as the starts of several nodes. */
public final class Concurrently {

  private Concurrently() {}

  /** The step to run for one item. */
  @FunctionalInterface
  public interface Step<T> {
    void run(T item) throws Exception;
  }

  /** Runs each step on its own thread and waits for all of them. Any failure fails the call. */
  public static <T> void forEach(Collection<T> items, Step<T> step) {
    CompletableFuture.allOf(
            items.stream().map(item -> start(item, step)).toArray(CompletableFuture[]::new))
        .join();
  }

  private static <T> CompletableFuture<Void> start(T item, Step<T> step) {
    Runnable task =
        () -> {
          try {
            step.run(item);
          } catch (Exception e) {
            throw new CompletionException(e);
          }
        };
    return CompletableFuture.runAsync(task, Thread.ofPlatform().daemon()::start)
        .orTimeout(2 * Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
