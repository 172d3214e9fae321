package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.process.checkpoint.FinishedSteps;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Turns the open work in the log, which is unfinished commands and deadlines, into work for a
 * tenure.
 */
final class Recovery {

  private Recovery() {}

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
