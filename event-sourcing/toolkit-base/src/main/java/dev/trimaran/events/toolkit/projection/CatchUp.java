package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.PersonalData;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Advances the partitions of a generation to exact positions, for a rebuild or a change of the
 * partitions. Unlike a worker, it has no lease, and gives up after repeated failures.
 *
 * <p>The log is read once, in <em>rounds</em>. A round reads a page for each partition, so that
 * more partitions do not mean smaller transactions, and ends when all partitions have applied their
 * events. The checkpoints are then equal, so the number of partitions can change between rounds.
 */
final class CatchUp {
  private static final Duration UNAVAILABLE_DELAY = Duration.ofMillis(50);
  private static final Backoff DATABASE_RETRIES =
      new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1), 20);
  private static final int MAX_ROUND_EVENTS = 8 * Read.MAX_EVENTS;

  /** The events of each partition, and the position that follows them. */
  private record Round(List<List<RecordedEvent>> events, long next, @Nullable History history) {}

  private final ProjectionTask task;
  private final TableGenerations generations;
  private final InterruptibleWaits waits;
  private final Executor threads;
  private final PersonalData personalData;
  private volatile AtomicLongArray positions = new AtomicLongArray(1);
  private volatile boolean hasCommitted;

  /** The first failure of the current round, which stops the other partitions. */
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  CatchUp(
      ProjectionTask task,
      TableGenerations generations,
      InterruptibleWaits waits,
      Executor threads) {
    this.task = task;
    this.generations = generations;
    this.waits = waits;
    this.threads = threads;
    this.personalData = task.context().newMonitor(task.projection()).personalData();
  }

  /** Returns the first position that has not been processed. Any thread may call this method. */
  long position() {
    AtomicLongArray all = positions;
    return IntStream.range(0, all.length()).mapToLong(all::get).min().orElseThrow();
  }

  /** Advances each existing partition to its own position. */
  void runTo(List<Long> until) throws SQLException, InterruptedException {
    repeat(() -> advance(until, () -> false));
  }

  /**
   * Advances all partitions to one position. While transactions must run serially, the generation
   * has a single partition, and so does exactly the work of one worker.
   */
  void runTo(long until, int workers) throws SQLException, InterruptedException {
    repeat(() -> {
      List<Long> stored = generations.positions(task.owner());
      if (stored.isEmpty()) {
        throw new FencedException(task.owner());
      }
      if (Collections.min(stored) >= until) {
        positions = new AtomicLongArray(new long[] {until});
        return true;
      }
      // Aligning the checkpoints beyond the target could overtake the current generation.
      boolean isAligned = stored.stream().distinct().count() == 1;
      int parts = isAligned ? generations.repartition(task, usable(workers), waits) : stored.size();
      return advance(Collections.nCopies(parts, until), () -> usable(workers) != parts);
    });
  }

  private int usable(int workers) {
    return task.gate().isSerial() ? 1 : workers;
  }

  private interface Attempt {
    /** Returns whether the work is complete. */
    boolean run() throws SQLException, InterruptedException;
  }

  private void repeat(Attempt attempt) throws SQLException, InterruptedException {
    int failures = 0;
    for (boolean isDone = false; !isDone; ) {
      try {
        isDone = attempt.run();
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
        failures = hasCommitted ? 1 : failures + 1;
        hasCommitted = false;
        if (!DATABASE_RETRIES.again(failures)) {
          throw e;
        }
        waits.sleep(DATABASE_RETRIES.pause(failures));
      }
    }
  }

  /**
   * Continues from the stored checkpoints, because the outcome of the last commit may be unknown.
   * Returns false if {@code stops} has ended the work after a round.
   */
  private boolean advance(List<Long> until, BooleanSupplier stops)
      throws SQLException, InterruptedException {
    try (Writers writers = Writers.open(task, until.size(), waits)) {
      List<ReadModelWriter> all = writers.all();
      positions =
          new AtomicLongArray(all.stream().mapToLong(each -> each.coverage().position()).toArray());
      ReadModelWriter lowest =
          Collections.min(all, Comparator.comparingLong(each -> each.coverage().position()));
      long end = Collections.max(until);
      HistoryReader reader = task.newReader(lowest.history());
      reader.verify(History.reaching(end));
      // The reader's history replaces the history of every partition.
      all.stream().map(ReadModelWriter::history).distinct().forEach(reader::verify);
      long from = position();
      while (from < end) {
        Round round = read(reader, from, until);
        apply(round, all, until);
        from = round.next();
        if (stops.getAsBoolean()) {
          break;
        }
      }
      return from >= end;
    }
  }

  private Round read(HistoryReader reader, long from, List<Long> until)
      throws InterruptedException {
    int parts = until.size();
    List<List<RecordedEvent>> events = new ArrayList<>();
    until.forEach(_ -> events.add(new ArrayList<>()));
    CallMonitor monitor = newMonitor();
    long end = Collections.max(until);
    long next = from;
    int count = 0;
    for (int pages = 0; pages < parts && next < end && count < MAX_ROUND_EVENTS; pages++) {
      Page page = waits.read(reader, next);
      monitor.held().add(page.events(), monitor.nowMs());
      for (RecordedEvent event : page.events()) {
        int part = Partition.of(event.stream(), parts).number();
        if (event.position() >= positions.get(part) && event.position() < until.get(part)) {
          events.get(part).add(event);
        }
      }
      next = page.next();
      count += page.events().size();
      if (count >= Read.MAX_EVENTS / 2
          && page.events().stream().anyMatch(SubjectMetadata::hasSubject)) {
        break; // Each partition would have to read personal data again after a second.
      }
    }
    return new Round(events, next, reader.history());
  }

  private CallMonitor newMonitor() {
    return new CallMonitor(
        WorkerClock.SYSTEM, task.context().abandonedKeys(task.projection()), personalData);
  }

  private void apply(Round round, List<ReadModelWriter> writers, List<Long> until)
      throws SQLException, InterruptedException {
    var finished = new Semaphore(0);
    for (int i = 0; i < writers.size(); i++) {
      int part = i;
      threads.execute(() -> {
        try {
          write(round, part, writers.get(part), Math.min(round.next(), until.get(part)));
        } catch (SQLException | InterruptedException | RuntimeException | Error e) {
          failure.compareAndSet(null, e);
        } finally {
          finished.release();
        }
      });
    }
    finished.acquireUninterruptibly(writers.size());
    Throwable first = failure.getAndSet(null);
    if (first != null) {
      rethrow(first);
    }
  }

  private void write(Round round, int part, ReadModelWriter writer, long next)
      throws SQLException, InterruptedException {
    CallMonitor monitor = newMonitor();
    List<RecordedEvent> rest = round.events().get(part);
    while (positions.get(part) < next && failure.get() == null) {
      waits.sleep(Duration.ZERO); // Throws if the rebuild was aborted.
      int count = writer.write(rest, next, round.history(), monitor, CatchUp::fail);
      rest = rest.subList(count, rest.size());
      positions.set(part, writer.coverage().position());
      hasCommitted = true;
    }
  }

  /** Throws the failure of another thread. */
  static void rethrow(@Nullable Throwable cause) throws SQLException, InterruptedException {
    switch (cause) {
      case SQLException e -> throw e;
      case InterruptedException e -> throw e;
      case RuntimeException e -> throw e;
      case null, default ->
          throw new ProjectionException("a projection worker stopped unexpectedly", cause);
    }
  }

  /** A stopped writer cannot reach the target. */
  private static void fail(ProjectionException failure) {
    throw failure;
  }
}
