package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

/**
 * Elects one active worker among the workers of a process manager. The active worker holds a lease,
 * which it renews by writing its progress to a shared stream. Each write is conditional on the
 * revision of the previous write. If a worker has been replaced, its next write therefore fails.
 *
 * <p>A standby worker takes over when it has seen no write for the lease duration. The standby
 * measures that time on its own clock, so clocks do not have to be synchronized.
 */
final class WorkerLease {

  private static final JsonEvents JSON =
      JsonEvents.of(ProcessProgress.class).named(ProcessProgress.class, "ProcessProgress");

  /** A sentinel that differs from every real revision. */
  private static final long UNKNOWN_REVISION = -2;

  private final EventLog log;
  private final String stream;
  private final Duration lease;
  private final InstantSource clock;
  private final String workerId = UUID.randomUUID().toString();
  private ProcessProgress progress = ProcessProgress.START;
  private long revision = UNKNOWN_REVISION;
  private Instant lastWriteTime = Instant.MIN;
  private boolean held;

  WorkerLease(EventLog log, String definition, Duration lease, InstantSource clock) {
    this.log = log;
    this.stream = "process:" + definition;
    this.lease = lease;
    this.clock = clock;
  }

  /** Returns whether this worker is active. */
  boolean isHeld() {
    return held;
  }

  /** Tries to acquire the lease, and returns whether this worker is now active. */
  boolean claim() {
    Page newest = log.read(Read.stream(stream).upToDate().backwards().atMost(1));
    if (newest.last() != revision) {
      revision = newest.last();
      lastWriteTime = clock.instant();
      progress =
          newest.events().isEmpty()
              ? ProcessProgress.START
              : (ProcessProgress) JSON.read(newest.events().getFirst()).getFirst();
    }
    boolean free =
        progress.owner().isEmpty()
            || progress.owner().equals(workerId)
            || predatesReset(newest)
            || !clock.instant().isBefore(lastWriteTime.plus(lease));
    return free && write(progress);
  }

  /** A lease that a test cluster has restored may name a worker that has been closed since. */
  private boolean predatesReset(Page newest) {
    long kept = EventStoreResets.latest(log::endpoints).awaitEvents();
    return newest.events().stream().anyMatch(event -> event.position() < kept);
  }

  /** Discards the lease without writing to the log. */
  void clear() {
    held = false;
    revision = UNKNOWN_REVISION;
  }

  /** Returns the most recently saved progress. */
  ProcessProgress progress() {
    return progress;
  }

  /** Returns whether this worker should write again to renew its lease. */
  boolean isRenewalDue() {
    return !clock.instant().isBefore(lastWriteTime.plus(lease.dividedBy(3)));
  }

  /** Saves the progress. Returns false if another worker has taken over. */
  boolean write(ProcessProgress newProgress) {
    return write(newProgress, workerId);
  }

  /** Releases the lease, so that another worker can take over immediately. */
  void release() {
    if (held) {
      write(progress, "");
      held = false;
    }
  }

  private boolean write(ProcessProgress newProgress, String owner) {
    var expected =
        revision == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
    var event = JSON.write(UUID.randomUUID(), newProgress.withOwner(owner), EventContext.NONE);
    held =
        switch (log.append(Append.to(stream, expected, List.of(event)))) {
          case AppendResult.Written written -> {
            revision = written.revisions().getFirst();
            lastWriteTime = clock.instant();
            progress = newProgress.withOwner(owner);
            yield true;
          }
          case AppendResult.Refused ignored -> {
            revision = UNKNOWN_REVISION;
            yield false;
          }
          case AppendResult.ConditionFailed ignored -> {
            revision = UNKNOWN_REVISION;
            yield false;
          }
        };
    if (held && Long.bitCount(revision + 1) == 1) {
      log.append(
          // Limit the stream to its newest event. The limit is set again each time the stream's
          // event count doubles, in case an earlier attempt was lost.
          Append.limit(stream, 1));
    }
    return held;
  }
}
