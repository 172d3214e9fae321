package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Competes for a handler's lease, and runs a {@link HandlerDelivery} while it holds the lease. The
 * lease and the checkpoint are written by a separate thread, so a slow call does not cause a
 * failover.
 */
final class HandlerRun {

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofMillis(250);
  private static final Duration STANDBY_INTERVAL = Duration.ofSeconds(1);

  private final HandlerDefinition definition;
  private final EventLog log;
  private final HandlerLog streams;
  private final HandlerLoop loop;
  private final long resetNumber = EventStoreResets.count();
  private volatile @Nullable HandlerDelivery delivery;
  private volatile boolean stopping;
  private final Semaphore wakeUp = new Semaphore(0);

  /** The position before which no instance will repeat an event. */
  private volatile long savedBefore;

  /** The stuck streams at the last checkpoint, which are those that can be retried or skipped. */
  private volatile List<Stuck> stuck = List.of();

  /** Guards the following fields. */
  private final Lock lock = new ReentrantLock();

  private final WorkerLease lease;

  /** The last checkpoint, or null if it is unknown whether the last write took effect. */
  private HandlerCursor.@Nullable Checkpoint saved;

  private long nextRequest;
  private long reportedEvents;
  private long reportedLag;

  HandlerRun(HandlerDefinition definition, EventLog log) {
    this.definition = definition;
    this.log = log;
    this.streams = new HandlerLog(log, definition.name());
    this.lease =
        new WorkerLease(
            log,
            streams.leaseStream(),
            definition.lease(),
            () -> Instant.EPOCH.plusNanos(System.nanoTime()),
            this::register);
    this.loop = new HandlerLoop(definition, "lease", this::runOnce);
  }

  /**
   * Prepares the streams of a handler that has no checkpoint, and returns its starting position.
   */
  private long register() {
    streams.register(definition.types());
    return definition.fromNow() ? streams.end() : 0;
  }

  /** Creates the checkpoint if there is none. Must precede {@link #start}. */
  void prepare() {
    lease.create();
    List<String> types = streams.state().types();
    if (!types.equals(definition.types())) {
      HandlerLoop.LOG.log(
          Level.WARNING,
          ("handler %s handles %s, but continues from a checkpoint for %s."
                  + " Added types are delivered only after this instance takes over."
                  + " If these are different handlers, rename one of them")
              .formatted(definition.name(), definition.types(), types));
    }
  }

  void start() {
    loop.start();
  }

  private void runOnce() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      HandlerDelivery active = delivery;
      if (active != null) {
        maintain(active);
      } else if (!stopping) {
        claim();
      }
    } finally {
      lock.unlock();
    }
    Duration interval = delivery == null ? STANDBY_INTERVAL : CHECKPOINT_INTERVAL;
    Duration delay = Collections.min(List.of(interval, definition.lease().dividedBy(6)));
    if (wakeUp.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
      wakeUp.drainPermits();
    }
  }

  private void claim() {
    long sentNanos = System.nanoTime();
    if (!lease.claim()) {
      return;
    }
    HandlerLog.State state = streams.state();
    var cursor = new HandlerCursor(definition, lease.progress().position(), state);
    nextRequest = state.stuck().isEmpty() ? 0 : streams.readRequests(0, cursor::request);
    saved = new HandlerCursor.Checkpoint(cursor.position(), state, 0);
    stuck = state.stuck();
    reportedEvents = 0;
    cursor.renewed(sentNanos);
    var active = new HandlerDelivery(definition, log, cursor);
    delivery = active;
    if (!stopping) { // Otherwise stopCalls() may have missed this delivery.
      active.start();
    }
  }

  private void maintain(HandlerDelivery active) throws InterruptedException {
    HandlerCursor cursor = active.cursor;
    HandlerCursor.Checkpoint checkpoint = cursor.checkpoint();
    // A new position alone is no reason to write, or each checkpoint would cause the next one.
    if (saved == null
        || saved.handled() != checkpoint.handled()
        || !saved.state().equals(checkpoint.state())
        || lease.isRenewalDue()) {
      long sentNanos = System.nanoTime();
      if (!save(checkpoint)) {
        HandlerLoop.LOG.log(
            Level.WARNING,
            "handler "
                + definition.name()
                + " has lost its lease, and this instance is now a standby");
        cursor.stop();
        cursor.awaitCalls(definition.closeTimeout());
        active.cancel();
        end();
        return;
      }
      cursor.renewed(sentNanos);
    }
    if (!stuck.isEmpty()) {
      nextRequest = streams.readRequests(nextRequest, cursor::request);
    }
    if (!definition.listeners().isEmpty()) {
      long unread = active.isCaughtUp() ? 0 : streams.unread(definition.query(), cursor.position());
      report(checkpoint, unread + checkpoint.state().resuming().size());
    }
    savedBefore = checkpoint.state().handledBefore(checkpoint.position());
  }

  /**
   * Returns whether a checkpoint covers a position. Requests an early checkpoint if that would
   * cover it.
   */
  boolean isSaved(long position) {
    HandlerDelivery active = delivery;
    if (savedBefore > position) {
      return true;
    }
    if (active == null) {
      return streams.handledBefore() > position;
    }
    if (active.cursor.handledBefore() > position) {
      wakeUp.release();
    }
    return false;
  }

  private void report(HandlerCursor.Checkpoint checkpoint, long lag) {
    int events = (int) (checkpoint.handled() - reportedEvents);
    reportedEvents = checkpoint.handled();
    reportedLag = lag;
    definition.report(
        listener -> listener.progressed(definition.name(), events, lag, stuck.size()));
  }

  /** Writes a checkpoint. Returns false if another instance has taken over. */
  private boolean save(HandlerCursor.Checkpoint checkpoint) {
    List<StreamAppend> state =
        saved != null && saved.state().equals(checkpoint.state())
            ? List.of()
            : List.of(streams.stateWrite(checkpoint.state()));
    var progress = ProcessProgress.at(checkpoint.position());
    saved = null;
    // The conflict may be with an earlier write of this instance whose response was lost.
    if (lease.write(progress, state) || (lease.isLastWriter() && lease.write(progress, state))) {
      saved = checkpoint;
      stuck = checkpoint.state().stuck();
    }
    return saved != null;
  }

  private void end() {
    if (delivery != null) {
      delivery = null;
      savedBefore = 0;
      stuck = List.of();
      definition.report(listener -> listener.ended(definition.name()));
    }
  }

  /** Prevents further calls, without waiting for those that are running. */
  void stopCalls() {
    stopping = true;
    delivery().ifPresent(active -> active.cursor.stop());
  }

  /** Lets the running calls finish, saves the checkpoint and releases the lease. */
  void close() {
    stopCalls();
    try {
      HandlerDelivery active = delivery;
      if (active != null && !wasReset() && !active.cursor.awaitCalls(definition.closeTimeout())) {
        HandlerLoop.LOG.log(
            Level.WARNING,
            "a call of handler "
                + definition.name()
                + " has exceeded closeTimeout: it is interrupted and will be repeated");
      }
      // An interrupted write would have an unknown outcome, so wait for the lease thread's
      // iteration.
      if (!wasReset() && lock.tryLock(ProcessDefinition.LEASE.toNanos(), TimeUnit.NANOSECONDS)) {
        try {
          loop.cancel();
          release();
        } finally {
          lock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      HandlerLoop.LOG.log(
          Level.WARNING,
          "handler "
              + definition.name()
              + " cannot save its last checkpoint, so its latest calls may be repeated",
          e);
    } finally {
      cancel();
    }
  }

  private void release() {
    HandlerDelivery active = delivery;
    if (active != null) {
      active.cancel();
      HandlerCursor.Checkpoint checkpoint = active.cursor.checkpoint();
      save(checkpoint);
      report(checkpoint, reportedLag);
      end();
    }
    lease.release();
  }

  /** Stops all threads without writing to the log. */
  void cancel() {
    stopCalls();
    loop.cancel();
    delivery().ifPresent(HandlerDelivery::cancel);
    end();
  }

  private boolean wasReset() {
    return EventStoreResets.latest(log::endpoints).number() > resetNumber;
  }

  /** Returns the current delivery, or an empty value on a standby. */
  Optional<HandlerDelivery> delivery() {
    return Optional.ofNullable(delivery);
  }

  boolean isCurrentThread() {
    return loop.isCurrentThread()
        || delivery().filter(HandlerDelivery::isCurrentThread).isPresent();
  }

  Optional<Throwable> failure() {
    return loop.failure()
        .or(() -> delivery().flatMap(HandlerDelivery::failure))
        .or(this::stuckFailure);
  }

  private Optional<Throwable> stuckFailure() {
    List<Stuck> all = stuck;
    String summary =
        all.size() >= StuckProcesses.MAX_STUCK
            ? HandlerDelivery.fullMessage(definition.name())
            : "handler " + definition.name() + " has a stuck stream";
    return all.stream()
        .findFirst()
        .map(first ->
            new IllegalStateException(
                summary + "; " + first.key() + " failed with " + first.reason()));
  }
}
