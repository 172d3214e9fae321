package dev.trimaran.raft.node;

import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.node.RaftException.Reason;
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
 * Linearizable reads of this node's clients. All that arrive between two polls become one read of
 * the core.
 */
final class Reads {

  /** One call of a client. */
  static final class Call {
    final CompletableFuture<Long> future = new CompletableFuture<>();
    long deadlineNanos;
    boolean refused;
  }

  private final NodeLimits limits;
  private final Clock clock;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final Map<Long, List<Call>> asked = new LinkedHashMap<>();
  private List<Call> gathered = new ArrayList<>();
  private List<Call> retries = new ArrayList<>();
  private long lastId;

  final Counter accepted = new Counter();

  Reads(NodeLimits limits, Clock clock) {
    this.limits = limits;
    this.clock = clock;
  }

  boolean admit() {
    if (inFlight.incrementAndGet() > limits.maxReads()) {
      inFlight.decrementAndGet();
      return false;
    }
    return true;
  }

  void add(Call call) {
    call.deadlineNanos = clock.nanoTime() + Durations.nanos(limits.proposalTimeout());
    accepted.add(1);
    gathered.add(call);
  }

  /** The id of the next read for the core, 0 when no call waits. */
  long takeNext() {
    if (gathered.isEmpty()) {
      return 0;
    }
    asked.put(++lastId, gathered);
    gathered = new ArrayList<>();
    return lastId;
  }

  /** The calls of a read whose index is known, null when they have failed meanwhile. */
  @Nullable List<Call> ready(long id) {
    return asked.remove(id);
  }

  /** The core refused the read; it is asked again after a tick. */
  void refused(long id) {
    List<Call> calls = asked.remove(id);
    if (calls != null) {
      calls.forEach(call -> call.refused = true);
      retries.addAll(calls);
    }
  }

  void tick() {
    long now = clock.nanoTime();
    for (Call call : retries) {
      if (now - call.deadlineNanos < 0) {
        gathered.add(call);
      } else {
        fail(call, Reason.NO_LEADER, "no leader confirmed the read in time");
      }
    }
    retries = new ArrayList<>();
    Iterator<List<Call>> oldest = asked.values().iterator();
    while (oldest.hasNext()) {
      List<Call> calls = oldest.next();
      if (now - calls.getLast().deadlineNanos < 0) {
        return;
      }
      oldest.remove();
      calls.forEach(call -> fail(call, Reason.TIMEOUT, "the read was not confirmed in time"));
    }
  }

  /** Fails calls that have waited too long for the machine; returns whether it did. */
  boolean isOverdue(List<Call> calls) {
    if (clock.nanoTime() - calls.getLast().deadlineNanos < 0) {
      return false;
    }
    String why = "the read timed out while this node was applying committed entries";
    calls.forEach(call -> fail(call, Reason.TIMEOUT, why));
    return true;
  }

  /** Completes calls whose entries the machine has applied; called by driver or applier. */
  void complete(List<Call> calls, long applied) {
    inFlight.addAndGet(-calls.size());
    for (Call call : calls) {
      call.future.complete(applied);
    }
  }

  void stop(String why) {
    gathered.forEach(call -> fail(call, Reason.STOPPED, why));
    retries.forEach(call -> fail(call, Reason.STOPPED, why));
    asked.values().forEach(calls -> calls.forEach(call -> fail(call, Reason.STOPPED, why)));
    asked.clear();
  }

  void fail(Call call, Reason reason, String message) {
    inFlight.decrementAndGet();
    call.future.completeExceptionally(new RaftException(reason, message));
  }
}
