package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import java.util.List;
import java.util.Map;

/** Reads the pending deadlines of a process manager from its snapshots and steps. */
public final class StoredDeadlines {

  private StoredDeadlines() {}

  /**
   * Returns the pending deadlines of all processes, including stuck ones, in no particular order.
   * Needs neither the definition nor the lease, and writes nothing.
   */
  public static List<Deadline> pending(WorkerLog streams, ProcessProgress progress) {
    DeadlineTable table = scan(streams, progress);
    var steps = new StepLog(streams.log(), streams.name());
    for (StoredStuck stuck : progress.stuck()) {
      var history = new StepHistory(steps, stuck.key(), table::currentName);
      history.catchUp();
      table.replace(stuck.key(), history.deadlines().all());
    }
    return table.entries().map(DeadlineTable.Entry::deadline).toList();
  }

  /** Like {@link #pending}, without the processes that have a backlog. */
  public static List<Deadline> active(WorkerLog streams, ProcessProgress progress) {
    DeadlineTable table = scan(streams, progress);
    progress.stuck().forEach(each -> table.replace(each.key(), List.of()));
    return table.entries().map(DeadlineTable.Entry::deadline).toList();
  }

  private static DeadlineTable scan(WorkerLog streams, ProcessProgress progress) {
    List<DeadlineSnapshots.Slot> slots = new DeadlineSnapshots(streams).slots();
    Map<String, String> renames = DeadlineCompaction.storedRenames(slots);
    long from = progress.stepsFrom();
    DeadlineTable table = new DeadlineScan(streams, slots, renames, from, Long.MAX_VALUE).finish();
    table.discardBefore(from);
    return table;
  }
}
