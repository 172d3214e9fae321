package dev.trimaran.base.memory;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.Purpose.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The memory of one node, with a pool for each purpose. This class is thread-safe. */
public final class MemoryAccount {

  private final MemoryPlan plan;

  /** For each kind, the sum of the bytes in its pools. */
  private final List<AtomicLong> totals =
      Arrays.stream(Kind.values()).map(kind -> new AtomicLong()).toList();

  private final List<MemoryPool> pools;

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
        yield Math.clamp((limit - usedBytes(Kind.WORK)) / 3, 0, limit / 4);
      }
      case DIRECT -> plan.directBytes();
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
