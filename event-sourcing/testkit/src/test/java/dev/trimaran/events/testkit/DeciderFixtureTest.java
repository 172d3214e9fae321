package dev.trimaran.events.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The fixture passes if an expectation holds, and otherwise fails with a readable message. */
class DeciderFixtureTest {

  sealed interface Happened {
    record Deposited(int amount) implements Happened {}

    record Withdrawn(int amount, String by) implements Happened {}
  }

  private static final class Poor extends RuntimeException {
    private static final long serialVersionUID = 1;

    Poor(int balance) {
      super("only " + balance + " are there");
    }
  }

  /**
   * Commands are amounts: a positive amount is a deposit, a negative amount a withdrawal, and 0 a
   * no-op.
   */
  private static final Decider<Integer, Integer, Happened> ACCOUNT =
      Decider.of(
          0,
          (amount, balance) -> {
            if (balance + amount < 0) {
              throw new Poor(balance);
            }
            return amount == 0
                ? List.of()
                : List.of(
                    amount > 0
                        ? new Happened.Deposited(amount)
                        : new Happened.Withdrawn(-amount, "ada"));
          },
          (balance, event) ->
              switch (event) {
                case Happened.Deposited(int amount) -> balance + amount;
                case Happened.Withdrawn(int amount, var by) -> balance - amount;
              });

  private final DeciderFixture<Integer, Integer, Happened> rich =
      DeciderFixture.of(ACCOUNT).given(new Happened.Deposited(100));

  @Test
  void rejectsAStateThatIsChangedInPlace() {
    Decider<Integer, List<Integer>, Integer> evolving =
        Decider.of(
            new ArrayList<>(),
            (amount, all) -> List.of(amount),
            (all, amount) -> {
              all.add(amount);
              return all;
            });
    Decider<Integer, List<Integer>, Integer> deciding =
        Decider.of(
            new ArrayList<>(List.of(1)),
            (amount, all) -> List.of(all.removeFirst()),
            (all, _) -> all);
    for (var decider : List.of(evolving, deciding)) {
      assertThatThrownBy(() -> DeciderFixture.of(decider).when(1))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("must be immutable");
    }
  }

  @Test
  void correctExpectationsPass() {
    rich.when(-60).then(new Happened.Withdrawn(60, "ada")).thenState(40);
    rich.when(-160).thenRefused(Poor.class).thenRefused("only 100").thenState(100);
    rich.when(0).thenNothing();
  }

  @Test
  void reportsUnexpectedEventsAsADiff() {
    assertThatThrownBy(() -> rich.when(-60).then(new Happened.Withdrawn(50, "ada")))
        .isInstanceOf(AssertionError.class)
        .hasMessage(
            """
            given
                Deposited[amount=100]
            when
                -60
            then (- expected but missing, + happened but not expected)
              - Withdrawn[amount=50, by=ada]
              + Withdrawn[amount=60, by=ada]
                  amount: expected 50, was 60\
            """);
    assertThatThrownBy(() -> rich.when(0).then(new Happened.Deposited(1)))
        .hasMessageEndingWith("\n  - Deposited[amount=1]");
    assertThatThrownBy(() -> rich.when(7).thenNothing())
        .hasMessageEndingWith("\n  + Deposited[amount=7]");
  }

  @Test
  void reportsUnexpectedMissingAndWrongRejections() {
    assertThatThrownBy(() -> rich.when(-101).thenNothing())
        .hasMessageContaining("expected the command to succeed, but it was rejected")
        .hasCauseInstanceOf(Poor.class);
    assertThatThrownBy(() -> rich.when(-1).thenRefused(Poor.class))
        .hasMessageEndingWith("with Poor, but it succeeded: [Withdrawn[amount=1, by=ada]]");
    assertThatThrownBy(() -> rich.when(-101).thenRefused("closed"))
        .hasMessageContaining("containing \"closed\", but it was rejected with")
        .hasMessageEndingWith("only 100 are there");
    assertThatThrownBy(() -> rich.when(-101).thenRefused(ArithmeticException.class))
        .hasMessageContaining("with ArithmeticException, but it was rejected with");
  }

  @Test
  void retriesTheSecondOfTwoConcurrentCommands() {
    rich.whenConcurrently(-60, -60)
        .then(new Happened.Withdrawn(60, "ada"))
        .thenSecondRefused(Poor.class)
        .thenSecondRefused(Poor.class, "only 40 are there")
        .thenState(40);
    rich.whenConcurrently(-60, -30)
        .then(new Happened.Withdrawn(60, "ada"), new Happened.Withdrawn(30, "ada"));
  }

  @Test
  void failsIfAnExpectationHoldsForOnlyOneCommandOrder() {
    assertThatThrownBy(() -> rich.whenConcurrently(50, -150).thenSecondRefused(Poor.class))
        .hasMessageContaining("when\n    50\n    -150\n")
        .hasMessageContaining("but it succeeded");
  }
}
