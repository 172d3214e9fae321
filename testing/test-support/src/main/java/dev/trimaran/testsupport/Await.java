package dev.trimaran.testsupport;

import dev.trimaran.testsupport.runner.ThreadStacks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.ThrowingRunnable;
import org.awaitility.core.TimeoutEvent;

/**
 * Waits for the work of other threads and processes. Conditions run on the calling thread, and an
 * exception ends the wait.
 */
public final class Await {

  /** Long enough for an overloaded machine. Only a failing test waits this long. */
  public static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final long MAX_POLL_INTERVAL_MS = 200;

  private static final ConditionEvaluationListener<Object> SAVE_STACKS =
      new ConditionEvaluationListener<>() {
        @Override
        public void conditionEvaluated(EvaluatedCondition<Object> condition) {}

        @Override
        public void onTimeout(TimeoutEvent timeout) {
          ThreadStacks.save(timeout.getDescription());
        }
      };

  private Await() {}

  /** Waits until the condition holds. */
  public static void until(String description, Callable<Boolean> condition) {
    that(description).until(condition);
  }

  /** Waits until the probe finds a value, and returns the value. */
  public static <T> T value(String description, Callable<Optional<T>> probe) {
    return that(description).until(probe, Optional::isPresent).orElseThrow();
  }

  /** Waits until the assertions pass, and otherwise throws the last assertion error. */
  public static void asserted(ThrowingRunnable assertions) {
    try {
      that("the assertions pass").untilAsserted(assertions);
    } catch (ConditionTimeoutException e) {
      if (e.getCause() instanceof AssertionError wrongValue) {
        throw wrongValue;
      }
      throw e;
    }
  }

  /** Returns a wait to customize, such as with {@code ignoreExceptionsInstanceOf}. */
  public static ConditionFactory that(String description) {
    return Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollInSameThread()
        .conditionEvaluationListener(SAVE_STACKS)
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(
            (polls, previous) -> Duration.ofMillis(Math.clamp(polls, 1, MAX_POLL_INTERVAL_MS)));
  }

  /**
   * Lets real time pass, to pace a load or to give a fault its duration. A test must pass however
   * much or little happens in the meantime.
   */
  public static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
