package dev.trimaran.base.memory;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The memory of one node, with a pool for each purpose. This class is thread-safe. */
public final class MemoryAccount {

  private final MemoryPlan plan;

  /** For each kind, the sum of the bytes in its pools. */
  private final List<AtomicLong> totals =
      Arrays.stream(Kind.values()).map(kind -> new AtomicLong()).toList();

  private final List<MemoryPool> pools;
  private volatile @Nullable MemoryGuard guard;

  public MemoryAccount(MemoryPlan plan) {
    this.plan = plan;
    pools =
        Arrays.stream(Purpose.values())
            .map(purpose -> new MemoryPool(this, purpose, totals.get(purpose.kind().ordinal())))
            .toList();
  }

  /**
   * Creates an account for the whole heap, or for the budget of an embedded member.
   *
   * @param data the purposes of kind {@code DATA} of the node's roles
   */
  public static MemoryAccount forRoles(Purpose... data) {
    return new MemoryAccount(MemoryPlan.of(Hosting.heapBytes(), Set.of(data)));
  }

  public MemoryPlan plan() {
    return plan;
  }

  public MemoryPool pool(Purpose purpose) {
    return pools.get(purpose.ordinal());
  }

  /** Returns the account's only guard. The first caller supplies its clock and its threads. */
  public synchronized MemoryGuard guard(LongSupplier nanoClock, MemoryGuard.Scheduler scheduler) {
    MemoryGuard current = guard;
    if (current == null) {
      current = new MemoryGuard(this, nanoClock, scheduler);
      guard = current;
    }
    return current;
  }

  void released() {
    MemoryGuard current = guard;
    if (current != null) {
      current.released();
    }
  }

  public long usedBytes(Kind kind) {
    return totals.get(kind.ordinal()).get();
  }

  /** Returns the current limit for all purposes of a kind together. */
  public long limitBytes(Kind kind) {
    return switch (kind) {
      case DATA -> plan.dataBytes();
      case WORK -> workLimitBytes();
      case RECLAIMABLE -> {
        long limit = workLimitBytes();
        yield Math.clamp((limit - usedBytes(Kind.WORK) - wantedBytes()) / 3, 0, limit / 4);
      }
      case DIRECT -> plan.directBytes();
    };
  }

  /** Returns the room that caches must make for the requests that are next in line. */
  private long wantedBytes() {
    MemoryGuard current = guard;
    long bytes = current == null ? 0 : current.queue.nextBytes(Kind.WORK);
    return bytes == 0 ? 0 : bytes + Part.LARGE_MARGIN.of(plan.workBytes());
  }

  /** Returns what the borrowers of a purpose keep together, however large the excess is. */
  public long keptBytes(Purpose purpose) {
    long limit = workLimitBytes();
    return switch (purpose) {
      case CONNECTIONS ->
          Math.max(Part.CALLS.of(limit), limit - Part.NOT_FOR_CONNECTIONS.of(plan.workBytes()));
      case REQUESTS -> Part.CALLS.of(limit);
      default -> Part.KV_STREAMS.of(plan.workBytes());
    };
  }

  /**
   * Work borrows three quarters of the unused data shares. Replicated data cannot be rejected, so
   * the last quarter lets it grow while the borrowers free their memory. Data beyond its share
   * reduces the limit, but never so far that the node could not serve the deletions.
   */
  private long workLimitBytes() {
    long unused = plan.dataBytes() - usedBytes(Kind.DATA);
    return unused >= 0
        ? plan.workBytes() + unused / 4 * 3
        : Math.max(plan.workBytes() / 2, plan.workBytes() + unused);
  }
}
