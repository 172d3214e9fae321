package dev.trimaran.events.toolkit.worker.core;

import java.util.List;

/** Delivers a projection's events in batches, each of which commits with the checkpoint. */
final class TransactionCursor extends Cursor {

  /** How many positions without an event are passed before the checkpoint is committed anyway. */
  private static final long MAX_UNCOMMITTED = 1_000;

  /** Other instances wait for the stored position, also while only other events keep arriving. */
  private static final long MAX_UNCOMMITTED_MS = 250;

  /** The position that the database has. */
  private long committed;

  private long committedMs;

  TransactionCursor(Step step, Tenure tenure, int partition, Coverage coverage) {
    super(step, tenure, partition, coverage, List.of());
    committed = coverage.readFrom();
    committedMs = step.nowMs;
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
    } else {
      finishPage(IDLE_WAIT_MS);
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
    }
  }
}
