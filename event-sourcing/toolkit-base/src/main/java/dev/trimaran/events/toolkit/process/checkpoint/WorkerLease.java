package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Versions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One instance's view of the lease of an event handler or a process manager. Each write is
 * conditional on the previous write, so it fails if another instance has taken over. Only the
 * lease's lane uses this class, except where a method says otherwise.
 */
public final class WorkerLease {
  public final String id = UUID.randomUUID().toString();

  private final WorkerLog streams;
  private final List<String> types;
  private final StartingPoint startingPoint;

  /** A lease that a test cluster has restored may name an instance that has been closed since. */
  private final long restoredEvents;

  /** The IDs of the writes whose outcome is unknown. */
  private final Set<UUID> inDoubt = new HashSet<>();

  private @Nullable UUID event;
  private long writtenAt;
  private long revision = Page.NONE;
  private boolean isRestored;
  private boolean expectsHandover;
  private boolean needsLimit;

  /** The revision that this instance's last claim gave to {@link WorkerLog#holderStream}. */
  private long holderRevision;

  /** The last known checkpoint, always with details. Any thread may read it. */
  private volatile ProcessProgress progress;

  /** The position of this instance's first write. Any thread may read it. */
  private volatile long joinedAt = Long.MAX_VALUE;

  public WorkerLease(
      WorkerLog streams, List<String> types, StartingPoint startingPoint, long restoredEvents) {
    this.streams = streams;
    this.types = types;
    this.startingPoint = startingPoint;
    this.restoredEvents = restoredEvents;
    this.progress = ProcessProgress.at(0, types);
  }

  public ProcessProgress progress() {
    return progress;
  }

  public ProcessProgress.Details details() {
    return Objects.requireNonNull(progress.details());
  }

  /** Returns the write that has just succeeded. */
  public OwnWrites.Write lastWrite() {
    return new OwnWrites.Write(writtenAt, Objects.requireNonNull(event));
  }

  public long joinedAt() {
    return joinedAt;
  }

  /** Creates the checkpoint if there is none, without acquiring the lease. */
  public void prepare() {
    if (event == null) {
      streams.register();
      refresh();
    }
    if (event == null
        && !write(
            FinishedSteps.inherit(
                streams, ProcessProgress.at(startingPoint.position(streams, types), types)),
            new WorkerLog.State(types, List.of(), List.of()))) {
      refresh();
    }
  }

  /** Reads the lease, and returns whether it is unchanged, except by this instance. */
  public boolean refresh() {
    Page page = streams.lease();
    if (page.events().isEmpty()) {
      if (event != null) {
        // Starting again would repeat every side effect.
        throw new WorkerException(
            streams.label()
                + " has stopped, because its checkpoint was deleted or the log has lost it:"
                + " restart the application to start it as a new "
                + streams.kind().word);
      }
      revision = page.last();
      return false;
    }
    RecordedEvent newest = page.events().getFirst();
    if (newest.id().equals(event)) {
      return true;
    }
    ProcessProgress stored = WorkerLog.decode(newest, ProcessProgress.class);
    progress = withDetails(stored);
    isRestored = newest.position() < restoredEvents;
    event = newest.id();
    revision = newest.revision();
    boolean isOwn = inDoubt.contains(event);
    inDoubt.clear();
    return isOwn;
  }

  /**
   * Completes the checkpoint of an earlier release, which records no missed types. For a handler,
   * they follow from the checkpoints that this instance has seen. Any thread may call this method.
   */
  public ProcessProgress withDetails(ProcessProgress stored) {
    if (stored.details() != null) {
      return stored;
    }
    List<String> followed = streams.state().types();
    ProcessProgress known = progress;
    var coverage =
        new Coverage(stored.position(), followed.isEmpty() ? types : followed, details().missed())
            .missing(
                types,
                event == null ? stored.position() : Math.min(stored.position(), known.position()));
    return stored.with(
        stored.owner(), ProcessProgress.Details.of(coverage.types(), coverage.missed()));
  }

  public Result.Observed observe(long wallUs) {
    if (event == null) {
      prepare();
    } else {
      refresh();
    }
    String owner = isRestored ? "" : progress.owner();
    boolean isOwn = owner.equals(id);
    return new Result.Observed(
        owner,
        isOwn,
        revision,
        !owner.isEmpty() && !isOwn && hasWork(wallUs),
        details().types(),
        details().versions());
  }

  private boolean hasWork(long wallUs) {
    ProcessProgress.Details details = details();
    return details.dueUs() <= wallUs
        || (details.nextRequest() >= 0 && streams.hasRequest(details.nextRequest()))
        || !streams
            .firstPage(
                Read.matching(streams.inputs(details.types())).from(progress.position()).atMost(1))
            .events()
            .isEmpty();
  }

  public void announce(Versions versions) {
    if (!details().types().containsAll(types) || !versions.equals(details().versions())) {
      expectsHandover = true;
    }
    joinedAt = Math.min(joinedAt, streams.announce(id, types, versions));
  }

  public boolean claim() {
    ProcessProgress.Details stored = details();
    // This instance may write events of an added type, and then crash before its first checkpoint.
    Coverage known =
        new Coverage(progress.position(), stored.types(), stored.missed())
            .missing(types, progress.position());
    return write(progress.with(id, stored.withMissed(known.missed())), null, true);
  }

  /**
   * Returns a check for the appends of a process manager's steps and commands. It fails once
   * another claim has followed this instance's last claim.
   */
  public StreamAppend fence() {
    return new StreamAppend(
        streams.holderStream(), ExpectedRevision.exactly(holderRevision), List.of());
  }

  /** Frees the lease if it names this instance. The checkpoint is the one that the log has now. */
  public void release() {
    // A write in doubt may still be on its way, and then defeats the first attempt.
    for (int attempt = 0;
        attempt < 2 && (expectsHandover || !inDoubt.isEmpty() || progress.owner().equals(id));
        attempt++) {
      if (streams.lease().events().isEmpty()) {
        return;
      }
      refresh();
      if (!progress.owner().equals(id) || write(progress.with("", details()), null)) {
        return;
      }
    }
  }

  /** Returns false if the lease has changed since it was last read or written. */
  public boolean write(ProcessProgress next, WorkerLog.@Nullable State state) {
    return write(next, state, false);
  }

  private boolean write(ProcessProgress next, WorkerLog.@Nullable State state, boolean isClaim) {
    if (needsLimit) {
      streams.log().append(Append.limit(streams.leaseStream(), 1));
      needsLimit = false;
    }
    UUID attempt = UUID.randomUUID();
    inDoubt.add(attempt);
    var expected =
        revision == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
    AppendResult result =
        isClaim
            ? streams.takeLease(attempt, expected, next, state)
            : streams.writeLease(attempt, expected, next, state);
    if (!(result instanceof AppendResult.Written written)) {
      inDoubt.remove(attempt);
      return false;
    }
    inDoubt.clear();
    event = attempt;
    writtenAt = written.position();
    revision = written.revisions().getFirst();
    if (isClaim && streams.kind().hasDeadlines()) {
      holderRevision = written.revisions().getFirst();
      revision = written.revisions().getLast();
    }
    progress = next;
    isRestored = false;
    joinedAt = Math.min(joinedAt, written.position());
    // The limit is set again each time the stream's length doubles, in case an instance crashed.
    needsLimit = Long.bitCount(revision + 1) == 1;
    return true;
  }
}
