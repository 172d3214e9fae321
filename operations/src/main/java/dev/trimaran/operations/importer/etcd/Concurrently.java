package dev.trimaran.operations.importer.etcd;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Runs blocking requests on virtual threads, so that the target can commit them in groups. */
final class Concurrently {

  static final int MAX_REQUESTS = 32;

  private Concurrently() {}

  /**
   * Runs the action for each item. After a failure, interrupts the remaining actions and throws the
   * failure. In either case, no action is still running when this method ends.
   */
  static <T> void forEach(Collection<T> items, Consumer<T> action) {
    Deque<CompletableFuture<Void>> running = new ArrayDeque<>();
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      for (T item : items) {
        while (running.size() == MAX_REQUESTS
            || !running.isEmpty() && running.getFirst().isDone()) {
          running.removeFirst().join();
        }
        running.add(CompletableFuture.runAsync(() -> action.accept(item), threads));
      }
      running.forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      threads.shutdownNow();
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      threads.close();
    }
  }
}
