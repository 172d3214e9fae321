package dev.trimaran.raft.node.requests;

import dev.trimaran.base.Durations;
import dev.trimaran.base.file.DurationText;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.settings.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the proposals of this node's clients. A proposal that is rejected or gets no result is
 * retried until it times out, so its command may be appended to the log more than once.
 *
 * <p>To make retries safe, every proposal carries this node's session ID and a sequence number that
 * stays the same across retries. The session table, which is part of the replicated state, uses
 * these values to apply the command only once.
 *
 * <p>Any thread may call {@link #tryReserve}. {@link #complete} is called by the thread that
 * applies entries. All other methods are called on the node's main event loop.
 */
public final class Proposals {

  /** The maximum size of a command that may use the memory reserve, such as a deletion. */
  public static final int SMALL_COMMAND_BYTES = 1 << 10;

  /** A proposal that an overloaded leader rejected waits one tick for each of these. */
  private static final int BYTES_PER_RETRY_TICK = 256 << 10;

  private static final byte[] NO_COMMAND = new byte[0];
  private static final int WINDOW = NodeLimits.MAX_WINDOW;
  private static final int MASK = WINDOW - 1;
  private static final int BATCH_BYTES = 1 << 20;

  private final long session;
  private final NodeLimits limits;
  private final Clock clock;
  private final Failures failures;
  private final MemoryPool memory;
  private final long retryTicks;

  /**
   * The pending proposals, indexed by sequence number. A thread must atomically remove a proposal
   * from this array before completing it, which ensures that each proposal is completed only once.
   */
  private final AtomicReferenceArray<@Nullable Pending> slots = new AtomicReferenceArray<>(WINDOW);

  private final AtomicInteger inFlight = new AtomicInteger();
  private final List<Pending> retries = new ArrayList<>();
  private final List<Proposal> outgoing = new ArrayList<>();
  private long lowest = 1;
  private long nextSequence = 1;
  private long ticks;

  public final Counter accepted = new Counter();
  public final Counter reproposed = new Counter();
  private final AtomicLong failed = new AtomicLong();

  public Proposals(
      long session, NodeSettings config, Clock clock, MemoryPool memory, Failures failures) {
    this.failures = failures;
    this.session = session;
    this.limits = config.limits();
    this.memory = memory;
    this.clock = clock;
    this.retryTicks = 2L * config.raft().electionTicks();
  }

  public long session() {
    return session;
  }

  /** Returns the number of proposals that have neither completed nor failed yet. */
  public int pending() {
    return inFlight.get();
  }

  /**
   * Returns the number of proposals that failed after {@link #tryReserve} accepted them. Some of
   * these proposals may still have been applied.
   */
  public long failed() {
    return failed.get();
  }

  /** Reserves capacity for a proposal. If there is none, fails the proposal and returns false. */
  public boolean tryReserve(Pending pending) {
    int count = inFlight.incrementAndGet();
    String obstacle;
    if (count > limits.maxInFlight()) {
      obstacle = limits.maxInFlight() + " proposals are in flight at this node; try again later";
    } else if (pending.command.length <= SMALL_COMMAND_BYTES
        ? memory.tryReserveEssential(pending.bytes)
        : memory.tryReserve(pending.bytes)) {
      return true;
    } else {
      obstacle =
          "no room for a command of "
              + pending.command.length
              + " bytes: "
              + memory.describeLimit();
    }
    inFlight.decrementAndGet();
    pending.future.completeExceptionally(failures.of(Failure.OVERLOADED, obstacle));
    return false;
  }

  /** Adds a proposal for which {@link #tryReserve} has reserved capacity. */
  public void add(Pending pending) {
    advanceLowest();
    if (nextSequence - lowest >= WINDOW - 1) {
      fail(pending, Failure.OVERLOADED, "an older proposal is still pending; try again later");
      return;
    }
    pending.sequence = nextSequence++;
    pending.deadlineNanos = clock.nanoTime() + Durations.nanos(limits.proposalTimeout());
    byte[] data = CommandCodec.encode(session, pending.sequence, lowest, pending.command);
    pending.command = NO_COMMAND;
    pending.proposal = new Proposal(pending.sequence, data);
    slots.set(slot(pending.sequence), pending);
    accepted.add(1);
    attempt(pending);
  }

  /**
   * Removes and returns the next batch of proposals for the consensus core. The caller repeats this
   * call until the result is empty. A batch is limited to about 1 MiB, because a follower forwards
   * each batch to the leader in a single frame. A single proposal may exceed that limit.
   */
  public List<Proposal> takeNext() {
    if (outgoing.isEmpty()) {
      return List.of();
    }
    int count = 0;
    long bytes = 0;
    while (count < outgoing.size() && bytes < BATCH_BYTES) {
      bytes += outgoing.get(count++).data().length;
    }
    List<Proposal> first = outgoing.subList(0, count);
    List<Proposal> taken = List.copyOf(first);
    first.clear();
    return taken;
  }

  /** Schedules rejected proposals for a retry. */
  public void onRejected(List<Long> ids, Refusal cause) {
    for (long id : ids) {
      Pending pending = slots.get(slot(id));
      if (pending != null && pending.sequence == id) {
        pending.rejections++;
        pending.overloaded = cause == Refusal.OVERLOADED;
        retry(pending);
      }
    }
  }

  /** Schedules all pending proposals for a retry after a leader change. */
  public void retryAll() {
    for (long sequence = lowest; sequence < nextSequence; sequence++) {
      Pending pending = slots.get(slot(sequence));
      if (pending != null) {
        retry(pending);
      }
    }
  }

  /**
   * Retries proposals that are due and fails those that have timed out.
   *
   * @param leaderKnown whether there is a leader to which proposals can be sent
   */
  public void tick(boolean leaderKnown) {
    ticks++;
    advanceLowest();
    expire();
    if (ticks % (retryTicks / 4) == 0) {
      for (long sequence = lowest; sequence < nextSequence; sequence++) {
        Pending pending = slots.get(slot(sequence));
        if (pending != null && ticks - pending.lastAttemptTick > retryTicks) {
          retry(pending);
        }
      }
    }
    int waiting = 0;
    for (Pending pending : retries) {
      if (slots.get(slot(pending.sequence)) != pending) {
        continue;
      }
      if (leaderKnown && !isBackingOff(pending)) {
        pending.retryScheduled = false;
        reproposed.add(1);
        attempt(pending);
      } else {
        retries.set(waiting++, pending);
      }
    }
    retries.subList(waiting, retries.size()).clear();
  }

  /** Forwarding a large command at every tick would add to the leader's overload. */
  private boolean isBackingOff(Pending pending) {
    long delay = Math.min(pending.bytes / BYTES_PER_RETRY_TICK, retryTicks / 4);
    return pending.overloaded && ticks - pending.lastAttemptTick < delay;
  }

  /**
   * Completes a proposal whose command has been applied. Called by the thread that applies entries.
   */
  public void complete(long sequence, Object result) {
    Pending pending = take(sequence);
    if (pending != null) {
      pending.future.complete(result);
    }
  }

  /** Fails all pending proposals. */
  public void stop(String cause) {
    for (long sequence = lowest; sequence < nextSequence; sequence++) {
      Pending pending = take(sequence);
      if (pending != null) {
        fail(pending.future, Failure.STOPPED, cause);
      }
    }
  }

  /**
   * Fails a proposal and releases the capacity that {@link #tryReserve} reserved for it. The
   * proposal must not be in the {@code slots} array.
   */
  public void fail(Pending pending, Failure reason, String message) {
    release(pending);
    fail(pending.future, reason, message);
  }

  private void attempt(Pending pending) {
    pending.attempts++;
    pending.lastAttemptTick = ticks;
    Proposal proposal = pending.proposal;
    if (proposal != null) {
      outgoing.add(proposal);
    }
  }

  private void retry(Pending pending) {
    if (!pending.retryScheduled) {
      pending.retryScheduled = true;
      retries.add(pending);
    }
  }

  private void expire() {
    long now = clock.nanoTime();
    for (long sequence = lowest; sequence < nextSequence; sequence++) {
      Pending pending = slots.get(slot(sequence));
      if (pending == null) {
        continue;
      }
      if (now - pending.deadlineNanos < 0) {
        return; // later proposals have later deadlines
      }
      if (slots.compareAndSet(slot(sequence), pending, null)) {
        timeOut(pending);
      }
    }
  }

  private void timeOut(Pending pending) {
    String timeout = DurationText.format(limits.proposalTimeout());
    if (!pending.certainlyNotAppended()) {
      fail(
          pending,
          Failure.TIMEOUT,
          "the command did not complete within " + timeout + "; it may still be applied");
    } else if (pending.overloaded) {
      fail(
          pending,
          Failure.OVERLOADED,
          "the leader's log had no room for the command within " + timeout + "; try again later");
    } else {
      fail(pending, Failure.NO_LEADER, "no leader accepted the command within " + timeout);
    }
  }

  private void advanceLowest() {
    while (lowest < nextSequence && slots.get(slot(lowest)) == null) {
      lowest++;
    }
  }

  private @Nullable Pending take(long sequence) {
    Pending pending = slots.get(slot(sequence));
    if (pending == null
        || pending.sequence != sequence
        || !slots.compareAndSet(slot(sequence), pending, null)) {
      return null;
    }
    release(pending);
    return pending;
  }

  private void release(Pending pending) {
    inFlight.decrementAndGet();
    memory.release(pending.bytes);
  }

  private static int slot(long sequence) {
    return (int) sequence & MASK;
  }

  private void fail(CompletableFuture<?> future, Failure reason, String message) {
    failed.incrementAndGet();
    future.completeExceptionally(failures.of(reason, message));
  }
}
