package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a projection's events in batches, each of which commits with the checkpoint. While it is
 * behind, it reads the next page during the commit.
 */
final class TransactionCursor extends Cursor {

  /** How many positions without an event are passed before the checkpoint is committed anyway. */
  private static final long MAX_UNCOMMITTED = 1_000;

  /** Other instances wait for the stored position, also while only other events keep arriving. */
  private static final long MAX_UNCOMMITTED_MS = 250;

  /** The position that the database has. */
  private long committed;

  private long committedMs;

  private final Lane reader;

  /** The page that begins at {@link #next}, if the reader has finished it. */
  private Result.@Nullable Fetched nextPage;

  TransactionCursor(Step step, Tenure tenure, int partition, Coverage coverage) {
    super(step, tenure, partition, coverage, List.of());
    committed = coverage.readFrom();
    committedMs = step.nowMs;
    reader =
        tenure.newLane(
            (task, result) -> nextPage = result instanceof Result.Fetched page ? page : null);
  }

  @Override
  void drive() {
    if (!lane.isReady()) {
      return;
    }
    boolean isDue = isIdle() || step.nowMs - committedMs >= MAX_UNCOMMITTED_MS;
    long maxUncommitted = isDue ? 1 : MAX_UNCOMMITTED;
    if (hasItems() || next() - committed >= maxUncommitted) {
      lane.start(new Task.Commit(partition, remainingItems(), next()));
      if (hasItems() && next() < end() && nextPage == null) {
        readAhead();
      }
    } else if (nextPage != null) {
      Result.Fetched page = nextPage;
      nextPage = null;
      leavePage(false);
      accept(page);
      drive();
    } else if (reader.task() != null) {
      readAhead(); // The read is still running, or has failed and must be repeated.
    } else {
      finishPage(IDLE_WAIT_MS);
    }
  }

  private void readAhead() {
    if (reader.isReady()) {
      reader.start(new Task.Fetch(partition, next()));
    }
  }

  @Override
  void done(Task task, Result result) {
    if (result instanceof Result.Fetched page) {
      accept(page);
    } else if (result instanceof Result.Committed(int count)) {
      tenure.events += count;
      pass(count);
      committed = coverage().readFrom();
      committedMs = step.nowMs;
      if (count == 0 && hasItems()) {
        lane.pause(Settings.NEVER);
        tenure.report();
      }
    }
  }
}
