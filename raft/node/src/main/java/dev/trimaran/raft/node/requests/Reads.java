package dev.trimaran.raft.node.requests;

import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.model.NodeLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the linearizable reads of this node's clients. All reads that arrive during one iteration
 * of the event loop form a batch, which is submitted to the consensus core as one request.
 */
public final class Reads {

  /** One read request from a client. */
  public static final class Call {
    public final CompletableFuture<Long> future = new CompletableFuture<>();
    long deadlineNanos;
    boolean refused;
  }

  private final NodeLimits limits;
  private final Clock clock;
  private final Failures failures;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final Map<Long, List<Call>> submitted = new LinkedHashMap<>();
  private List<Call> waiting = new ArrayList<>();
  private List<Call> retries = new ArrayList<>();
  private long lastId;

  public final Counter accepted = new Counter();

  public Reads(NodeLimits limits, Clock clock, Failures failures) {
    this.failures = failures;
    this.limits = limits;
    this.clock = clock;
  }

  public boolean tryReserve() {
    if (inFlight.incrementAndGet() > limits.maxReads()) {
      inFlight.decrementAndGet();
      return false;
    }
    return true;
  }

  public boolean isEmpty() {
    return inFlight.get() == 0;
  }

  public void add(Call call) {
    call.deadlineNanos = clock.nanoTime() + Durations.nanos(limits.proposalTimeout());
    accepted.add(1);
    waiting.add(call);
  }

  /**
   * Combines the waiting calls into a batch and returns the batch's ID. Returns 0 if no call is
   * waiting.
   */
  public long takeNext() {
    if (waiting.isEmpty()) {
      return 0;
    }
    submitted.put(++lastId, waiting);
    waiting = new ArrayList<>();
    return lastId;
  }

  /**
   * Removes and returns the batch with the given ID. This method is called when the consensus core
   * has determined the batch's read index, which is the log index that must be applied before the
   * reads are served. Returns null if the batch has already failed.
   */
  public @Nullable List<Call> takeReady(long id) {
    return submitted.remove(id);
  }

  /** Schedules a rejected batch for a retry at the next tick. */
  public void refused(long id) {
    List<Call> calls = submitted.remove(id);
    if (calls != null) {
      calls.forEach(call -> call.refused = true);
      retries.addAll(calls);
    }
  }

  public void tick() {
    long now = clock.nanoTime();
    for (Call call : retries) {
      if (now - call.deadlineNanos < 0) {
        waiting.add(call);
      } else {
        fail(call, Failure.NO_LEADER, "no leader confirmed the read in time");
      }
    }
    retries = new ArrayList<>();
    Iterator<List<Call>> oldest = submitted.values().iterator();
    while (oldest.hasNext()) {
      List<Call> calls = oldest.next();
      if (now - calls.getLast().deadlineNanos < 0) {
        return;
      }
      oldest.remove();
      calls.forEach(call -> fail(call, Failure.TIMEOUT, "the read was not confirmed in time"));
    }
  }

  /**
   * Fails a batch of reads if it has timed out while waiting for entries to be applied. Returns
   * true if the batch timed out.
   */
  public boolean failIfOverdue(List<Call> calls) {
    if (clock.nanoTime() - calls.getLast().deadlineNanos < 0) {
      return false;
    }
    String message = "the read timed out while this node was applying committed entries";
    calls.forEach(call -> fail(call, Failure.TIMEOUT, message));
    return true;
  }

  /**
   * Completes calls for which all required entries have been applied. Called by the node's main
   * event loop or by the thread that applies entries.
   */
  public void complete(List<Call> calls, long applied) {
    inFlight.addAndGet(-calls.size());
    for (Call call : calls) {
      call.future.complete(applied);
    }
  }

  public void stop(String message) {
    waiting.forEach(call -> fail(call, Failure.STOPPED, message));
    retries.forEach(call -> fail(call, Failure.STOPPED, message));
    submitted
        .values()
        .forEach(calls -> calls.forEach(call -> fail(call, Failure.STOPPED, message)));
    submitted.clear();
  }

  public void fail(Call call, Failure reason, String message) {
    inFlight.decrementAndGet();
    call.future.completeExceptionally(failures.of(reason, message));
  }
}
