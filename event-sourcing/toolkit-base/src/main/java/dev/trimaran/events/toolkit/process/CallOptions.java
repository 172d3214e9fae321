package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.Versions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The retries and timeouts of an event handler or a job. */
final class CallOptions {

  private static final Duration MIN_LEASE = Duration.ofMillis(100);

  private final WorkerLog.Kind kind;
  private Backoff backoff;
  private Duration callTimeout;
  private Duration lease = ProcessDefinition.LEASE;
  private Duration closeTimeout = Duration.ofSeconds(20);

  CallOptions(WorkerLog.Kind kind, Backoff backoff, Duration callTimeout) {
    this.kind = kind;
    this.backoff = backoff;
    this.callTimeout = callTimeout;
  }

  void retrying(Backoff policy) {
    backoff = Objects.requireNonNull(policy, "policy");
  }

  void lease(Duration duration) {
    Checks.argument(
        duration.compareTo(MIN_LEASE) >= 0,
        "a " + kind.word + "'s lease must be at least 100 ms, but is " + duration);
    lease = Timeouts.clamp(duration);
  }

  void callTimeout(Duration timeout) {
    Checks.argument(
        timeout.compareTo(Duration.ofMillis(1)) >= 0,
        "the call timeout must be at least 1 ms, but is " + timeout);
    callTimeout = Timeouts.clamp(timeout);
  }

  void closeTimeout(Duration timeout) {
    Checks.argument(
        !timeout.isNegative(), "a " + kind.word + "'s close timeout must not be negative");
    closeTimeout = Timeouts.clamp(timeout);
  }

  Settings settings(List<String> types, Versions versions, int concurrency) {
    Backoff policy = backoff;
    return new Settings(
        kind.hasDeadlines() ? Settings.Mode.SERIAL : Settings.Mode.OVERLAPPING,
        types,
        versions,
        lease.toMillis(),
        callTimeout.toMillis(),
        closeTimeout.toMillis(),
        failed ->
            failed == 0
                ? 0
                : policy.again(failed) ? policy.pause(failed).toMillis() : Settings.NEVER,
        concurrency);
  }
}
