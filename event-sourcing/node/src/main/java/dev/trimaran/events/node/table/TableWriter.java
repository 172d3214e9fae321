package dev.trimaran.events.node.table;

import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.table.MergeCursor;
import dev.trimaran.events.core.table.RowCursor;
import dev.trimaran.events.core.table.Run;
import dev.trimaran.events.node.model.LazyLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes and merges a table in the background. The jobs take turns, one chunk at a time, so a
 * large merge delays neither flushes nor the merges of newer runs. A job that meets a full disk or
 * cannot read is abandoned and tried again. Any other failure stops the node.
 */
final class TableWriter implements Poller {

  private static final Logger LOG = LoggerFactory.getLogger(TableWriter.class);

  private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

  /** The number of runs at which flushes wait for merges. */
  private static final int MAX_RUNS = 32;

  private record Outcome(RunJob job, @Nullable IOException failure) {}

  private final EventTable table;
  private final TableContext context;
  private final Loops.Loop loop;

  /** Each job has one disk operation in progress, or one element in {@link #outcomes}. */
  private final List<RunJob> jobs = new ArrayList<>();

  private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
  private volatile Runnable onProgress = () -> {};
  private volatile @Nullable IOException problem;
  private long notBefore = Long.MIN_VALUE;
  private volatile boolean isStopped;

  TableWriter(EventTable table, TableContext context) {
    this.table = table;
    this.context = context;
    Loops.FailureHandler onFailure =
        cause -> fail(new IOException("writing the table failed", cause));
    this.loop = new LazyLoop(() -> context.world().loops().start("event-table", this, onFailure));
  }

  /** Sets a listener that is called on any thread when a job can continue or has ended. */
  void onProgress(Runnable listener) {
    onProgress = listener;
  }

  /** Returns why the latest job has failed, or null. */
  @Nullable IOException problem() {
    return problem;
  }

  void wake() {
    loop.wake();
  }

  /** A blocked replay also calls this method, because a simulation runs no loop meanwhile. */
  @Override
  public synchronized long poll(long nowNanos) {
    for (int due = outcomes.size(); due > 0 && !isStopped; due--) {
      advance(outcomes.remove());
    }
    if (isStopped || table.isDamaged()) {
      return IDLE;
    }
    if (nowNanos >= notBefore) {
      startJobs();
    }
    boolean awaitsCheckpoint = table.deleteObsolete();
    return awaitsCheckpoint || nowNanos < notBefore ? nowNanos + RETRY_NANOS : IDLE;
  }

  private void startJobs() {
    Layers layers = table.layers();
    try {
      startMerge(layers.runs().stream().takeWhile(run -> !isMerging(run)).toList());
      boolean isFlushing = jobs.stream().anyMatch(job -> job.inputs().isEmpty());
      boolean mustWait = isFlushing || (layers.runs().size() >= MAX_RUNS && !jobs.isEmpty());
      if (!layers.frozen().isEmpty() && !mustWait) {
        start(new RunJob(context, List.of(), layers.frozen().getLast().cursor()));
      }
    } catch (IOException e) {
      retryLater(e);
    }
  }

  private boolean isMerging(RunFile run) {
    return jobs.stream().anyMatch(job -> job.inputs().contains(run));
  }

  /** A merge is optional, so it leaves most of the free space to the log. */
  private void startMerge(List<RunFile> newest) throws IOException {
    int count =
        Run.countToMerge(
            newest.stream().map(RunFile::run).toList(), context.world().disk().usableBytes() / 4);
    if (count == 0) {
      return;
    }
    RowCursor<IOException> rows = newest.getFirst().cursor();
    for (RunFile older : newest.subList(1, count)) {
      rows =
          context.bugs().contains(PlantedBug.MERGE_KEEPS_OLDER_ROW)
              ? new MergeCursor<>(older.cursor(), rows)
              : new MergeCursor<>(rows, older.cursor());
    }
    start(new RunJob(context, newest.subList(0, count), rows));
  }

  private void start(RunJob job) {
    jobs.add(job);
    advance(new Outcome(job, null));
  }

  private void advance(Outcome outcome) {
    if (outcome.failure instanceof DiskFullException full) {
      abandon(outcome.job, full);
    } else if (outcome.failure != null) {
      fail(outcome.failure);
    } else {
      try {
        step(outcome.job);
      } catch (IOException e) {
        abandon(outcome.job, e);
      }
    }
  }

  private void step(RunJob job) throws IOException {
    RunFile output =
        job.step(failure -> {
          outcomes.add(new Outcome(job, failure));
          wake();
          onProgress.run();
        });
    if (output != null) {
      jobs.remove(job);
      problem = null;
      table.install(output, job.inputs());
      onProgress.run();
    }
  }

  private void abandon(RunJob job, IOException cause) {
    jobs.remove(job);
    job.abandon();
    retryLater(cause);
  }

  private void retryLater(IOException cause) {
    table.onReadFailure(cause);
    if (problem == null && !table.isDamaged()) {
      LOG.warn(
          "cannot write the table of streams, so appends may have to wait: {}", cause.getMessage());
    }
    problem = cause;
    notBefore = context.world().clock().nanoTime() + RETRY_NANOS;
    onProgress.run();
  }

  private void fail(IOException cause) {
    isStopped = true;
    problem = cause;
    context.onFailure().accept(cause);
    onProgress.run();
  }

  void stop() {
    isStopped = true;
    loop.stop();
    synchronized (this) {
      jobs.forEach(RunJob::abandon);
      jobs.clear();
    }
  }
}
