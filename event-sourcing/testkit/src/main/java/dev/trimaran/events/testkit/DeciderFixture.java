package dev.trimaran.events.testkit;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.ArrayList;
import java.util.List;

/**
 * A given-when-then fixture for testing a decider without an event store.
 *
 * <pre>{@code
 * DeciderFixture.of(account)
 *     .given(new Deposited(100))
 *     .when(new Withdraw(30))
 *     .then(new Withdrawn(30));
 * }</pre>
 */
public final class DeciderFixture<C, S, E> {

  private final Decider<C, S, E> decider;
  private final List<E> given;

  private DeciderFixture(Decider<C, S, E> decider, List<E> given) {
    this.decider = decider;
    this.given = List.copyOf(given);
  }

  /** Creates a fixture with no past events. */
  public static <C, S, E> DeciderFixture<C, S, E> of(Decider<C, S, E> decider) {
    return new DeciderFixture<>(decider, List.of());
  }

  /** Returns a fixture with these events added to the past events. */
  @SafeVarargs
  public final DeciderFixture<C, S, E> given(E... events) {
    List<E> more = new ArrayList<>(given);
    more.addAll(List.of(events));
    return new DeciderFixture<>(decider, more);
  }

  /** Passes a command to the decider and returns the outcome. */
  public Outcome<S, E> when(C command) {
    return new Outcome<>(new DeciderScenario<>(decider, given).run(command));
  }

  /**
   * Simulates two concurrent commands that start from the same state. One command commits first.
   * The other gets a conflict and is retried on the new state, as it would be in {@code
   * EventStore}. The simulation runs twice, once with each command committing first, and the
   * assertions must hold for both runs.
   */
  public ConcurrentOutcome<S, E> whenConcurrently(C one, C other) {
    return new ConcurrentOutcome<>(
        new DeciderScenario<>(decider, given).runConflict(one, other),
        new DeciderScenario<>(decider, given).runConflict(other, one));
  }
}
