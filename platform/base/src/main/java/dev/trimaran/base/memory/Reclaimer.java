package dev.trimaran.base.memory;

import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Policy.Stall;
import dev.trimaran.base.memory.Purpose.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Chooses the holders to evict, largest first. It is passed the time, and evicts nobody itself.
 *
 * <ol>
 *   <li>While a kind of memory is short, stalled holders of that kind go, until the need is
 *       covered. It is short if a request waits for it or was just denied it, or if none is left.
 *   <li>If a pool still exceeds its limit at the next tick, because data has taken back the memory
 *       that it lent, the pool's <em>borrowers</em> go even if they make progress.
 * </ol>
 *
 * <p>Any thread may add and remove holders. Only one thread at a time may call {@link #victims}.
 */
final class Reclaimer {
  private static final List<Kind> CONTENDED = List.of(Kind.WORK, Kind.DIRECT);

  private static final class Watch {
    final Stall stall;
    final long number;
    long progress;
    long sinceNanos;

    Watch(Stall stall, long number, long progress, long nowNanos) {
      this.stall = stall;
      this.number = number;
      this.progress = progress;
      this.sinceNanos = nowNanos;
    }
  }

  private record Loan(Purpose purpose, long number) {}

  /** Among holders of equal size, the lowest {@code rank} goes first. */
  private record Candidate(Holder holder, long bytes, long rank) {}

  private final MemoryAccount account;
  private final MemoryQueue queue;
  private final Map<Holder, Watch> watched = new ConcurrentHashMap<>();
  private final Map<Holder, Loan> borrowers = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Kind, Long> seenDenials = new EnumMap<>(Kind.class);
  private final Set<Purpose> hadExcess = EnumSet.noneOf(Purpose.class);

  Reclaimer(MemoryAccount account, MemoryQueue queue) {
    this.account = account;
    this.queue = queue;
  }

  boolean isWatched(Holder holder) {
    return watched.containsKey(holder);
  }

  void watch(Holder holder, Stall stall, long nowNanos) {
    watched.putIfAbsent(
        holder, new Watch(stall, numbers.incrementAndGet(), holder.progress(), nowNanos));
  }

  void addBorrower(Holder holder, Purpose purpose) {
    borrowers.computeIfAbsent(holder, _ -> new Loan(purpose, numbers.incrementAndGet()));
  }

  void unwatch(Holder holder) {
    watched.remove(holder);
  }

  void removeBorrower(Holder holder) {
    borrowers.remove(holder);
  }

  boolean isEmpty() {
    return watched.isEmpty() && borrowers.isEmpty();
  }

  /** Returns the holders to evict now, and forgets them. Call this method once for each tick. */
  List<Holder> victims(long nowNanos) {
    List<Holder> victims = stalledVictims(nowNanos);
    victims.forEach(watched::remove);
    for (Purpose purpose : Purpose.values()) {
      long excessBytes = account.pool(purpose).excessBytes();
      if (excessBytes > 0 && hadExcess.contains(purpose)) {
        victims.addAll(borrowingVictims(purpose, excessBytes));
      }
      if (excessBytes > 0) {
        hadExcess.add(purpose);
      } else {
        hadExcess.remove(purpose);
      }
    }
    return victims;
  }

  private List<Holder> stalledVictims(long nowNanos) {
    Set<Kind> scarce = EnumSet.noneOf(Kind.class);
    long excessBytes = 0;
    long neededBytes = Part.EVICTION_STEP.of(account.plan().workBytes());
    for (Kind kind : CONTENDED) {
      long denials = pools(kind).mapToLong(MemoryPool::denials).sum();
      Long seen = seenDenials.put(kind, denials);
      long waitingBytes = queue.waitingBytes(kind);
      boolean isExhausted = pools(kind).anyMatch(pool -> pool.availableBytes() == 0);
      if (waitingBytes > 0 || isExhausted || (seen != null && denials > seen)) {
        scarce.add(kind);
      }
      excessBytes += Math.max(0, account.usedBytes(kind) - account.limitBytes(kind));
      neededBytes += waitingBytes;
    }
    List<Candidate> stalled = new ArrayList<>();
    for (var entry : watched.entrySet()) {
      Watch watch = entry.getValue();
      long bytes = measure(entry.getKey(), watch, nowNanos);
      Duration timeout = excessBytes > 0 ? Policy.EXCESS_STALL : watch.stall.timeout(bytes);
      if (bytes > 0
          && nowNanos - watch.sinceNanos >= timeout.toNanos()
          && !Collections.disjoint(scarce, watch.stall.kinds)) {
        stalled.add(new Candidate(entry.getKey(), bytes, watch.number));
      }
    }
    return largest(stalled, neededBytes + excessBytes, Part.STALLED.of(account.plan().workBytes()));
  }

  /** Records a holder's progress, and returns its size. */
  private long measure(Holder holder, Watch watch, long nowNanos) {
    long bytes = holder.heldBytes();
    if (bytes == 0) {
      watched.remove(holder, watch);
      // The holder may have grown, and found itself still watched.
      if (holder.heldBytes() > 0) {
        watch(holder, watch.stall, nowNanos);
      }
    } else if (holder.progress() - watch.progress >= holder.minProgress()) {
      watch.progress = holder.progress();
      watch.sinceNanos = nowNanos;
    }
    return bytes;
  }

  /** Among equal borrowers, the newest goes first. */
  private List<Holder> borrowingVictims(Purpose purpose, long excessBytes) {
    List<Candidate> candidates = new ArrayList<>();
    borrowers.forEach((holder, loan) -> {
      if (loan.purpose == purpose) {
        candidates.add(new Candidate(holder, holder.heldBytes(), -loan.number));
      }
    });
    List<Holder> victims = largest(candidates, excessBytes, account.keptBytes(purpose));
    victims.forEach(borrowers::remove);
    return victims;
  }

  /** Returns the largest candidates that cover a need, unless the others hold little enough. */
  private static List<Holder> largest(
      List<Candidate> candidates, long neededBytes, long keptBytes) {
    long totalBytes = candidates.stream().mapToLong(Candidate::bytes).sum();
    long missingBytes = Math.min(neededBytes, totalBytes - keptBytes);
    candidates.sort(
        Comparator.comparingLong(Candidate::bytes).reversed().thenComparingLong(Candidate::rank));
    List<Holder> victims = new ArrayList<>();
    for (int i = 0; missingBytes > 0; i++) {
      victims.add(candidates.get(i).holder);
      missingBytes -= candidates.get(i).bytes;
    }
    return victims;
  }

  private Stream<MemoryPool> pools(Kind kind) {
    return Stream.of(Purpose.values()).filter(purpose -> purpose.kind() == kind).map(account::pool);
  }
}
