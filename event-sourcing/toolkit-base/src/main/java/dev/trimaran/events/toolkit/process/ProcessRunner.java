package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Decision;
import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.process.OpenCommands.Executed;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.LostSteps;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.process.steps.ProcessStep;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.process.steps.StepLog.RecordedStep;
import dev.trimaran.events.toolkit.serialization.ProcessValues;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.ProcessLimitException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes one input (an event or an expired deadline) to a process, and executes the commands that
 * the process sends. The actions chosen for each input are recorded in the log as a <em>step</em>
 * before any of them is executed.
 */
final class ProcessRunner<S, E> {

  /** The maximum number of consecutive rejected commands. A process that exceeds it is stuck. */
  static final int MAX_REJECTIONS = 100;

  /** The maximum number of attempts to write a step when other workers write concurrently. */
  private static final int MAX_WRITE_ATTEMPTS = 20;

  private final ProcessInstance<S, E> instance;
  private final StepHistory history;
  private final ProcessDefinition<S, E> definition;
  private final ProcessValues json;
  private final CommandHandler handler;
  private final OwnWrites writes;
  private final OpenCommands open;
  private final ProcessReports reports;
  private final CallMonitor monitor;
  private final List<String> dropped = new ArrayList<>();
  private int rejections;

  ProcessRunner(
      ProcessInstance<S, E> instance,
      ProcessDefinition<S, E> definition,
      ProcessValues json,
      CommandHandler handler,
      OwnWrites writes,
      OpenCommands open,
      ProcessReports reports,
      CallMonitor monitor) {
    this.instance = instance;
    this.history = instance.history();
    this.definition = definition;
    this.json = json;
    this.handler = handler;
    this.writes = writes;
    this.open = open;
    this.reports = reports;
    this.monitor = monitor;
  }

  /**
   * Passes an input to the process. If a command that the process sends is rejected, the rejection
   * is passed to the process as a further input. For a duplicate input, the decider is not called
   * again, and only the unfinished commands are executed.
   *
   * @param unseenFrom a position from which no successful call of this tenure has seen a step
   */
  void handle(Delivery<E> offered, long position, long unseenFrom) {
    catchUp();
    Delivery<E> input = instance.resolve(offered);
    String type =
        input.input() instanceof Input.Happened<E>(E event)
            ? event.getClass().getSimpleName()
            : "deadline";
    reports.trace(
        history.process(), type, input.context(), () -> deliver(input, position, unseenFrom));
  }

  private void deliver(Delivery<E> input, long position, long unseenFrom) {
    RecordedStep late = lateStep(unseenFrom);
    if (late != null) {
      open.begin(history, late, position);
    }
    OpenCommands.Work work = open.begin(history, history.stepOf(input.id()), position);
    long next = executeFrom(work.from(), work);
    decide(input);
    if (history.stepOf(input.id()) == null && !open.wasIgnoredByEarlierRelease(history, position)) {
      instance.requireNoRestart(input.input());
    }
    executeFrom(next, work);
    finish(work);
  }

  /**
   * Executes the unfinished commands.
   *
   * @param skipped an input to omit, or whose remaining commands to omit if it has a step
   */
  void resume(@Nullable UUID skipped) {
    catchUp();
    OpenCommands.Work work = open.begin(history, null, -1);
    if (skipped != null) {
      UUID id = history.stepOf(skipped) == null ? skipped : ProcessStep.skipOf(skipped);
      monitor.input(id.toString());
      write(
          () -> history.stepOf(id) == null,
          () -> history.write(ProcessStep.empty(definition.name(), history.process(), id)));
    }
    RecordedStep first = history.firstStepFrom(work.from());
    if (first != null) {
      reports.trace(
          history.process(), "retry", first.context(), () -> executeFrom(work.from(), work));
    }
    finish(work);
  }

  /**
   * Stores the progress of a process that is getting stuck. Its retry may come much later, when the
   * events that identify a repeated command have been truncated.
   */
  void saveProgress() {
    catchUp();
    OpenCommands.Work work =
        Objects.requireNonNullElseGet(open.workOf(history.process()), this::inheritedWork);
    List<UUID> finished = new ArrayList<>();
    for (RecordedStep recorded : history.stepsFrom(history.chainBefore(work.from()))) {
      if (recorded.position() < work.from() && !history.isFinished(recorded)) {
        finished.add(recorded.step().input());
      }
    }
    Map<UUID, String> rejected = new TreeMap<>();
    for (var entry : work.executed().entrySet()) {
      UUID command = entry.getKey();
      if (history.hasOutcome(command)) {
        continue;
      }
      if (!(entry.getValue() instanceof Executed.Rejected(String reason))) {
        finished.add(command);
      } else if (!monitor.personalData().isInUse()) {
        // A reason can quote any subject's data, which no erasure would find here.
        rejected.put(command, reason);
      }
    }
    List<OwnWrites.Write> basis = writes.withCheckpoint();
    Long unfinished = work.overtaken().get() < 0 ? null : work.overtaken().get();
    var outcome = new StepLog.Outcome(finished, rejected, basis.getLast(), unfinished);
    if (isNew(outcome) && writes.areStored(basis)) {
      write(outcome);
    }
  }

  /** Returns the work of a process whose call has failed before it could resume any step. */
  private OpenCommands.Work inheritedWork() {
    OpenCommands.Work work = open.begin(history, null, -1);
    history.stepsFrom(work.from()).stream()
        .filter(recorded -> isOvertaken(recorded) && !history.isFinished(recorded))
        .findFirst()
        .ifPresent(recorded -> work.overtaken().set(recorded.position()));
    return work;
  }

  private boolean isOvertaken(RecordedStep recorded) {
    return recorded.position() < history.chainBefore(history.end());
  }

  /**
   * Returns the first step of the process's last chain if this holder did not write it, because the
   * step's commands may not have run. A former holder can store such a step if a log without a
   * guard has lost that holder's claim.
   */
  private @Nullable RecordedStep lateStep(long unseenFrom) {
    RecordedStep first = history.firstStepFrom(history.chainBefore(history.end()));
    return first != null
            && (first.position() >= unseenFrom
                || writes.isFromFormerHolder(first.position(), first.eventId()))
        ? first
        : null;
  }

  private void catchUp() {
    long confirmedBefore = history.end();
    boolean isIntact = history.catchUp();
    if (!isIntact || writes.isLost(history.process(), confirmedBefore)) {
      throw new LostSteps();
    }
  }

  private void decide(Delivery<E> input) {
    monitor.input(input.id().toString());
    write(
        () -> history.stepOf(input.id()) == null && instance.accepts(input),
        () -> {
          if (input.source() != null && monitor.held().isErased(input.source().position())) {
            throw new LostSteps(); // A new read omits or replaces the erased event.
          }
          return instance.decide(input, monitor);
        });
  }

  /** Repeats a conditional write until it succeeds, or another worker has made it unnecessary. */
  private void write(BooleanSupplier isNeeded, BooleanSupplier attempt) {
    for (int attempts = 0; !history.isTombstoned() && isNeeded.getAsBoolean(); attempts++) {
      if (attempts > MAX_WRITE_ATTEMPTS) {
        throw new ConflictException("a process of " + definition.name(), MAX_WRITE_ATTEMPTS);
      }
      boolean isWritten = attempt.getAsBoolean();
      if (isWritten) {
        writes.add(history.process(), history.end() - 1, history.lastId());
        return;
      }
      catchUp();
    }
  }

  private void write(StepLog.Outcome outcome) {
    write(() -> isNew(outcome), () -> history.write(outcome));
  }

  /**
   * Nothing may follow an end marker, because an operator's erasure removes only what precedes it.
   */
  private boolean isNew(StepLog.Outcome outcome) {
    return history.endMarkerRevision() < 0
        && (!outcome.finished().stream().allMatch(history::hasOutcome)
            || (outcome.unfinished() != null && outcome.unfinished() != history.unfinished())
            || outcome.rejected().keySet().stream()
                .anyMatch(id -> history.rejectionReason(id) == null));
  }

  private void finish(OpenCommands.Work work) {
    if (history.isErased() && (!history.isEnded() || !dropped.isEmpty())) {
      catchUp(); // The end marker would drop a command whose events the log has just lost.
      // The warning comes first, because a crash may repeat a warning but must not lose it.
      boolean isReported = work.isEndReported().getAndSet(true);
      if (!isReported) {
        reports.erased(
            history.process(),
            List.copyOf(dropped),
            history.deadlines().all().stream().map(Deadline::name).toList());
      }
      write(
          () -> history.endMarkerRevision() < 0,
          () -> history.write(ProcessStep.endMarker(definition.name(), history.process())));
    }
    monitor.checkNotAbandoned();
    open.finish(history.process());
  }

  /** Executes the steps from a position on, including new ones. Returns the position after them. */
  private long executeFrom(long from, OpenCommands.Work work) {
    for (RecordedStep recorded = history.firstStepFrom(from);
        recorded != null;
        recorded = history.firstStepFrom(recorded.position() + 1)) {
      writes.add(history.process(), recorded.position(), recorded.eventId());
      if (!history.isFinished(recorded)) {
        work.overtaken().set(isOvertaken(recorded) ? recorded.position() : -1);
        execute(recorded, work);
        work.overtaken().set(-1);
        history.markFinished(recorded);
      }
    }
    return history.end();
  }

  private void execute(RecordedStep recorded, OpenCommands.Work work) {
    ProcessStep step = recorded.step();
    monitor.input(step.input().toString());
    MonitoredDecider.Failure failure = null;
    String failedInput = "";
    for (int entry = 0; entry < step.entries().size(); entry++) {
      if (!(step.entries().get(entry) instanceof ProcessStep.Entry.Sent sent)) {
        continue;
      }
      // The outline stands in for an erased command, which is only reported.
      List<Object> commands = recorded.isErased() ? List.of(sent) : json.fromJson(sent.command());
      for (int part = 0; part < commands.size(); part++) {
        UUID id = step.commandId(entry, part);
        Executed result =
            history.hasOutcome(id) || history.endMarkerRevision() >= 0
                ? null
                : executeOnce(recorded, sent, commands.get(part), id, work);
        if (result instanceof Executed.WithoutEvents) {
          write(StepLog.Outcome.of(id));
        } else if (result instanceof Executed.Rejected(String reason) && failure == null) {
          try {
            reject(recorded, new Input.Refused<>(commands.get(part), reason), id, work);
          } catch (MonitoredDecider.Failure e) {
            // The step's other commands were decided before the rejection, and do not wait for it.
            failure = e;
            failedInput = ProcessStep.rejectionOf(id).toString();
          }
          monitor.input(step.input().toString());
        }
      }
    }
    if (failure != null) {
      monitor.input(failedInput);
      throw failure;
    }
  }

  /** Returns the result of a command, or null if the command is dropped because it is erased. */
  private @Nullable Executed executeOnce(
      RecordedStep recorded,
      ProcessStep.Entry.Sent sent,
      Object command,
      UUID id,
      OpenCommands.Work work) {
    Executed result = work.executed().get(id);
    if (result != null && !(recorded.isErased() && result instanceof Executed.Rejected)) {
      return result;
    }
    history.findErasures();
    if (Objects.requireNonNull(history.stepOf(recorded.step().input())).isErased()) {
      dropped.add(sent.command().type() + " to " + sent.stream());
      return null;
    }
    String reason = history.rejectionReason(id);
    result =
        reason != null
            ? new Executed.Rejected(reason)
            : recorded
                .context()
                .call(() ->
                    recorded.metadata().call(() -> executeCommand(sent.stream(), command, id)));
    work.executed().put(id, result);
    return result;
  }

  /**
   * Stores a rejection at once, so that the failure of a later command cannot repeat its command.
   */
  private void reject(
      RecordedStep recorded, Input.Refused<E> refused, UUID command, OpenCommands.Work work) {
    var input =
        new Delivery<>(
            ProcessStep.rejectionOf(command),
            refused,
            recorded.step().at(),
            recorded.context(),
            recorded.metadata(),
            null);
    catchUp(); // The command may have been slow, and its step may have been lost or erased since.
    rejections++;
    if (rejections > MAX_REJECTIONS && instance.accepts(input)) {
      throw new ProcessLimitException(
          "the process had "
              + MAX_REJECTIONS
              + " commands rejected in a row: it responds to each rejection with"
              + " another command that is rejected");
    }
    decide(input);
    if (!history.hasOutcome(command)) {
      reports.rejected(history.process(), refused.command(), refused.reason());
      work.executed().put(command, new Executed.WithoutEvents());
      write(StepLog.Outcome.of(command));
    }
  }

  @SuppressWarnings("unchecked") // The definition pairs each decider with its command class.
  private <X, Y> Executed executeCommand(String stream, Object command, UUID id) {
    var decider =
        new MonitoredDecider<>((Decider<Object, X, Y>) definition.deciderOf(command), monitor);
    var hasNoEvents = new AtomicBoolean();
    Decider<Object, X, Y> observed =
        Decider.of(
            decider.initial(),
            (given, state) -> {
              List<Y> events = decider.decide(given, state);
              hasNoEvents.set(events.isEmpty());
              return events;
            },
            decider::evolve);
    try {
      Decision<X, Y> decision = handler.handle(stream, observed, command, id);
      if (decision.events().isEmpty() && !hasNoEvents.get()) {
        // The command is a duplicate, so the positions of its events are unknown. The stream's last
        // event is verified instead. The second call rules out that they were lost before that
        // read.
        writes.addLastEvent(history.process(), stream);
        decision = handler.handle(stream, observed, command, id);
      }
      // No query finds the events of a system stream.
      if (!decision.events().isEmpty() && !stream.startsWith("$")) {
        writes.add(
            history.process(), decision.position(), EventIds.of(id, decision.events().size() - 1));
      }
      return hasNoEvents.get() ? new Executed.WithoutEvents() : new Executed.WithEvents();
    } catch (MonitoredDecider.Failure e) {
      if (!e.isRejection(command)) {
        throw e;
      }
      return new Executed.Rejected(
          Objects.requireNonNullElse(
              e.thrown().getMessage(), e.thrown().getClass().getSimpleName()));
    }
  }
}
