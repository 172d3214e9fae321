package dev.trimaran.events.toolkit.worker.contention;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Lets one read of the log answer the same question for many parallel calls. A call accepts only a
 * check that began after its request, so the answer is as recent as with a read of its own. This
 * class is thread-safe.
 */
public final class SharedCheck {
  private final Gate gate;
  private final AtomicLong requests = new AtomicLong();

  /**
   * The last request that has preceded a successful check. Invariant: {@code passed <= requests}.
   */
  private final AtomicLong passed = new AtomicLong();

  /**
   * Creates an instance whose calls wait at most {@code maxWait} for any one check of another call.
   */
  public SharedCheck(Duration maxWait) {
    gate = new Gate(1, maxWait);
  }

  /** Returns the result of the check, which must be the same check for all callers. */
  public boolean passes(BooleanSupplier check) {
    ParallelCall call = ParallelCall.current();
    long own = requests.incrementAndGet();
    try (Permit _ = call == null ? Permit.NONE : call.enter(gate)) {
      if (passed.get() >= own) {
        return true;
      }
      long covered = requests.get();
      boolean hasPassed = check.getAsBoolean();
      if (hasPassed) {
        passed.accumulateAndGet(covered, Math::max);
      }
      return hasPassed;
    }
  }
}
