package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an instance without the lease claims it. An idle holder writes nothing, so silence
 * means a failure only if work has waited for a whole lease. Each instance measures that time on
 * its own clock. A new instance announces itself, which is work, so it also replaces a holder that
 * crashed while it was idle.
 */
final class Standby {
  private final Step step;
  private Result.@Nullable Observed last;
  private boolean hasWork;

  /** When the lease last changed, or when work began to wait if that was later. */
  private long sinceMs;

  /** The holder that knows of this instance, or null before the first claim or announcement. */
  private @Nullable String notified;

  private long notifiedMs;

  Standby(Step step) {
    this.step = step;
  }

  /** Returns the task that must follow an observation, if any. */
  @Nullable Task observed(Result.Observed lease, boolean isPolling) {
    if (last == null
        || last.version() != lease.version()
        || !last.owner().equals(lease.owner())
        || (lease.hasWork() && !hasWork)) {
      sinceMs = step.nowMs;
    }
    last = lease;
    hasWork = lease.hasWork();
    long waitedMs = step.nowMs - sinceMs;
    List<String> types = step.settings.types();
    Versions versions = step.settings.versions();
    boolean followsAll = types.containsAll(lease.types()) && !lease.versions().exceeds(versions);
    boolean addsAny = !lease.types().containsAll(types) || versions.exceeds(lease.versions());
    // A standby that follows all types and versions gets the first chance.
    long delayMs = followsAll || !isPolling ? 0 : 2 * step.settings.pollMs(false);
    if (lease.isOwn() || (hasWork && waitedMs >= step.settings.leaseMs() + delayMs)) {
      return new Task.Claim();
    }
    if (lease.owner().isEmpty()) {
      return waitedMs >= delayMs || addsAny ? new Task.Claim() : null;
    }
    // Two definitions that each have a type or a version of their own must not take turns forever.
    boolean followsMore = followsAll && addsAny;
    // The holder takes the lease back if this instance was too slow to accept the handover.
    boolean isKnown =
        holder(lease).equals(notified) && step.nowMs - notifiedMs < step.settings.leaseMs();
    return notified == null || (followsMore && !isKnown) ? new Task.Announce() : null;
  }

  /** A new holder records its types a moment after its claim. */
  private static String holder(Result.Observed lease) {
    return lease.owner() + lease.types() + lease.versions();
  }

  void announced() {
    notifiedMs = step.nowMs;
    notified = holder(Objects.requireNonNull(last));
    if (!hasWork) {
      hasWork = true;
      sinceMs = step.nowMs;
    }
  }

  void claimed() {
    notified = "";
    last = null;
  }
}
