package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Elects one active worker among the workers of a process manager or event handler. The active
 * worker holds a lease, which it renews by writing its progress to a shared stream. Each write is
 * conditional on the revision of the previous write. If a worker has been replaced, its next write
 * therefore fails.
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
  private final LongSupplier start;
  private final String workerId = UUID.randomUUID().toString();
  private ProcessProgress progress = ProcessProgress.at(0);
  private long revision = UNKNOWN_REVISION;
  private Instant lastWriteTime = Instant.MIN;
  private boolean held;

  /** Whether the outcome of the last write is unknown, as after an interrupt. */
  private boolean inDoubt;

  /**
   * Creates a lease. {@code start} supplies the first position to read if there is no saved
   * progress.
   */
  WorkerLease(
      EventLog log, String stream, Duration lease, InstantSource clock, LongSupplier start) {
    this.log = log;
    this.stream = stream;
    this.start = start;
    this.lease = lease;
    this.clock = clock;
  }

  /** Returns whether this worker is active. */
  boolean isHeld() {
    return held;
  }

  /** Tries to acquire the lease, and returns whether this worker is now active. */
  boolean claim() {
    Page newest = refresh();
    boolean free =
        progress.owner().isEmpty()
            || progress.owner().equals(workerId)
            || predatesReset(newest)
            || !clock.instant().isBefore(lastWriteTime.plus(lease));
    return free && write(progress);
  }

  /** Saves the starting position, unless there is saved progress. Does not acquire the lease. */
  void create() {
    if (refresh().events().isEmpty()) {
      append(progress, "", List.of());
    }
  }

  /** Reads the lease, and returns whether its newest write is from this worker. */
  boolean isLastWriter() {
    refresh();
    return progress.owner().equals(workerId);
  }

  private Page refresh() {
    Page newest = log.read(Read.stream(stream).upToDate().backwards().atMost(1));
    if (newest.last() != revision) {
      progress =
          newest.events().isEmpty()
              ? ProcessProgress.at(start.getAsLong())
              : progressOf(newest.events().getFirst());
      revision = newest.last();
      lastWriteTime = clock.instant();
    }
    return newest;
  }

  static ProcessProgress progressOf(RecordedEvent event) {
    return (ProcessProgress) JSON.read(event).getFirst();
  }

  /** A lease that a test cluster has restored may name a worker that has been closed since. */
  private boolean predatesReset(Page newest) {
    long kept = EventStoreResets.latest(log::endpoints).awaitEvents();
    return newest.events().stream().anyMatch(event -> event.position() < kept);
  }

  /** Discards the lease without writing to the log. */
  void clear() {
    inDoubt = false;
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
    return write(newProgress, List.of());
  }

  /** Saves the progress atomically with other writes, which the lease therefore also fences. */
  boolean write(ProcessProgress newProgress, List<StreamAppend> others) {
    return revision != UNKNOWN_REVISION && append(newProgress, workerId, others);
  }

  /** Releases the lease, so that another worker can take over immediately. */
  void release() {
    if (inDoubt) {
      // The write in doubt may still be on its way, and then defeats the first attempt.
      for (int attempt = 0; attempt < 2 && isLastWriter(); attempt++) {
        append(progress, "", List.of());
      }
    } else if (held) {
      append(progress, "", List.of());
    }
  }

  private boolean append(ProcessProgress newProgress, String owner, List<StreamAppend> others) {
    var expected =
        revision == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
    var event = JSON.write(UUID.randomUUID(), newProgress.withOwner(owner), EventContext.NONE);
    List<StreamAppend> writes = new ArrayList<>(others);
    writes.addFirst(new StreamAppend(stream, expected, List.of(event)));
    inDoubt = true;
    boolean saved =
        switch (log.append(new Append(writes, null))) {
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
    inDoubt = false;
    held = saved && !owner.isEmpty();
    if (saved && Long.bitCount(revision + 1) == 1) {
      log.append(
          // Limit the stream to its newest event. The limit is set again each time the stream's
          // event count doubles, in case an earlier attempt was lost.
          Append.limit(stream, 1));
    }
    return held;
  }
}
