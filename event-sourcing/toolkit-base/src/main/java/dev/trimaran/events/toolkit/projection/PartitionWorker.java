package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the events of one partition (a subset of the streams) to a read model. This class is not
 * thread-safe, but any thread may call {@link #position}.
 */
final class PartitionWorker implements AutoCloseable {

  /**
   * The maximum number of log positions that the worker can advance without saving its checkpoint.
   * The limit matters when none of the events belong to this partition. It bounds how much of the
   * log is read again after a crash.
   */
  private static final long MAX_UNSAVED_POSITIONS = 1000;

  /** The delay before retrying when no node of the event store is available. */
  private static final Duration UNAVAILABLE_DELAY = Duration.ofMillis(50);

  private static final Backoff DATABASE_RETRIES =
      new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1), 20);

  private final ProjectionTask task;
  private final Partition partition;
  private final InterruptibleWaits waits;
  private final EventQuery query;
  private @Nullable ReadModelWriter writer;
  private @Nullable Subscription subscription;
  private volatile long position = -1;
  private volatile long end;
  private volatile int quarantinedCount;
  private volatile @Nullable Quarantined firstQuarantined;

  PartitionWorker(ProjectionTask task, Partition partition, InterruptibleWaits waits) {
    this.task = task;
    this.partition = partition;
    this.waits = waits;
    this.query = task.projection().query(task.context().events());
  }

  /**
   * Returns the first position that has not been processed, or -1 before the worker has started.
   */
  long position() {
    return position;
  }

  /**
   * Returns the end of the log (the position after its last event), as reported by the most recent
   * read. Returns 0 before the first read.
   */
  long end() {
    return end;
  }

  /**
   * Returns the number of quarantined streams, which are suspended because one of their events
   * failed.
   */
  int quarantinedCount() {
    return quarantinedCount;
  }

  /** Returns whether the checkpoint is loaded, so that the next step reads events. */
  boolean isOpen() {
    return writer != null && subscription != null;
  }

  /** Returns one of the quarantined streams, or null if there is none. */
  @Nullable Quarantined firstQuarantined() {
    return firstQuarantined;
  }

  /**
   * Runs until all events before the given position have been processed and the checkpoint has been
   * saved.
   *
   * @throws SQLException if the database keeps failing after repeated attempts
   */
  void runTo(long until) throws SQLException, InterruptedException {
    int failures = 0;
    long saved = -1;
    while (true) {
      try {
        do {
          step(until, Duration.ofSeconds(1));
          ReadModelWriter open = writer;
          if (open != null && open.position() > saved) {
            saved = open.position();
            failures = 0;
          }
        } while (position < until);
        save();
        return;
      } catch (FencedException e) {
        throw e;
      } catch (SQLException e) {
        closeAfter(e); // the outcome of the last save is unknown
        if (!DATABASE_RETRIES.again(++failures)) {
          throw e;
        }
        waits.sleep(DATABASE_RETRIES.pause(failures));
      }
    }
  }

  /**
   * Applies at most one batch of events, or waits for new events. The first call only loads the
   * checkpoint, because the checkpoint may already be at the position that the caller needs.
   *
   * @param until the position to stop at, exclusive
   * @return the number of events processed
   * @throws FencedException if another process has taken over
   * @throws SQLException if the database fails; the next call restarts from the stored checkpoint
   * @throws ProjectionException if an event fails during a rebuild
   */
  int step(long until, Duration wait) throws SQLException, InterruptedException {
    try {
      if (writer == null || subscription == null) {
        ReadModelWriter opened = open();
        writer = opened;
        long requiredPosition = Math.max(opened.position(), until == Long.MAX_VALUE ? 0 : until);
        if (task.context().verifyLogReaches(task.projection().name(), requiredPosition)) {
          updateQuarantineStatus(opened);
          position = opened.position();
          subscription = subscribe(position);
        } else {
          close();
          waits.sleep(UNAVAILABLE_DELAY);
        }
      } else if (position < until) {
        Page page = waits.next(subscription, wait);
        end = Math.max(end, page.last() + 1);
        if (page.next() > until) {
          subscription = subscribe(until);
        }
        return applyPage(page, Math.min(page.next(), until));
      }
      return 0;
    } catch (SQLException | RuntimeException | InterruptedException e) {
      closeAfter(e);
      throw e;
    }
  }

  private void closeAfter(Exception failure) {
    try {
      close();
    } catch (SQLException closeFailure) {
      failure.addSuppressed(closeFailure);
    }
  }

  private int applyPage(Page page, long next) throws SQLException, InterruptedException {
    List<RecordedEvent> relevant =
        page.events().stream()
            .filter(event -> event.position() < next && partition.contains(event.stream()))
            .toList();
    if (!relevant.isEmpty() && writer != null) {
      writer.write(relevant, next);
      updateQuarantineStatus(writer);
    }
    boolean idle = next == position;
    position = next; // the stored checkpoint may lag if this partition had no events
    if (idle || (writer != null && next - writer.position() >= MAX_UNSAVED_POSITIONS)) {
      save();
    }
    return relevant.size();
  }

  private void updateQuarantineStatus(ReadModelWriter open) {
    firstQuarantined = open.leftOut();
    quarantinedCount = open.quarantined();
  }

  private void save() throws SQLException, InterruptedException {
    if (writer != null && writer.position() < position) {
      writer.write(List.of(), position);
    }
  }

  private ReadModelWriter open() throws SQLException {
    Connection db = task.context().database().open();
    try {
      return new ReadModelWriter(task, partition, waits, db);
    } catch (SQLException | RuntimeException e) {
      try (db) {
        throw e;
      }
    }
  }

  private Subscription subscribe(long from) {
    Read first = Read.matching(query).from(from).atMost(task.context().options().batch());
    return new Subscription(task.context().log(), first, Backoff.FOREVER);
  }

  @Override
  public void close() throws SQLException {
    ReadModelWriter open = writer;
    writer = null;
    subscription = null;
    if (open != null) {
      open.close();
    }
  }
}
