package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the open work of a process manager in the log: deadlines and unfinished commands. */
final class Recovery {

  private Recovery() {}

  /**
   * Returns the pending deadlines of all processes, including stuck ones, in no particular order.
   * Needs neither the definition nor the lease, and writes nothing.
   */
  static List<Deadline> pendingDeadlines(WorkerLog streams, ProcessProgress progress) {
    DeadlineTable table = scan(streams, progress);
    var steps = new StepLog(streams.log(), streams.name());
    for (Stuck stuck : progress.stuck()) {
      var history = new StepHistory(steps, stuck.key(), table::currentName);
      history.catchUp();
      table.replace(stuck.key(), history.deadlines().all());
    }
    return table.entries().map(DeadlineTable.Entry::deadline).toList();
  }

  /** Like {@link #pendingDeadlines}, without the processes that have a backlog. */
  static List<Deadline> activeDeadlines(WorkerLog streams, ProcessProgress progress) {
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

  /**
   * Loads the open commands of a tenure, and returns the processes to resume: each process that has
   * a step beyond the finished ones, because an expired deadline is not delivered again.
   */
  static Set<String> loadCommands(
      WorkerLog streams, ProcessProgress progress, OpenCommands commands) {
    FinishedSteps kept = FinishedSteps.kept(streams);
    FinishedSteps finished = kept.followedBy(progress);
    Set<String> recent = new LinkedHashSet<>(finished.stuck().keySet());
    new StepLog(streams.log(), streams.name())
        .readAll(finished.before(), (step, event) -> recent.add(step.process()));
    commands.load(kept, finished, recent);
    return recent;
  }

  /**
   * Returns the input that the core delivers when a deadline is due. It omits the context to save
   * memory, and {@link ProcessInstance#resolve} adds that from the step.
   */
  static Item timer(Deadline deadline) {
    String process = deadline.process();
    var delivery =
        new Delivery<>(
            deadline.id(),
            new Input.Expired<>(process, deadline.name()),
            deadline.due(),
            EventContext.NONE);
    return new Item(
        process,
        process,
        deadline.position(),
        WorkerClock.micros(deadline.due()),
        deadline.name(),
        delivery);
  }
}
