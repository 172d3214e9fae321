package dev.trimaran.testcluster.engine;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The timers of delayed requests. A request that outlived its test would change the next test's
 * data.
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

  void dropAll() {
    pending.forEach(timer -> timer.complete(false));
  }
}
