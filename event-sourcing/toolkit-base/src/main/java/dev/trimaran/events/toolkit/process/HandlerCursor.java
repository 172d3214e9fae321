package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which events an active handler has handled, and decides when its threads may make a call.
 *
 * <p>Invariant: every event before {@code position} has been handled or skipped, or is in the
 * backlog of its stream. While a stream has a backlog, only the retry thread delivers its events,
 * which keeps them in order. A backlog is a range of positions, so its events take no memory.
 */
final class HandlerCursor {

  private static final int MAX_REASON_CHARS = 500;

  /** A consistent copy of everything that the next active instance needs. */
  record Checkpoint(long position, HandlerLog.State state, long handled) {}

  /**
   * One turn of the retry thread: the events of a stream from position {@code from} through {@code
   * last}.
   *
   * @param revision the stream's revision at {@code from}, or -1 if it is unknown
   * @param failed whether the event at {@code from} has failed
   * @param skip whether an operator has requested to skip that event
   * @param attempts how often that event has been tried
   */
  record Turn(
      String stream,
      long from,
      long last,
      long revision,
      boolean failed,
      boolean skip,
      int attempts) {}

  /** Invariant: {@code from <= last < position}. */
  private static final class Backlog {
    long from;
    long last;
    long revision = -1;
    int attempts;
    long dueNanos = System.nanoTime();

    /** Why the event at {@code from} has failed, or null if it has not been tried. */
    @Nullable String reason;

    boolean retryRequested;
    boolean skipRequested;

    Backlog(long from, long last, @Nullable String reason) {
      this.from = from;
      this.last = last;
      this.reason = reason;
    }
  }

  private final HandlerDefinition definition;
  private final Map<String, Backlog> backlogs = new LinkedHashMap<>();
  private long position;
  private long handled;
  private long leaseEndNanos = System.nanoTime();
  private int runningCalls;
  private boolean stopped;

  HandlerCursor(HandlerDefinition definition, long position, HandlerLog.State state) {
    this.definition = definition;
    this.position = position;
    state
        .stuck()
        .forEach(s -> backlogs.put(s.key(), new Backlog(s.position(), position - 1, s.reason())));
    state
        .resuming()
        .forEach(s -> backlogs.put(s.key(), new Backlog(s.position(), position - 1, null)));
    // The state is ahead of the position if the checkpoint was deleted in order to start again.
    backlogs.values().removeIf(backlog -> backlog.from > backlog.last);
  }

  // ---- permission to call

  /** Allows calls for one lease duration, measured from before the renewal was sent. */
  synchronized void renewed(long sentNanos) {
    leaseEndNanos = sentNanos + definition.lease().toNanos();
    notifyAll();
  }

  synchronized boolean hasLease() {
    return leaseEndNanos - System.nanoTime() > 0;
  }

  /** Waits for a valid lease, so that an instance that was paused starts no further calls. */
  synchronized void beginCall() throws InterruptedException {
    while (stopped || !hasLease()) {
      pause(Long.MAX_VALUE);
    }
    runningCalls++;
  }

  synchronized void endCall() {
    runningCalls--;
    if (stopped) {
      notifyAll();
    }
  }

  synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  synchronized boolean isStopped() {
    return stopped;
  }

  /** After {@link #stop}, waits for the running calls and returns whether they have ended. */
  synchronized boolean awaitCalls(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (runningCalls > 0 && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return runningCalls == 0;
  }

  private void pause(long nanos) throws InterruptedException {
    if (stopped) {
      throw new InterruptedException("the handler has stopped");
    }
    TimeUnit.NANOSECONDS.timedWait(this, nanos);
  }

  // ---- new events

  synchronized long position() {
    return position;
  }

  synchronized void advance(long next) {
    position = Math.max(position, next);
  }

  /**
   * Adds a new event to its stream's backlog, if there is one, and returns true. Otherwise waits
   * until there is room for another backlog, in case the event fails.
   */
  synchronized boolean defer(RecordedEvent event) throws InterruptedException {
    Backlog backlog = backlogs.get(event.stream());
    if (backlog != null) {
      backlog.last = event.position();
      advance(event.position() + 1);
      return true;
    }
    while (isFull()) {
      pause(Long.MAX_VALUE);
    }
    return false;
  }

  synchronized boolean isFull() {
    return backlogs.size() >= StuckProcesses.MAX_STUCK;
  }

  // ---- results of calls

  synchronized void succeeded(RecordedEvent event) {
    handled++;
    advance(event.position() + 1);
    passed(event);
  }

  synchronized void failed(RecordedEvent event, int attempt, Throwable failure) {
    advance(event.position() + 1);
    Backlog backlog =
        backlogs.computeIfAbsent(
            event.stream(), unused -> new Backlog(event.position(), event.position(), null));
    advanceBacklog(event.stream(), event.position());
    backlog.revision = event.revision();
    backlog.attempts = attempt;
    backlog.dueNanos = System.nanoTime() + definition.backoff().pause(attempt).toNanos();
    // A message that differs at each attempt must not cause the state to be written each time.
    if (Integer.bitCount(attempt) == 1) {
      var reason = new StringBuilder();
      String.valueOf(failure).codePoints().limit(MAX_REASON_CHARS).forEach(reason::appendCodePoint);
      backlog.reason = reason.toString();
    }
    notifyAll();
  }

  // ---- backlogs

  /** Removes an event and its predecessors from the stream's backlog, if there is one. */
  synchronized void passed(RecordedEvent event) {
    Backlog backlog = backlogs.get(event.stream());
    if (backlog != null) {
      backlog.revision = event.revision() + 1;
      advanceBacklog(event.stream(), event.position() + 1);
    }
  }

  synchronized void advanceBacklog(String stream, long next) {
    Backlog backlog = backlogs.get(stream);
    if (backlog == null || next <= backlog.from) {
      return;
    }
    backlog.from = next;
    backlog.reason = null;
    backlog.attempts = 0;
    backlog.retryRequested = false;
    backlog.skipRequested = false;
    if (next > backlog.last) {
      backlogs.remove(stream);
      notifyAll();
    }
  }

  synchronized void request(HandlerLog.Request request) {
    Backlog backlog = backlogs.get(request.stream());
    if (backlog != null && backlog.from == request.position()) {
      backlog.retryRequested = true;
      backlog.skipRequested |= request.skip();
      notifyAll();
    }
  }

  /** Waits for a backlog that is due. Requested retries come first, and then the most overdue. */
  synchronized Turn awaitTurn() throws InterruptedException {
    while (true) {
      long now = System.nanoTime();
      var first =
          backlogs.entrySet().stream()
              .min(Comparator.comparingLong(entry -> delayNanos(entry.getValue(), now)));
      long delayNanos =
          first.map(entry -> delayNanos(entry.getValue(), now)).orElse(Long.MAX_VALUE);
      if (delayNanos <= 0) {
        Backlog backlog = first.orElseThrow().getValue();
        backlog.attempts = backlog.retryRequested ? 0 : backlog.attempts;
        backlog.retryRequested = false;
        backlog.dueNanos = now;
        return new Turn(
            first.orElseThrow().getKey(),
            backlog.from,
            backlog.last,
            backlog.revision,
            backlog.reason != null,
            backlog.skipRequested,
            backlog.attempts);
      }
      pause(delayNanos);
    }
  }

  private long delayNanos(Backlog backlog, long now) {
    if (backlog.retryRequested) {
      return Long.MIN_VALUE;
    }
    return definition.backoff().again(backlog.attempts) ? backlog.dueNanos - now : Long.MAX_VALUE;
  }

  // ---- progress

  /** Returns the position before which all events are handled. */
  synchronized long handledBefore() {
    return backlogs.values().stream()
        .mapToLong(backlog -> backlog.from)
        .reduce(position, Math::min);
  }

  synchronized Checkpoint checkpoint() {
    List<Stuck> stuck = new ArrayList<>();
    List<Stuck> resuming = new ArrayList<>();
    backlogs.forEach((stream, backlog) -> {
      if (backlog.reason == null) {
        resuming.add(new Stuck(stream, backlog.from, ""));
      } else {
        stuck.add(new Stuck(stream, backlog.from, backlog.reason));
      }
    });
    return new Checkpoint(
        position, new HandlerLog.State(definition.types(), stuck, resuming), handled);
  }
}
