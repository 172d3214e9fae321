package dev.trimaran.events.testkit;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.StateGuard;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a test scenario: applies the past events and then passes commands to the decider. */
final class DeciderScenario<C, S, E> {

  /**
   * The result of a scenario.
   *
   * @param given the events before the first command
   * @param commands the commands, in the order in which they were handled
   * @param events the events that the commands produced
   * @param rejection the exception that rejected the last command, or null if it succeeded
   */
  record Result<S, E>(
      List<?> given,
      List<?> commands,
      List<E> events,
      S state,
      @Nullable RuntimeException rejection) {

    /** Formats the past events and the commands as the start of a failure message. */
    String description() {
      var text = new StringBuilder("given");
      given.forEach(event -> text.append("\n    ").append(event));
      text.append(given.isEmpty() ? " nothing\nwhen" : "\nwhen");
      commands.forEach(command -> text.append("\n    ").append(command));
      return text.append('\n').toString();
    }
  }

  private final Decider<C, S, E> decider;
  private final List<E> given;
  private final List<C> commands = new ArrayList<>();
  private final List<E> events = new ArrayList<>();
  private final S initial;
  private S state;
  private @Nullable RuntimeException rejection;

  DeciderScenario(Decider<C, S, E> decider, List<E> given) {
    this.decider = decider;
    this.given = given;
    this.initial = decider.initial();
    this.state = initial;
    given.forEach(this::evolve);
  }

  Result<S, E> run(C command) {
    execute(command);
    return new Result<>(given, commands, events, state, rejection);
  }

  /**
   * Simulates a write conflict. Both commands are first decided on the same state. The events of
   * {@code faster} are then committed, and {@code slower} is retried on the new state.
   */
  Result<S, E> runConflict(C faster, C slower) {
    tryDecide(slower);
    execute(faster);
    execute(slower);
    return new Result<>(given, commands, events, state, rejection);
  }

  private void execute(C command) {
    commands.add(command);
    for (E event : tryDecide(command)) {
      events.add(event);
      evolve(event);
    }
  }

  private void evolve(E event) {
    state = new StateGuard(initial, state).around(() -> decider.evolve(state, event));
  }

  private List<E> tryDecide(C command) {
    rejection = null;
    return new StateGuard(initial, state)
        .around(() -> {
          try {
            return decider.decide(command, state);
          } catch (RuntimeException e) {
            rejection = e;
            return List.of();
          }
        });
  }
}
