package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.StateGuard;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.LostSteps;
import dev.trimaran.events.toolkit.process.steps.ProcessStep;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.process.steps.StepLog.RecordedStep;
import dev.trimaran.events.toolkit.process.steps.SubjectSource;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.ProcessValues;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.ProcessLimitException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One process, that is, one instance of a process manager. A process receives <em>inputs</em>:
 * events, expired deadlines and rejected commands. For each input, it writes an event called a
 * <em>step</em> to its own stream. The step records the actions that the process chose, and the
 * state of the process is rebuilt by replaying its steps.
 */
final class ProcessInstance<S, E> {

  /** The estimated memory overhead of an instance and its collections, in bytes. */
  private static final int INSTANCE_BYTES = 1_500;

  private final ProcessDefinition<S, E> definition;
  private final ProcessValues json;
  private final StepHistory history;
  private final EventSerializer events;
  private final S initial;

  /** Only a decision updates the state, so the decider never sees the rest of an erased process. */
  private S state;

  /** The state includes the steps before this position. */
  private long appliedBefore;

  ProcessInstance(
      ProcessDefinition<S, E> definition,
      ProcessValues json,
      StepHistory history,
      EventSerializer events) {
    this.definition = definition;
    this.json = json;
    this.history = history;
    this.events = events;
    this.initial = definition.decider().initial();
    this.state = initial;
  }

  StepHistory history() {
    return history;
  }

  /** Returns the estimated memory usage in bytes. */
  long bytes() {
    return INSTANCE_BYTES + history.bytes();
  }

  /** Returns the input to handle. A deadline gets the metadata of the step that has set it. */
  Delivery<E> resolve(Delivery<E> offered) {
    Deadline deadline =
        offered.input() instanceof Input.Expired<E>
            ? history.deadlines().firstDueWith(offered.id())
            : null;
    if (deadline == null) {
      return offered;
    }
    RecordedStep cause = Objects.requireNonNull(history.firstStepFrom(deadline.position()));
    return new Delivery<>(
        deadline.id(),
        new Input.Expired<>(deadline.process(), deadline.name()),
        deadline.due(),
        deadline.cause(),
        cause.metadata(),
        null);
  }

  /** Returns whether the process is running and, for a deadline, whether that is still pending. */
  boolean accepts(Delivery<E> delivery) {
    return !history.isEnded()
        && !history.isErased()
        && (!(delivery.input() instanceof Input.Expired<E>)
            || history.deadlines().all().stream()
                .anyMatch(open -> open.id().equals(delivery.id())));
  }

  /**
   * Fails for an event that would start the process again if it had not ended, because the
   * application probably expects that. An erasure ends a process without making it stuck.
   */
  void requireNoRestart(Input<E> input) {
    if (input instanceof Input.Happened<E>(E event)
        && !definition.isIgnoringEventsAfterEnd()
        && history.deadlines().isEnded()
        && history.endMarkerRevision() < 0
        && !history.isTombstoned()
        && history.wasStartedBy(events.typesOf(event.getClass()))) {
      throw new ProcessLimitException(
          """
          process %s has ended, but has received another %s, which is the type that started it. An \
          ID runs only once, so make follows return an ID that is used once, or do not return End. \
          To ignore such events, add .ignoresEventsAfterEnd() to the definition and retry the \
          process. To discard only this event, skip it\
          """
              .formatted(history.process(), event.getClass().getSimpleName()));
    }
  }

  /**
   * Calls the decider with an input and writes the resulting step. Returns false if nothing was
   * written, because another worker or an erasure has changed the history.
   */
  boolean decide(Delivery<E> delivery, CallMonitor monitor) {
    var decider = new MonitoredDecider<>(definition.decider(), monitor);
    new StateGuard(initial, initial).around(() -> replaySteps(decider));
    var guard = new StateGuard(initial, state);
    Supplier<List<Action>> decision =
        () -> guard.around(() -> decider.decide(delivery.input(), state));
    List<Action> actions = delivery.context().call(() -> delivery.metadata().call(decision::get));
    var step =
        new ProcessStep(
            definition.name(),
            history.process(),
            delivery.id(),
            delivery.at(),
            actions.stream().map(action -> entry(action, delivery.at())).toList(),
            delivery.input() instanceof Input.Refused<E>
                ? ProcessStep.Origin.REJECTION
                : ProcessStep.Origin.INPUT,
            history.firstDecision() == null
                    && delivery.input() instanceof Input.Happened<E>(E event)
                ? events.typesOf(event.getClass()).getFirst()
                : null);
    checkLimits(step);
    String subject = monitor.<@Nullable String, RuntimeException>run(() -> subjectOf(actions));
    // Evolve before writing, so that an action never reaches the log if evolve() throws for it.
    delivery.metadata().call(() -> guard.around(() -> stateAfter(decider, step)));
    return write(
        step, delivery, subject == null ? null : history.originOf(subject, delivery.source()));
  }

  private S replaySteps(Decider<Input<E>, S, Action> decider) {
    for (RecordedStep recorded : history.stepsFrom(appliedBefore)) {
      state = recorded.metadata().call(() -> stateAfter(decider, recorded.step()));
      appliedBefore = recorded.position() + 1;
    }
    return state;
  }

  private boolean write(ProcessStep step, Delivery<E> delivery, @Nullable SubjectSource origin) {
    try {
      return history.write(
          delivery.metadata().addTo(StepLog.encode(step, delivery.context(), origin)));
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.INVALID || origin == null || !history.isGone(origin)) {
        throw e;
      }
      if (origin.equals(delivery.source())) {
        throw new LostSteps(); // A new read omits or replaces the erased event.
      }
      return false;
    }
  }

  private @Nullable String subjectOf(List<Action> actions) {
    List<Object> values = new ArrayList<>();
    for (Action action : actions) {
      if (action instanceof Action.Send send) {
        values.add(send.command());
      } else if (action instanceof Action.Remember remember) {
        values.add(remember.fact());
      }
    }
    Map<String, String> types = new TreeMap<>();
    for (Object value : values) {
      ProposedEvent written = json.writer().write(new UUID(0, 0), value, EventContext.NONE);
      String subject = SubjectMetadata.subjectOfNew(written.metadata());
      if (subject != null) {
        types.putIfAbsent(subject, written.type());
      }
    }
    if (types.size() > 1) {
      throw new ProcessLimitException(
          "a decision of process "
              + history.process()
              + " names "
              + types.size()
              + " data subjects, but it is erased as a whole and can have only one: store IDs instead of"
              + " personal data in "
              + new TreeSet<>(types.values())
              + ", then retry the process");
    }
    return types.isEmpty() ? null : types.keySet().iterator().next();
  }

  private S stateAfter(Decider<Input<E>, S, Action> decider, ProcessStep step) {
    S stateAfter = state;
    for (ProcessStep.Entry entry : step.entries()) {
      for (Action action : actions(entry)) {
        stateAfter = decider.evolve(stateAfter, action);
      }
    }
    return stateAfter;
  }

  private void checkLimits(ProcessStep step) {
    ProcessLimits limits = definition.limits();
    if (history.size() >= limits.steps()) {
      throw new ProcessLimitException(
          String.format(
              Locale.ROOT,
              "process %s has reached the limit of %d steps: raise ProcessLimits.steps and retry"
                  + " the process; to avoid this, end long-running processes earlier and start new"
                  + " ones",
              history.process(),
              history.size()));
    }
    int open = history.deadlines().sizeAfter(step);
    if (open > limits.deadlines()) {
      throw new ProcessLimitException(
          String.format(
              Locale.ROOT,
              "process %s would have %d pending deadlines, but the limit is %d: cancel unneeded"
                  + " deadlines or raise ProcessLimits.deadlines, then retry the process",
              history.process(),
              open,
              limits.deadlines()));
    }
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

  private static ProcessStep.Entry reminded(String deadline, Instant instant, Instant now) {
    // With an earlier due time, the deadline could overtake an unreadable event (rule 10), and the
    // delays that its expiry sets would already have passed.
    Instant due = instant.isBefore(now) ? now : instant;
    return new ProcessStep.Entry.Reminded(deadline, Duration.between(now, due), due, instant);
  }

  private ProcessStep.Entry entry(Action action, Instant now) {
    return switch (action) {
      case Action.Send(String stream, Object command) -> {
        definition.deciderOf(command);
        yield new ProcessStep.Entry.Sent(stream, json.toJson(command));
      }
      case Action.Remind(String deadline, Duration after) ->
          new ProcessStep.Entry.Reminded(deadline, after, due(now, after), null);
      case Action.RemindAt(String deadline, Instant instant) -> reminded(deadline, instant, now);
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
      case ProcessStep.Entry.Reminded(String deadline, var after, var due, var instant) -> {
        String name = definition.currentDeadlineName(deadline);
        yield List.of(
            instant == null ? new Action.Remind(name, after) : Action.Remind.at(name, instant));
      }
      case ProcessStep.Entry.Cancelled(String deadline) ->
          List.of(new Action.Cancel(definition.currentDeadlineName(deadline)));
      case ProcessStep.Entry.Remembered(VersionedEvent fact) ->
          json.fromJson(fact).stream().map(Action.Remember::new).toList();
      case ProcessStep.Entry.Ended() -> List.of(new Action.End());
    };
  }
}
