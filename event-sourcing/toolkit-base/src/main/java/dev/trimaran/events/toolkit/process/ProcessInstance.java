package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One process, that is, one instance of a process manager. A process receives <em>inputs</em>:
 * events, expired deadlines and rejected commands. For each input, it writes an event called a
 * <em>step</em> to its own stream. The step records the actions that the process chose, and the
 * state of the process is rebuilt by replaying its steps.
 */
final class ProcessInstance<S, E> {

  /** The estimated memory overhead of a step in addition to its JSON, in bytes. */
  private static final int STEP_BYTES = 500;

  /**
   * A step that is stored in the log.
   *
   * @param context the correlation and causation ids for the events that the step's commands
   *     produce
   */
  record RecordedStep(ProcessStep step, long position, UUID eventId, EventContext context) {}

  private final ProcessDefinition<S, E> definition;
  private final JsonEvents json;
  private final StepLog log;
  private final String process;
  private final Map<UUID, RecordedStep> steps = new LinkedHashMap<>();
  private final OpenDeadlines deadlines;
  private Decider<Input<E>, S, Action> decider;
  private S state;
  private long bytes;

  /** The event that holds the last step applied to the state. */
  private @Nullable RecordedEvent newestStepEvent;

  /**
   * Whether the current read has confirmed that the stream still contains {@link #newestStepEvent}.
   * Newer steps can be applied to the cached state only after this confirmation.
   */
  private boolean newestStepConfirmed;

  private long last = Page.NONE;

  ProcessInstance(
      ProcessDefinition<S, E> definition, JsonEvents json, StepLog log, String process) {
    this.definition = definition;
    this.json = json;
    this.log = log;
    this.process = process;
    this.deadlines = new OpenDeadlines(definition::currentDeadlineName);
    this.decider = definition.decider();
    this.state = decider.initial();
  }

  String process() {
    return process;
  }

  void monitorWith(CallMonitor monitor) {
    decider = new MonitoredDecider<>(definition.decider(), monitor);
  }

  /**
   * Reads and applies new steps. Returns false if the last known step is gone, because the stream
   * was deleted or the log has lost it. This instance must then be discarded.
   */
  boolean catchUp() {
    RecordedEvent lastEvent = newestStepEvent;
    newestStepConfirmed = lastEvent == null;
    last = log.read(process, lastEvent == null ? 0 : lastEvent.revision(), this::apply);
    return newestStepConfirmed;
  }

  private void apply(ProcessStep step, RecordedEvent event) {
    RecordedEvent lastEvent = newestStepEvent;
    if (!newestStepConfirmed) {
      newestStepConfirmed = lastEvent != null && KnownEvent.of(lastEvent).is(event);
      return;
    }
    newestStepEvent = event;
    last = event.revision();
    bytes += event.event().data().length + STEP_BYTES;
    steps.put(
        step.input(),
        new RecordedStep(step, event.position(), event.id(), StepLog.contextOf(event)));
    deadlines.apply(step, event);
    state = stateAfter(state, step);
  }

  private S stateAfter(S before, ProcessStep step) {
    S stateAfter = before;
    for (ProcessStep.Entry entry : step.entries()) {
      for (Action action : actions(entry)) {
        stateAfter = decider.evolve(stateAfter, action);
      }
    }
    return stateAfter;
  }

  /** Returns the step recorded for an input, or null if the input is new. */
  @Nullable RecordedStep stepOf(UUID input) {
    return steps.get(input);
  }

  /** Returns the steps at or after a position, in order. */
  List<RecordedStep> stepsFrom(long position) {
    return steps.values().stream().filter(recorded -> recorded.position() >= position).toList();
  }

  /** Returns the log position that follows the last step, or 0 if there are no steps. */
  long end() {
    RecordedEvent lastEvent = newestStepEvent;
    return lastEvent == null ? 0 : lastEvent.position() + 1;
  }

  /** Returns the estimated memory usage in bytes. */
  long bytes() {
    return bytes;
  }

  /**
   * Returns whether the input should still be delivered: the process has not ended and, if the
   * input is a deadline, the deadline is still pending.
   */
  private boolean shouldDeliver(Delivery<E> delivery) {
    return last != Page.ENDED
        && !deadlines.isEnded()
        && (!(delivery.input() instanceof Input.Expired<E>)
            || deadlines.all().stream().anyMatch(open -> open.id().equals(delivery.id())));
  }

  /**
   * Calls the decider with an input and writes the resulting step. If another worker has written a
   * step first, nothing is written. Then call {@link #catchUp} to see which step was stored.
   *
   * @return false if the process does not accept the input
   */
  boolean decide(Delivery<E> delivery) {
    if (!shouldDeliver(delivery)) {
      return false;
    }
    List<ProcessStep.Entry> entries =
        decider.decide(delivery.input(), state).stream()
            .map(action -> entry(action, delivery.at()))
            .toList();
    var step = new ProcessStep(definition.name(), process, delivery.id(), delivery.at(), entries);
    checkLimits(step);
    // Evolve before writing, so that an action never reaches the log if evolve() throws for it.
    stateAfter(state, step);
    log.write(step, last, delivery.context(), this::apply);
    return true;
  }

  /**
   * Like {@link #decide}, but records that the input has no effect, without calling the decider.
   */
  boolean recordEmptyStep(UUID input) {
    log.write(
        new ProcessStep(definition.name(), process, input, Instant.EPOCH, List.of()),
        last,
        EventContext.NONE,
        this::apply);
    return last != Page.ENDED;
  }

  private void checkLimits(ProcessStep step) {
    ProcessLimits limits = definition.limits();
    if (steps.size() >= limits.steps()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "process %s has reached the limit of %d steps: raise ProcessLimits.steps and retry"
                  + " the process; to avoid this, end long-running processes earlier and start new"
                  + " ones",
              process,
              steps.size()));
    }
    int open = deadlines.sizeAfter(step);
    if (open > limits.deadlines()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "process %s would have %d pending deadlines, but the limit is %d: cancel unneeded"
                  + " deadlines or raise ProcessLimits.deadlines, then retry the process",
              process,
              open,
              limits.deadlines()));
    }
  }

  OpenDeadlines deadlines() {
    return deadlines;
  }

  // ---- actions in the log

  /**
   * Returns the time at which a deadline is due. If the calculation overflows, the deadline is
   * never due for a positive delay, and due immediately for a negative delay.
   */
  private static Instant due(Instant now, Duration after) {
    try {
      return now.plus(after);
    } catch (ArithmeticException | DateTimeException e) {
      return after.isNegative() ? now : Instant.MAX;
    }
  }

  private ProcessStep.Entry entry(Action action, Instant now) {
    return switch (action) {
      case Action.Send(String stream, Object command) -> {
        definition.deciderOf(command);
        yield new ProcessStep.Entry.Sent(stream, json.toJson(command));
      }
      case Action.Remind(String deadline, var after) ->
          new ProcessStep.Entry.Reminded(deadline, after, due(now, after));
      case Action.Cancel(String deadline) -> new ProcessStep.Entry.Cancelled(deadline);
      case Action.Remember(Object fact) -> new ProcessStep.Entry.Remembered(json.toJson(fact));
      case Action.End() -> new ProcessStep.Entry.Ended();
    };
  }

  /**
   * Returns the actions for a stored entry. There is normally one, but there can be none or several
   * if an upcaster removes or splits the command or fact.
   */
  private List<? extends Action> actions(ProcessStep.Entry entry) {
    return switch (entry) {
      case ProcessStep.Entry.Sent(String stream, VersionedEvent command) ->
          json.fromJson(command).stream().map(upcast -> new Action.Send(stream, upcast)).toList();
      case ProcessStep.Entry.Reminded(String deadline, var after, var due) ->
          List.of(new Action.Remind(definition.currentDeadlineName(deadline), after));
      case ProcessStep.Entry.Cancelled(String deadline) ->
          List.of(new Action.Cancel(definition.currentDeadlineName(deadline)));
      case ProcessStep.Entry.Remembered(VersionedEvent fact) ->
          json.fromJson(fact).stream().map(Action.Remember::new).toList();
      case ProcessStep.Entry.Ended() -> List.of(new Action.End());
    };
  }
}
