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

/** Passes inputs to processes and carries out the commands that they decide. */
final class ProcessRunner<S, E> {

  /** How many refused commands in a row a process may cause before it is stuck. */
  static final int MAX_REFUSALS = 100;

  /** The most attempts of a step when other workers are faster. */
  private static final int ATTEMPTS = 20;

  /** A decider has refused a command; all other failures have other exceptions. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refusal(RuntimeException by) {
      super(by.getMessage() == null ? by.getClass().getSimpleName() : by.getMessage(), by);
    }
  }

  private final ProcessDefinition<S, E> definition;
  private final CommandHandler handler;
  private final StepLog log;
  private final JsonEvents json;
  private final InstanceCache<S, E> instances = new InstanceCache<>();
  private long doneTo;

  ProcessRunner(ProcessDefinition<S, E> definition, EventLog log, CommandHandler handler) {
    this.definition = definition;
    this.handler = handler;
    this.log = new StepLog(log, definition.name());
    this.json = definition.json();
  }

  /** The log with the steps of the processes. */
  StepLog log() {
    return log;
  }

  /**
   * Passes an input to a process, and then the refusals of its commands. A repeated input is not
   * decided again, but its commands are sent again, in case some were not carried out.
   *
   * @return the open deadlines of the process
   */
  Collection<Deadline> handle(String process, Delivery<E> first) {
    ProcessInstance<S, E> instance = instance(process);
    handle(instance, new ArrayDeque<>(List.of(first)));
    return done(process, instance);
  }

  /**
   * Sends the commands of a process again, in case some were not carried out.
   *
   * @param from position of the first step whose commands are sent
   * @return the open deadlines of the process
   */
  Collection<Deadline> resume(String process, long from) {
    ProcessInstance<S, E> instance = instance(process);
    instance.catchUp();
    for (ProcessInstance.RecordedStep decided : instance.stepsFrom(from)) {
      Deque<Delivery<E>> refusals = new ArrayDeque<>();
      carryOut(instance, decided, refusals);
      handle(instance, refusals);
    }
    return done(process, instance);
  }

  private ProcessInstance<S, E> instance(String process) {
    ProcessInstance<S, E> known = instances.take(process);
    return known == null ? new ProcessInstance<>(definition, json, log, process) : known;
  }

  private Collection<Deadline> done(String process, ProcessInstance<S, E> instance) {
    instances.keep(process, instance);
    doneTo = Math.max(doneTo, instance.end());
    return instance.deadlines().all();
  }

  /** The position after the last step whose commands were carried out here. */
  long doneTo() {
    return doneTo;
  }

  private void handle(ProcessInstance<S, E> instance, Deque<Delivery<E>> waiting) {
    for (int steps = 0; !waiting.isEmpty(); steps++) {
      if (steps > MAX_REFUSALS) {
        throw new IllegalStateException(
            String.format(
                Locale.ROOT,
                "the process had %d commands rejected in a row: it responds to each rejection with"
                    + " another command that is rejected",
                MAX_REFUSALS));
      }
      Delivery<E> delivery = waiting.remove();
      ProcessInstance.RecordedStep decided = decided(instance, delivery);
      if (decided != null) {
        carryOut(instance, decided, waiting);
      }
    }
  }

  /** The step of an input; null when the input no longer matters. */
  private ProcessInstance.@Nullable RecordedStep decided(
      ProcessInstance<S, E> instance, Delivery<E> delivery) {
    for (int attempt = 0; attempt <= ATTEMPTS; attempt++) {
      instance.catchUp();
      ProcessInstance.RecordedStep decided = instance.stepOf(delivery.id());
      if (decided != null || !instance.expects(delivery)) {
        return decided;
      }
      instance.decide(delivery);
    }
    throw new ConflictException("a process of " + definition.name(), ATTEMPTS);
  }

  private void carryOut(
      ProcessInstance<S, E> instance,
      ProcessInstance.RecordedStep decided,
      Collection<Delivery<E>> refusals) {
    ProcessStep step = decided.step();
    for (int i = 0; i < step.entries().size(); i++) {
      if (step.entries().get(i) instanceof ProcessStep.Entry.Sent(String stream, var kept)) {
        List<Object> commands = json.fromJson(kept);
        for (int part = 0; part < commands.size(); part++) {
          Object command = commands.get(part);
          // The first one keeps the id that it had before the command was split.
          UUID id =
              DerivedIds.id(step.input(), "command " + i + (part == 0 ? "" : " part " + part));
          UUID refusal = DerivedIds.id(id, "refused");
          // A command whose refusal is recorded stays refused, even if it would succeed now.
          String reason =
              instance.stepOf(refusal) != null
                  ? "the command was already rejected"
                  : decided.context().call(() -> carryOutCommand(stream, command, id));
          if (reason != null) {
            refusals.add(
                new Delivery<>(
                    refusal, new Input.Refused<>(command, reason), step.at(), decided.context()));
          }
        }
      }
    }
  }

  /** Carries out a command; returns the reason if it is refused, else null. */
  @SuppressWarnings("unchecked") // The definition takes a decider only with its class of commands.
  private <X, Y> @Nullable String carryOutCommand(String stream, Object command, UUID id) {
    var decider = (Decider<Object, X, Y>) definition.deciderOf(command);
    Decider<Object, X, Y> refusing =
        Decider.of(
            decider.initial(),
            (given, state) -> {
              try {
                return decider.decide(given, state);
              } catch (RuntimeException e) {
                throw ProgrammingErrors.isOne(e) ? e : new Refusal(e);
              }
            },
            decider::evolve);
    try {
      handler.handle(stream, refusing, command, id);
      return null;
    } catch (Refusal e) {
      return e.getMessage();
    }
  }
}
