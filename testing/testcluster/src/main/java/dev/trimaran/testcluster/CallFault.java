package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.CallPlan.Step;
import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Injects the fault of one run into the request that repeats the planned call. */
final class CallFault {

  /**
   * How long a repeated request waits for its fault. The test's own call can equal a poll in every
   * feature, so equal requests that arrive meanwhile also wait and fail. They are not retries,
   * because none of the requests has had a reply yet.
   */
  private static final long HOLD_MILLIS = 50;

  private final CallMatcher matcher;
  private final Step step;
  private final Fault fault;

  private @Nullable Hold hold;

  /** Whether the planned call has failed together with a poll, so that its retry must be spared. */
  private boolean isSpent;

  private record Hold(List<String> signature, CompletableFuture<Boolean> end) {}

  CallFault(CallPlan plan, Step step, EveryCallFails settings) {
    matcher = new CallMatcher(plan.calls());
    this.step = step;
    long millis =
        step.mode() == FailureMode.DELAY ? settings.delayMillis() : settings.outageMillis();
    fault = new Fault(step.mode(), Duration.ofMillis(millis));
  }

  Optional<Fault> apply(Call call, Request request) {
    return admit(call, request.service()).map(CompletableFuture::join).map(released -> fault);
  }

  /** Returns nothing if the request is spared, or else a future for the end of its wait. */
  private synchronized Optional<CompletableFuture<Boolean>> admit(Call call, Service service) {
    List<String> signature = call.signature(Similarity.TEXT);
    if (hold != null && !hold.end().isDone() && hold.signature().equals(signature)) {
      isSpent |= call.line() >= step.call().line();
      return Optional.of(hold.end());
    }
    if (isSpent || matcher.match(call) != step.index() || !call.modes().contains(step.mode())) {
      return Optional.empty();
    }
    // Only a Redis connection has a thread of its own, which can wait without delaying others.
    if (service != Service.CACHE
        || matcher.similarTo(call, Similarity.TEXT).size() < CallPlan.POLL_SAMPLES) {
      return Optional.of(CompletableFuture.completedFuture(false));
    }
    var end =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, HOLD_MILLIS, TimeUnit.MILLISECONDS);
    hold = new Hold(signature, end);
    return Optional.of(end);
  }
}
