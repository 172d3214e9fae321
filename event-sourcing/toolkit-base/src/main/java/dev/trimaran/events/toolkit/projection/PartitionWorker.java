package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Advances one partition to an exact position, for a rebuild or a change of the partitions. Unlike
 * a worker, it has no lease, and gives up after repeated failures. Any thread may call {@link
 * #position}.
 */
final class PartitionWorker implements AutoCloseable {
  private static final Duration UNAVAILABLE_DELAY = Duration.ofMillis(50);
  private static final Backoff DATABASE_RETRIES =
      new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1), 20);

  private final ProjectionTask task;
  private final Partition partition;
  private final InterruptibleWaits waits;
  private @Nullable ReadModelWriter writer;
  private volatile long position = -1;

  PartitionWorker(ProjectionTask task, Partition partition, InterruptibleWaits waits) {
    this.task = task;
    this.partition = partition;
    this.waits = waits;
  }

  /** Returns the first position that has not been processed, or -1 before the start. */
  long position() {
    return position;
  }

  /**
   * Runs until all events before the given position have been processed and the checkpoint has been
   * saved.
   *
   * @throws SQLException if the database keeps failing after repeated attempts
   */
  void runTo(long until) throws SQLException, InterruptedException {
    for (int failures = 0; position < until; ) {
      long before = position;
      try {
        advance(until);
      } catch (FencedException e) {
        throw e;
      } catch (LostHistoryException e) {
        throw ProjectionException.ofLostHistory(task.projection().name(), e);
      } catch (EventLogException e) {
        if (e.kind() != EventLogException.Kind.UNAVAILABLE) {
          throw e;
        }
        waits.sleep(UNAVAILABLE_DELAY);
      } catch (SQLException e) {
        failures = position > before ? 1 : failures + 1;
        if (!DATABASE_RETRIES.again(failures)) {
          throw e;
        }
        waits.sleep(DATABASE_RETRIES.pause(failures));
      }
    }
  }

  /**
   * Continues from the stored checkpoint, because the outcome of the last commit may be unknown.
   */
  private void advance(long until) throws SQLException, InterruptedException {
    close();
    var open = new ReadModelWriter(task, partition, waits, () -> true);
    writer = open;
    HistoryReader reader = open.newReader();
    reader.verify(History.reaching(until));
    CallMonitor monitor = task.context().newMonitor(task.projection());
    position = open.coverage().position();
    while (position < until) {
      Page page = waits.read(reader, position);
      monitor.held().add(page.events(), monitor.nowMs());
      long next = Math.min(page.next(), until);
      List<RecordedEvent> rest =
          page.events().stream()
              .filter(event -> event.position() < next && partition.contains(event.stream()))
              .toList();
      while (position < next) {
        waits.sleep(Duration.ZERO); // Throws if the rebuild was aborted.
        rest =
            rest.subList(
                open.write(rest, next, reader.history(), monitor, PartitionWorker::fail),
                rest.size());
        position = open.coverage().position();
      }
    }
  }

  /** Endless attempts would keep a rebuild's caller waiting without any report. */
  private static void fail(ProjectionException failure) {
    throw failure;
  }

  @Override
  public void close() throws SQLException {
    if (writer != null) {
      writer.close();
    }
  }
}
