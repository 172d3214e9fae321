package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes each input (an event or an expired deadline) to its process, which is one instance of a
 * process manager. The dispatcher also tracks which processes are <em>stuck</em>: they have failed
 * and receive no inputs until they are retried.
 *
 * <p>A <em>step</em> is the stored record of the actions that a process chose for one input.
 */
final class Dispatcher<S, E> {

  private final ProcessDefinition<S, E> definition;
  private final EventSerializer events;
  private final ProcessRunner<S, E> runner;
  private final Timers timers = new Timers();
  private final StuckProcesses stuckProcesses;

  Dispatcher(
      ProcessDefinition<S, E> definition, EventSerializer events, ProcessRunner<S, E> runner) {
    this.definition = definition;
    this.events = events;
    this.runner = runner;
    this.stuckProcesses = new StuckProcesses(definition.name());
  }

  Timers timers() {
    return timers;
  }

  StuckProcesses stuckProcesses() {
    return stuckProcesses;
  }

  /** Discards all state that was derived from the log. */
  void clear() {
    runner.clear();
    timers.clear();
    stuckProcesses.replace(List.of());
  }

  // ---- progress

  /** Restores timers and stuck processes from the saved progress, and resumes unfinished steps. */
  void recover(ProcessProgress progress) {
    stuckProcesses.replace(progress.stuck());
    long undoneFrom = progress.undoneFrom();
    Map<String, OpenDeadlines> open = new HashMap<>();
    Set<String> unfinished = new LinkedHashSet<>();
    runner
        .log()
        .readAll(
            Math.min(progress.deadlinesFrom(), undoneFrom),
            (step, event) -> {
              open.computeIfAbsent(
                      step.process(), unused -> new OpenDeadlines(definition::currentDeadlineName))
                  .apply(step, event);
              if (event.position() >= undoneFrom) {
                unfinished.add(step.process());
              }
            });
    timers.clear();
    open.forEach((process, deadlines) -> {
      if (!stuckProcesses.contains(process)) {
        timers.replace(process, deadlines.all());
      }
    });
    // After recovery, the worker reads recent events again, and handling those events resends their
    // commands. Expired deadlines are not delivered again, so their commands must be resent here,
    // from the recorded steps.
    for (String process : unfinished) {
      if (!stuckProcesses.contains(process)) {
        resume(process, undoneFrom, progress.position());
      }
    }
  }

  /**
   * Returns the progress to save. Call this method only after the commands of all recorded steps
   * have been executed.
   *
   * @param position the position of the next event to read
   */
  ProcessProgress progress(ProcessProgress last, long position) {
    long done = Math.max(last.undoneFrom(), runner.executedUpTo());
    return new ProcessProgress(
        "",
        position,
        timers.oldestPosition(position),
        Math.max(position, done),
        stuckProcesses.all());
  }

  // ---- inputs

  /**
   * Delivers all deadlines that are due at or before the given time.
   *
   * @param position the position of the next event to read
   */
  boolean deliverExpiredDeadlines(Instant time, long position) {
    boolean expired = false;
    for (Deadline due = timers.nextDue(time); due != null; due = timers.nextDue(time)) {
      var input = new Input.Expired<E>(due.process(), due.name());
      handle(due.process(), new Delivery<>(due.id(), input, due.due(), due.cause()), position);
      expired = true;
    }
    return expired;
  }

  /**
   * Delivers an event to the processes that it belongs to.
   *
   * @param onlyProcess if not null, the event is delivered only to the process with this id
   */
  void deliver(RecordedEvent event, @Nullable String onlyProcess) {
    String stream = "stream:" + event.stream();
    if (stuckProcesses.deferIfStuck(stream, event.position())) {
      return;
    }
    Map<Object, String> processes = new HashMap<>();
    List<Object> values;
    try {
      values = events.read(event);
      for (Object value : values) {
        String process = definition.processOf(value);
        if (process != null
            && (onlyProcess == null || onlyProcess.equals(process) || onlyProcess.equals(stream))) {
          processes.put(value, process);
        }
      }
    } catch (RuntimeException e) {
      stuckProcesses.add(stream, event.position(), e);
      return;
    }
    for (int i = 0; i < values.size(); i++) {
      String process = processes.get(values.get(i));
      if (process != null && !stuckProcesses.deferIfStuck(process, event.position())) {
        handle(process, toDelivery(event, values.get(i), i), event.position());
      }
    }
  }

  @SuppressWarnings("unchecked") // The worker reads only the definition's event classes.
  private Delivery<E> toDelivery(RecordedEvent event, Object value, int part) {
    // The input id cannot be the event id alone, because other process definitions may follow the
    // same event, and event ids are unique only within a stream.
    String input =
        String.format(Locale.ROOT, "%s %d part %d", definition.name(), event.position(), part);
    return new Delivery<>(
        DerivedIds.id(event.id(), input),
        new Input.Happened<>((E) value),
        event.created(),
        events.contextOf(event).causedBy(event.id()));
  }

  private void handle(String process, Delivery<E> delivery, long stuckPosition) {
    attempt(process, stuckPosition, () -> runner.handle(process, delivery));
  }

  /**
   * Resends the commands of a process, starting with the step at position {@code from}.
   *
   * @param stuckPosition the position to record if the process gets stuck
   */
  void resume(String process, long from, long stuckPosition) {
    attempt(process, stuckPosition, () -> runner.resume(process, from));
  }

  /**
   * Runs an operation for one process. If the operation fails for a reason that is specific to that
   * process, the process is marked as stuck. A failure of the event store affects every process, so
   * that exception is rethrown.
   */
  private void attempt(
      String process, long stuckPosition, Supplier<Collection<Deadline>> deadlines) {
    try {
      timers.replace(process, deadlines.get());
    } catch (ConflictException e) {
      throw e;
    } catch (EventLogException e) {
      switch (e.kind()) {
        case UNAVAILABLE, INDEFINITE -> throw e;
        case DENIED, INVALID -> markStuck(process, stuckPosition, e);
      }
    } catch (RuntimeException e) {
      markStuck(process, stuckPosition, e);
    }
  }

  private void markStuck(String process, long stuckPosition, RuntimeException reason) {
    stuckProcesses.add(process, stuckPosition, reason);
    timers.replace(process, List.of());
  }
}
