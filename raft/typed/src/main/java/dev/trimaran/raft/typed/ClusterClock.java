package dev.trimaran.raft.typed;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.file.DurationText;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.NodeLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time that this node writes into log entries. The log's time never decreases, so a wrong time
 * cannot be corrected once it has been appended. The rules are:
 *
 * <ol>
 *   <li>Use this node's clock only while it is within a minute of the median of the voters' clocks,
 *       and otherwise use that median. One wrong clock of three then has no effect.
 *   <li>Write no time unless the clocks of a majority of the voters are within a minute of that
 *       median, and a peer has answered since this node started or its clock jumped. Of two clocks
 *       that disagree, either may be wrong. The later one would fire timers early at once, and the
 *       earlier one would do so when a third clock outvotes it.
 *   <li>If the log's time is ahead anyway, continue from it at nine tenths of the real speed.
 *       Timers then keep firing and IDs keep aging, while the clocks catch up.
 * </ol>
 *
 * <p>A peer's clock is kept as its offset from this node's monotonic clock, so it remains valid
 * when this node's wall clock jumps, and while the peer is down.
 */
final class ClusterClock implements Poller {

  static final long MAX_SKEW_MS = Duration.ofMinutes(1).toMillis();

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long NANOS_PER_SLOW_MS = NANOS_PER_MS * 10 / 9;
  private static final long READ_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long RETRY_NANOS = Duration.ofMillis(50).toNanos();
  private static final long WARNING_NANOS = Duration.ofMinutes(10).toNanos();

  /** A request for the peers' clocks, and this node's clocks at the time of the request. */
  private record Reading(CompletableFuture<Map<NodeId, Long>> clocks, long nanos, long offsetMs) {}

  private record Waiter(CompletableFuture<Void> future, long deadlineNanos) {}

  private final Clock clock;
  private final RaftNode raft;
  private final NodeLimits limits;
  private final LongSupplier logTimeMs;
  private final Supplier<CompletableFuture<Map<NodeId, Long>>> peerClocks;
  private final CompletableFuture<Loops.Loop> loop = new CompletableFuture<>();
  private final long startNanos;

  // The monitor of this object guards the fields below.
  private final Map<NodeId, Long> peerOffsetsMs = new HashMap<>();
  private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
  private @Nullable Reading pending;
  private @Nullable Reading answered;
  private boolean isVoter;
  private boolean hasMajority;
  private long askedNanos;
  private long warnedNanos;
  private boolean isClosed;

  /** The log's time at {@link #startNanos}, if it had always advanced as rule 3 says. */
  private long logStartMs;

  /**
   * @param peerClocks reads the clocks of the other voters that answer
   */
  ClusterClock(
      World world,
      RaftNode raft,
      NodeLimits limits,
      LongSupplier logTimeMs,
      Supplier<CompletableFuture<Map<NodeId, Long>>> peerClocks) {
    this.clock = world.clock();
    this.raft = raft;
    this.limits = limits;
    this.logTimeMs = logTimeMs;
    this.peerClocks = peerClocks;
    startNanos = clock.nanoTime();
    askedNanos = startNanos - READ_NANOS;
    warnedNanos = startNanos - WARNING_NANOS;
    loop.complete(world.loops().start("typed-clock", this, raft::fail));
  }

  /** Returns the time for an entry. It is never 0, which stands for no time. */
  synchronized long now() {
    long slowMs = (clock.nanoTime() - startNanos) / NANOS_PER_SLOW_MS;
    logStartMs = Math.max(logStartMs, logTimeMs.getAsLong() - slowMs);
    return Math.max(1, Math.max(agreedMs(), logStartMs + slowMs));
  }

  /** Rule 1. */
  private long agreedMs() {
    long ownMs = clock.currentTimeMillis();
    long medianMs = median(votersMs(ownMs));
    return Math.abs(ownMs - medianMs) <= MAX_SKEW_MS ? ownMs : medianMs;
  }

  /** Returns the known clocks of the voters in ascending order, or else this node's clock. */
  private List<Long> votersMs(long ownMs) {
    long monotonicMs = clock.nanoTime() / NANOS_PER_MS;
    List<Long> clocks = new ArrayList<>();
    peerOffsetsMs.values().forEach(offsetMs -> clocks.add(monotonicMs + offsetMs));
    if (isVoter || clocks.isEmpty()) {
      clocks.add(ownMs);
    }
    clocks.sort(null);
    return clocks;
  }

  private static long median(List<Long> sorted) {
    return sorted.get((sorted.size() - 1) / 2);
  }

  /** Returns a future that completes once {@link #now} may be written to the log (rule 2). */
  synchronized CompletableFuture<Void> checked() {
    if (isChecked() || isClosed) {
      return CompletableFuture.completedFuture(null);
    } else if (waiters.size() >= limits.maxInFlight()) {
      return CompletableFuture.failedFuture(
          new RaftException(
              RaftException.Reason.OVERLOADED,
              waiters.size() + " commands wait for the clocks of other nodes; try again later"));
    }
    long deadlineNanos = clock.nanoTime() + Durations.nanos(limits.proposalTimeout());
    waiters.add(new Waiter(new CompletableFuture<>(), deadlineNanos));
    loop.thenAccept(Loops.Loop::wake);
    return waiters.getLast().future();
  }

  private boolean isChecked() {
    return hasMajority && isCompared();
  }

  private boolean isCompared() {
    return answered != null && Math.abs(ownOffsetMs() - answered.offsetMs()) <= MAX_SKEW_MS;
  }

  private long ownOffsetMs() {
    return clock.currentTimeMillis() - clock.nanoTime() / NANOS_PER_MS;
  }

  @Override
  public synchronized long poll(long nowNanos) {
    if (pending != null && pending.clocks().isDone()) {
      record(pending);
      pending = null;
    }
    boolean isChecked = isChecked();
    long intervalNanos =
        isChecked || (isCompared() && waiters.isEmpty()) ? READ_NANOS : RETRY_NANOS;
    if (pending == null && nowNanos - askedNanos >= intervalNanos) {
      askedNanos = nowNanos;
      pending = new Reading(peerClocks.get().exceptionally(e -> Map.of()), nowNanos, ownOffsetMs());
      pending.clocks().thenRun(() -> loop.thenAccept(Loops.Loop::wake));
    }
    if (isChecked) {
      releaseWaiters();
      warnOfWrongTimes(nowNanos);
    }
    while (!waiters.isEmpty() && nowNanos - waiters.getFirst().deadlineNanos() >= 0) {
      String message =
          isCompared()
              ? reportDisagreement(nowNanos)
              : "no other node answered within " + DurationText.format(limits.proposalTimeout());
      waiters
          .remove()
          .future()
          .completeExceptionally(new RaftException(RaftException.Reason.NO_LEADER, message));
    }
    return nowNanos + intervalNanos;
  }

  private void record(Reading reading) {
    View view = raft.view();
    Set<NodeId> voters = view.configuration().voters();
    Map<NodeId, Long> clocks = reading.clocks().join();
    peerOffsetsMs.keySet().retainAll(voters);
    clocks.forEach(
        (peer, timeMs) -> peerOffsetsMs.put(peer, timeMs - reading.nanos() / NANOS_PER_MS));
    if (!clocks.isEmpty() || (voters.size() == 1 && view.role() == Role.LEADER)) {
      answered = reading;
    }
    isVoter = voters.contains(view.self());
    List<Long> known = votersMs(clock.currentTimeMillis());
    long agreeing =
        known.stream().filter(ms -> Math.abs(ms - median(known)) <= MAX_SKEW_MS).count();
    hasMajority = agreeing > voters.size() / 2;
  }

  /** Also logs the message, because a timer has no caller that could receive it. */
  private String reportDisagreement(long nowNanos) {
    String message =
        ("commands with a time or an ID have no effect, and timers wait, until the clocks of a"
                + " majority of the voters agree within a minute. The known clocks show %s;"
                + " synchronize them, or start the nodes that are down")
            .formatted(
                votersMs(clock.currentTimeMillis()).stream().map(Instant::ofEpochMilli).toList());
    if (nowNanos - warnedNanos >= WARNING_NANOS) {
      warnedNanos = nowNanos;
      LOG.warn(message);
    }
    return message;
  }

  private void warnOfWrongTimes(long nowNanos) {
    long agreedMs = agreedMs();
    long ownErrorMs = clock.currentTimeMillis() - agreedMs;
    long logErrorMs = now() - agreedMs;
    if (logTimeMs.getAsLong() == 0 || nowNanos - warnedNanos < WARNING_NANOS) {
      return;
    }
    if (Math.abs(ownErrorMs) > MAX_SKEW_MS) {
      warnedNanos = nowNanos;
      LOG.warn(
          "this node's clock is {} s {} the clocks of its peers, so it uses their time;"
              + " synchronize the clocks",
          Math.abs(ownErrorMs) / 1000,
          ownErrorMs > 0 ? "ahead of" : "behind");
    }
    if (logErrorMs > MAX_SKEW_MS) {
      warnedNanos = nowNanos;
      LOG.warn(
          "the time in the log is {} s ahead of the clocks, because a clock is or was wrong. It"
              + " advances at nine tenths of the real speed until the clocks have caught up",
          logErrorMs / 1000);
    }
  }

  private void releaseWaiters() {
    while (!waiters.isEmpty()) {
      waiters.remove().future().complete(null);
    }
  }

  /** Call this method once the Raft node has stopped, so that it rejects the waiting commands. */
  void close() {
    loop.join().stop();
    synchronized (this) {
      isClosed = true;
      releaseWaiters();
    }
  }
}
