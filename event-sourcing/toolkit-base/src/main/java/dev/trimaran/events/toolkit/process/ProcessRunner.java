package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Decision;
import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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

  /** Steps or commands have been lost or deleted, so the worker must reload its checkpoint. */
  static final class LostSteps extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final ProcessInstance<S, E> instance;
  private final ProcessDefinition<S, E> definition;
  private final JsonEvents json;
  private final CommandHandler handler;
  private final OwnWrites writes;
  private final CallMonitor monitor;
  private final Deque<Delivery<E>> waiting = new ArrayDeque<>();

  ProcessRunner(
      ProcessInstance<S, E> instance,
      ProcessDefinition<S, E> definition,
      JsonEvents json,
      CommandHandler handler,
      OwnWrites writes,
      CallMonitor monitor) {
    this.instance = instance;
    this.definition = definition;
    this.json = json;
    this.handler = handler;
    this.writes = writes;
    this.monitor = monitor;
    instance.monitorWith(monitor);
  }

  /**
   * Passes an input to the process. If a command that the process sends is rejected, the rejection
   * is passed to the process as a further input. For a duplicate input, the decider is not called
   * again, but the recorded commands are resent in case some were not executed.
   */
  void handle(Delivery<E> input) {
    monitor.input(input.id().toString());
    catchUp();
    waiting.add(input);
    handleWaiting();
  }

  /**
   * Resends the commands of the steps from a position on, in case some were not executed.
   *
   * @param skipped an input to omit, or whose remaining commands to omit if it has a step
   */
  void resume(long from, @Nullable UUID skipped) {
    catchUp();
    if (skipped != null) {
      UUID id = instance.stepOf(skipped) == null ? skipped : skipMarker(skipped);
      recordedStep(id, () -> instance.recordEmptyStep(id));
    }
    for (ProcessInstance.RecordedStep recordedStep : instance.stepsFrom(from)) {
      execute(recordedStep);
      handleWaiting();
    }
  }

  private static UUID skipMarker(UUID input) {
    return DerivedIds.id(input, "skipped");
  }

  private void catchUp() {
    long confirmedBefore = instance.end();
    if (!instance.catchUp() || writes.isLost(instance.process(), confirmedBefore)) {
      throw new LostSteps();
    }
  }

  private void handleWaiting() {
    for (int steps = 0; !waiting.isEmpty(); steps++) {
      if (steps > MAX_REJECTIONS) {
        throw new IllegalStateException(
            "the process had "
                + MAX_REJECTIONS
                + " commands rejected in a row: it responds to each rejection with"
                + " another command that is rejected");
      }
      Delivery<E> delivery = waiting.remove();
      ProcessInstance.RecordedStep recordedStep =
          recordedStep(delivery.id(), () -> instance.decide(delivery));
      if (recordedStep != null) {
        execute(recordedStep);
      }
    }
  }

  /**
   * Returns the step for an input, or null if the process does not accept the input.
   *
   * @param record tries to write the step, and returns false if the input is not accepted
   */
  private ProcessInstance.@Nullable RecordedStep recordedStep(UUID input, BooleanSupplier record) {
    monitor.input(input.toString());
    for (int attempt = 0; attempt <= MAX_WRITE_ATTEMPTS; attempt++) {
      ProcessInstance.RecordedStep recordedStep = instance.stepOf(input);
      if (recordedStep != null) {
        writes.add(instance.process(), recordedStep.position(), recordedStep.eventId());
        return recordedStep;
      }
      if (!record.getAsBoolean()) {
        return null;
      }
      if (instance.stepOf(input) == null) {
        catchUp();
      }
    }
    throw new ConflictException("a process of " + definition.name(), MAX_WRITE_ATTEMPTS);
  }

  private void execute(ProcessInstance.RecordedStep recordedStep) {
    ProcessStep step = recordedStep.step();
    monitor.input(step.input().toString());
    if (instance.stepOf(skipMarker(step.input())) != null) {
      return;
    }
    for (int i = 0; i < step.entries().size(); i++) {
      if (step.entries().get(i) instanceof ProcessStep.Entry.Sent(String stream, var stored)) {
        List<Object> commands = json.fromJson(stored);
        for (int part = 0; part < commands.size(); part++) {
          Object command = commands.get(part);
          // An upcaster may split a stored command into parts. The first part keeps the original
          // id, so that it is recognized as a duplicate if the original command was executed.
          UUID id =
              DerivedIds.id(step.input(), "command " + i + (part == 0 ? "" : " part " + part));
          UUID rejection = DerivedIds.id(id, "refused");
          // Once a rejection is recorded, the command stays rejected even if it would now succeed.
          String reason =
              instance.stepOf(rejection) != null
                  ? "the command was already rejected"
                  : recordedStep.context().call(() -> executeCommand(stream, command, id));
          if (reason != null) {
            waiting.add(
                new Delivery<>(
                    rejection,
                    new Input.Refused<>(command, reason),
                    step.at(),
                    recordedStep.context()));
          }
        }
      }
    }
  }

  /** Executes a command. Returns the reason if the command is rejected, or null if it succeeds. */
  @SuppressWarnings("unchecked") // The definition pairs each decider with its command class.
  private <X, Y> @Nullable String executeCommand(String stream, Object command, UUID id) {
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
        // The command is a duplicate, whose events can be lost too. If it is still a duplicate
        // afterward, the stream's last event vouches for them.
        writes.addLastEvent(instance.process(), stream);
        decision = handler.handle(stream, observed, command, id);
      }
      // No query finds the events of a system stream.
      if (!decision.events().isEmpty() && !stream.startsWith("$")) {
        writes.add(
            instance.process(), decision.position(), EventIds.of(id, decision.events().size() - 1));
      }
      return null;
    } catch (MonitoredDecider.Failure e) {
      if (!e.isRejection()) {
        throw e;
      }
      return Objects.requireNonNullElse(
          e.thrown().getMessage(), e.thrown().getClass().getSimpleName());
    }
  }
}
