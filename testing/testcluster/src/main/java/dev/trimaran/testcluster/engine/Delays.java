package dev.trimaran.testcluster.engine;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The timers of delayed requests, and the replies that are yet to be lost. A fault that outlived
 * its test would affect the next test.
 */
final class Delays {

  private final Set<CompletableFuture<Boolean>> pending = ConcurrentHashMap.newKeySet();

  /** Returns a future that yields true after the delay, or false if the request must be dropped. */
  CompletableFuture<Boolean> start(Duration delay) {
    var timer = new CompletableFuture<Boolean>();
    pending.add(timer);
    timer
        .completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS)
        .thenRun(() -> pending.remove(timer));
    return timer;
  }

  /**
   * Runs an action when requests are dropped, unless the returned future has been completed with
   * true.
   */
  CompletableFuture<Boolean> onDrop(Runnable action) {
    var finished = new CompletableFuture<Boolean>();
    pending.add(finished);
    finished.thenAccept(hasFinished -> {
      pending.remove(finished);
      if (!hasFinished) {
        action.run();
      }
    });
    return finished;
  }

  void dropAll() {
    pending.forEach(timer -> timer.complete(false));
  }
}
