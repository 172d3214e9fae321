package dev.trimaran.usage.applications;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.awaitility.core.ConditionFactory;

final class Retries {

  private Retries() {}

  /** Repeats an action until it throws no exception, as the caller of a service would. */
  static <T> T retry(Callable<T> action) {
    return eventually().until(action, result -> true);
  }

  static void retry(Runnable action) {
    retry(Executors.callable(action, true));
  }

  static ConditionFactory eventually() {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions();
  }
}
