package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Draft;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Header;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Slot;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the deadlines of a tenure, and keeps their snapshot recent. A snapshot of n deadlines is
 * replaced after n / 2 writes, so a restart reads O(n) records, and a step causes O(1) more work.
 *
 * <p>The load uses this class first, and afterward only the lease's lane does. A snapshot only
 * saves time, so a failure to write it never fails the worker.
 */
public final class DeadlineCompaction {
  private static final System.Logger LOG =
      System.getLogger("dev.trimaran.events.toolkit.process.ProcessWorker");
  private static final int MIN_WRITES = 16;

  /** The next checkpoint waits for this work, so a large snapshot takes many turns. */
  private static final int MAX_UNITS_PER_TURN = 16;

  private final WorkerLog streams;
  private final DeadlineSnapshots snapshots;
  private final Map<String, String> renames;
  private final WorkerClock clock;
  private final long maxTurnMs;

  /** The last checkpoint of this tenure. */
  private @Nullable ProcessProgress checkpoint;

  /** The last snapshot, or the load, has the deadlines that were set from this position on. */
  private long coveredFrom;

  /** The number of deadlines in the last snapshot. */
  private long size;

  /** An estimate of the records that a new snapshot would save a restart from reading. */
  private long writes;

  private @Nullable DeadlineWriter writer;
  private boolean hasWarned;

  public DeadlineCompaction(
      WorkerLog streams, Map<String, String> renames, Duration lease, WorkerClock clock) {
    this.streams = streams;
    this.snapshots = new DeadlineSnapshots(streams);
    this.renames = renames;
    this.clock = clock;
    this.maxTurnMs = lease.toMillis() / 6;
  }

  private static long threshold(long deadlines) {
    return Math.max(MIN_WRITES, deadlines / 2);
  }

  /** Returns the pending deadlines. If that takes many steps, it also stores the result. */
  public List<Deadline> load(ProcessProgress progress) {
    long stepsFrom = progress.stepsFrom();
    writer = null;
    List<Slot> slots = snapshots.slots();
    var scan = new DeadlineScan(streams, slots, renames, stepsFrom, Long.MAX_VALUE);
    // An operator's tool has no definition, and takes the renames from the snapshot.
    if (!renames.equals(storedRenames(slots)) || isOutdated(scan.base(), progress)) {
      attempt(() ->
          begin(slots, stepsFrom, new DeadlineWriter.Basis(progress, renames, Long.MIN_VALUE)));
    }
    if (writer != null) {
      scan = writer.scan();
    }
    List<Deadline> pending =
        scan.finish()
            .entries()
            .filter(each -> each.position() >= stepsFrom)
            .map(DeadlineTable.Entry::deadline)
            .toList();
    coveredFrom = scan.from();
    size = Math.min(scan.entriesRead(), pending.size());
    writes = writer == null ? Math.max(scan.stepsRead(), scan.entriesRead() - size) : 0;
    attempt(() -> advance(Integer.MAX_VALUE, Settings.NEVER));
    return pending;
  }

  static Map<String, String> storedRenames(List<Slot> slots) {
    Header newest = slots.getFirst().header();
    return newest == null ? Map.of() : newest.renames();
  }

  /** Returns whether enough finished steps follow a snapshot to make a new one worthwhile. */
  private boolean isOutdated(@Nullable Header base, ProcessProgress progress) {
    long from = base == null ? progress.stepsFrom() : base.before();
    long threshold = threshold(base == null ? 0 : base.size());
    if (!hasDeadlines(progress) || progress.undoneFrom() - from < threshold) {
      return false;
    }
    int sample = (int) Math.min(threshold, Read.MAX_EVENTS);
    Page page = new StepLog(streams.log(), streams.name()).page(from, sample);
    return !page.end() && page.next() <= progress.undoneFrom();
  }

  /** While the worker is behind, the steps with deadlines can all follow its position. */
  private static boolean hasDeadlines(ProcessProgress progress) {
    long dueUs = Objects.requireNonNull(progress.details()).dueUs();
    return progress.deadlinesFrom() < progress.position()
        || (dueUs != 0 && dueUs != Settings.NEVER);
  }

  /** Records a checkpoint, and the number of steps and commands since the previous one. */
  public void saved(ProcessProgress progress, int written) {
    checkpoint = progress;
    writes += written;
  }

  private boolean isDue(ProcessProgress progress) {
    // A retried process can bring back an older deadline, which the snapshot lacks.
    long uncovered = Math.max(0, coveredFrom - progress.stepsFrom());
    return hasDeadlines(progress) && writes + uncovered >= threshold(size);
  }

  /** Continues the current snapshot, or begins one if it is due. */
  public void takeTurn() {
    long untilMs = clock.nowMs() + maxTurnMs;
    attempt(() -> {
      if (writer == null && checkpoint != null && isDue(checkpoint)) {
        writes = 0;
        coveredFrom = Math.min(coveredFrom, checkpoint.stepsFrom());
        List<Slot> slots = snapshots.slots();
        begin(
            slots,
            scanFrom(slots.getFirst().header(), checkpoint),
            new DeadlineWriter.Basis(checkpoint, renames, firedBeforeUs(checkpoint)));
      }
      advance(MAX_UNITS_PER_TURN, untilMs);
    });
  }

  /** Chooses a range that later retries, which bring back older deadlines, rarely exceed. */
  private static long scanFrom(@Nullable Header newest, ProcessProgress progress) {
    long stepsFrom = progress.stepsFrom();
    if (newest == null || progress.stuck().isEmpty()) {
      return stepsFrom;
    }
    if (newest.from() <= stepsFrom) {
      return Math.min(stepsFrom, newest.before());
    }
    // Doubling the range bounds the total work if the processes are retried from young to old.
    return Math.max(0, stepsFrom - (newest.before() - stepsFrom));
  }

  private long firedBeforeUs(ProcessProgress progress) {
    long dueUs =
        Math.min(
            Objects.requireNonNull(progress.details()).dueUs(),
            WorkerClock.micros(clock.wall().instant()));
    return WorkerLog.backlogs(progress, WorkerLog.State.EMPTY).stream()
        .mapToLong(StoredBacklog::holdsAfterUs)
        .reduce(dueUs, Math::min);
  }

  private void begin(List<Slot> slots, long from, DeadlineWriter.Basis basis) {
    Draft draft = snapshots.begin(slots.getLast());
    if (draft != null) {
      var scan =
          new DeadlineScan(
              streams, List.of(slots.getFirst()), renames, from, draft.start().position());
      writer = new DeadlineWriter(streams, draft, scan, basis);
    }
  }

  private void advance(int maxUnits, long untilMs) {
    for (int unit = 0; writer != null && unit < maxUnits; unit++) {
      writer.advance();
      if (writer.isDone()) {
        size = writer.header().size();
        coveredFrom = writer.header().from();
        writer = null;
      } else if (clock.nowMs() > untilMs) {
        return;
      }
    }
  }

  private void attempt(Runnable work) {
    try {
      work.run();
    } catch (EventLogException e) {
      switch (e.kind()) {
        case UNAVAILABLE, INDEFINITE ->
            LOG.log(Level.DEBUG, streams.label() + " postpones the snapshot of its deadlines", e);
        case DENIED, INVALID -> abandon(e);
      }
    } catch (SerializationException e) {
      abandon(e);
    }
  }

  private void abandon(RuntimeException cause) {
    writer = null;
    LOG.log(
        hasWarned ? Level.DEBUG : Level.WARNING,
        streams.label()
            + " cannot store a snapshot of its deadlines, so its restarts are slower."
            + " Check that it may read and write the streams "
            + streams.leaseStream()
            + ":deadlines:* and their metadata",
        cause);
    hasWarned = true;
  }
}
