package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Passes inputs (events, expired deadlines and rejected commands) to processes, and executes the
 * commands that the processes send. A process is one instance of a process manager. The actions
 * chosen for each input are recorded in the log as a <em>step</em> before any of them is executed.
 */
final class ProcessRunner<S, E> {

  /**
   * The maximum number of consecutive rejected commands. A process that exceeds this limit is
   * marked as stuck and receives no inputs until it is retried.
   */
  static final int MAX_REJECTIONS = 100;

  /** The maximum number of attempts to write a step when other workers write concurrently. */
  private static final int MAX_WRITE_ATTEMPTS = 20;

  /**
   * Wraps the exception with which a decider rejected a command, to distinguish it from other
   * failures.
   */
  private static final class Rejection extends RuntimeException {
    private static final long serialVersionUID = 1;

    Rejection(RuntimeException cause) {
      super(
          cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage(),
          cause);
    }
  }

  private final ProcessDefinition<S, E> definition;
  private final CommandHandler handler;
  private final StepLog log;
  private final JsonEvents json;
  private InstanceCache<S, E> instances = new InstanceCache<>();
  private long executedUpTo;

  ProcessRunner(ProcessDefinition<S, E> definition, EventLog log, CommandHandler handler) {
    this.definition = definition;
    this.handler = handler;
    this.log = new StepLog(log, definition.name());
    this.json = definition.json();
  }

  /** Discards all state that was derived from the log. */
  void clear() {
    instances = new InstanceCache<>();
    executedUpTo = 0;
  }

  /** Returns the log that stores the steps of the processes. */
  StepLog log() {
    return log;
  }

  /**
   * Passes an input to a process. If a command that the process sends is rejected, the rejection is
   * passed to the process as a further input. For a duplicate input, the decider is not called
   * again, but the recorded commands are resent in case some were not executed.
   *
   * @return the pending deadlines of the process
   */
  Collection<Deadline> handle(String process, Delivery<E> first) {
    ProcessInstance<S, E> instance = instance(process);
    handle(instance, new ArrayDeque<>(List.of(first)));
    return finish(process, instance);
  }

  /**
   * Resends the commands of a process, in case some were not executed.
   *
   * @param from the position of the first step whose commands are resent
   * @return the pending deadlines of the process
   */
  Collection<Deadline> resume(String process, long from) {
    ProcessInstance<S, E> instance = instance(process);
    instance.catchUp();
    for (ProcessInstance.RecordedStep recordedStep : instance.stepsFrom(from)) {
      Deque<Delivery<E>> rejections = new ArrayDeque<>();
      execute(instance, recordedStep, rejections);
      handle(instance, rejections);
    }
    return finish(process, instance);
  }

  private ProcessInstance<S, E> instance(String process) {
    ProcessInstance<S, E> cached = instances.take(process);
    return cached == null ? new ProcessInstance<>(definition, json, log, process) : cached;
  }

  private Collection<Deadline> finish(String process, ProcessInstance<S, E> instance) {
    instances.put(process, instance);
    executedUpTo = Math.max(executedUpTo, instance.end());
    return instance.deadlines().all();
  }

  /** Returns the position after the last step whose commands this runner has executed. */
  long executedUpTo() {
    return executedUpTo;
  }

  private void handle(ProcessInstance<S, E> instance, Deque<Delivery<E>> waiting) {
    for (int steps = 0; !waiting.isEmpty(); steps++) {
      if (steps > MAX_REJECTIONS) {
        throw new IllegalStateException(
            String.format(
                Locale.ROOT,
                "the process had %d commands rejected in a row: it responds to each rejection with"
                    + " another command that is rejected",
                MAX_REJECTIONS));
      }
      Delivery<E> delivery = waiting.remove();
      ProcessInstance.RecordedStep recordedStep = recordedStep(instance, delivery);
      if (recordedStep != null) {
        execute(instance, recordedStep, waiting);
      }
    }
  }

  /**
   * Returns the step for an input. If there is no step yet, calls the decider and records one.
   * Returns null if the process has ended or the input is a deadline that is no longer pending.
   */
  private ProcessInstance.@Nullable RecordedStep recordedStep(
      ProcessInstance<S, E> instance, Delivery<E> delivery) {
    for (int attempt = 0; attempt <= MAX_WRITE_ATTEMPTS; attempt++) {
      instance.catchUp();
      ProcessInstance.RecordedStep recordedStep = instance.stepOf(delivery.id());
      if (recordedStep != null || !instance.shouldDeliver(delivery)) {
        return recordedStep;
      }
      instance.decide(delivery);
    }
    throw new ConflictException("a process of " + definition.name(), MAX_WRITE_ATTEMPTS);
  }

  private void execute(
      ProcessInstance<S, E> instance,
      ProcessInstance.RecordedStep recordedStep,
      Collection<Delivery<E>> rejections) {
    ProcessStep step = recordedStep.step();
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
            rejections.add(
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
    var decider = (Decider<Object, X, Y>) definition.deciderOf(command);
    Decider<Object, X, Y> rejecting =
        Decider.of(
            decider.initial(),
            (given, state) -> {
              try {
                return decider.decide(given, state);
              } catch (RuntimeException e) {
                throw ProgrammingErrors.isBug(e) ? e : new Rejection(e);
              }
            },
            decider::evolve);
    try {
      handler.handle(stream, rejecting, command, id);
      return null;
    } catch (Rejection e) {
      return e.getMessage();
    }
  }
}
