package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Payload;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Finds the open work of a process manager in the log: deadlines and unfinished commands. */
final class Recovery {
  private final WorkerLog streams;
  private final ProcessDefinition<?, ?> definition;

  Recovery(WorkerLog streams, ProcessDefinition<?, ?> definition) {
    this.streams = streams;
    this.definition = definition;
  }

  /**
   * Returns the pending deadlines of all processes, including stuck ones, in no particular order.
   * Needs neither the definition nor the lease, and writes nothing.
   */
  static List<Deadline> pendingDeadlines(WorkerLog streams, ProcessProgress progress) {
    Map<String, OpenDeadlines> open = new LinkedHashMap<>();
    new StepLog(streams.log(), streams.name())
        .readAll(
            progress.deadlinesFrom(),
            (step, event) ->
                open.computeIfAbsent(
                        step.process(), unused -> new OpenDeadlines(UnaryOperator.identity()))
                    .apply(step, event));
    return open.values().stream().flatMap(each -> each.all().stream()).toList();
  }

  /**
   * Begins a tenure. Resumes each process that has a step beyond the finished ones, because an
   * expired deadline is not delivered again.
   */
  void load(
      ProcessProgress progress,
      long position,
      OpenCommands commands,
      List<Item> timers,
      List<Item> unfinished) {
    Map<String, OpenDeadlines> open = new LinkedHashMap<>();
    FinishedSteps kept = FinishedSteps.kept(streams);
    FinishedSteps finished = kept.followedBy(progress);
    Set<String> recent = new LinkedHashSet<>(finished.stuck().keySet());
    new StepLog(streams.log(), streams.name())
        .readAll(
            Math.min(progress.deadlinesFrom(), progress.undoneFrom()),
            (step, event) -> {
              open.computeIfAbsent(
                      step.process(), unused -> new OpenDeadlines(definition::currentDeadlineName))
                  .apply(step, event);
              if (event.position() >= finished.before()) {
                recent.add(step.process());
              }
            });
    open.values().forEach(deadlines -> deadlines.all().forEach(each -> timers.add(timer(each))));
    commands.load(kept, finished, recent);
    recent.forEach(
        process -> unfinished.add(Item.untimed(process, position, new Payload.Resume(null))));
  }

  /** Returns the input that the core delivers when a deadline is due. */
  static Item timer(Deadline deadline) {
    String process = deadline.process();
    var delivery =
        new Delivery<>(
            deadline.id(),
            new Input.Expired<>(process, deadline.name()),
            deadline.due(),
            deadline.cause());
    return new Item(
        process,
        process,
        deadline.position(),
        WorkerClock.micros(deadline.due()),
        deadline.name(),
        delivery);
  }
}
