package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.CallPlan.Step;
import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Injects the fault of one run into the request that repeats the planned call. */
final class CallFault {

  /**
   * How long a poll waits for its fault. The test's own call can equal a poll in every feature, so
   * equal requests that arrive meanwhile also fail. They are not retries, because the poll has had
   * no reply yet.
   */
  private static final Duration POLL_HOLD = Duration.ofMillis(50);

  private final CallMatcher matcher;
  private final Step step;
  private final Fault fault;
  private volatile @Nullable Call failed;
  private volatile @Nullable Call held;

  CallFault(CallPlan plan, Step step, EveryCallFails settings) {
    matcher = new CallMatcher(plan.calls());
    this.step = step;
    long millis =
        step.mode() == FailureMode.DELAY ? settings.delayMillis() : settings.outageMillis();
    fault = new Fault(step.mode(), Duration.ofMillis(millis));
  }

  /** Returns the last request into which the fault was injected. */
  Optional<Call> failed() {
    return Optional.ofNullable(failed);
  }

  Optional<Fault> apply(Call call, Request request, BooleanSupplier isActive) {
    // Only a Redis connection has a thread of its own, which can wait without delaying others.
    boolean holds = step.call().isPoll() && request.service() == Service.CACHE;
    synchronized (this) {
      Call poll = held;
      if (poll != null && poll.signature(Similarity.TEXT).equals(call.signature(Similarity.TEXT))) {
        failed = call;
        return Optional.of(fault);
      }
      if (matcher.match(call) != step.index() || !call.modes().contains(step.mode())) {
        return Optional.empty();
      }
      held = holds ? call : null;
    }
    if (holds) {
      hold();
      if (!isActive.getAsBoolean()) {
        return Optional.empty();
      }
    }
    failed = call;
    return Optional.of(fault);
  }

  private void hold() {
    try {
      Thread.sleep(POLL_HOLD);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      held = null;
    }
  }
}
