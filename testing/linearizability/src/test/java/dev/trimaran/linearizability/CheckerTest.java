package dev.trimaran.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.linearizability.Call.Outcome;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CheckerTest {

  /** Adds an amount to an account and returns the balance. An amount of zero is a read. */
  private record Add(String account, int amount) {}

  private static class Accounts implements Model<Integer, Add, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer, Integer> apply(Integer balance, Add add) {
      return new Step<>(balance + add.amount(), balance + add.amount());
    }

    @Override
    public boolean isReadOnly(Add add) {
      return add.amount() == 0;
    }

    @Override
    public Object key(Add add) {
      return add.account();
    }
  }

  private final Checker<Add, Integer> checker = Checker.of(new Accounts());
  private final Recorder<Add, Integer> recorder =
      new Recorder<>(ConnectException.class::isInstance, () -> 1_500_000);

  private Recorder<Add, Integer>.PendingCall add(int amount) {
    return recorder.invoke("c", new Add("a", amount));
  }

  private Verdict<Add, Integer> verdict() {
    return checker.check(recorder.history());
  }

  @Test
  void aViolationIsExplainedWithoutIrrelevantCalls() {
    add(5).ok(5);
    for (int i = 0; i < 500; i++) {
      add(0).ok(5);
    }
    add(9).failed();
    recorder.invoke("c", new Add("b", 1)).ok(1);
    add(0).ok(0);
    add(1).ok(6);
    assertThatThrownBy(() -> checker.inParallel().assertLinearizable(recorder.history()))
        .isInstanceOf(AssertionError.class)
        .hasMessage(
            """
            No order of the calls explains the history of key a.
            The longest valid order is:
              c: Add[account=a, amount=5] returned 5 [1.500 ms to 1.500 ms]
            In the resulting state 5, none of these calls can come next:
              c: Add[account=a, amount=0] returned 0 [1.500 ms to 1.500 ms], but the model returns 5\
            """);
  }

  @Test
  void aCallWithAnUnknownOutcomeTakesEffectAtMostOnceAndAtAnyLaterTime() {
    add(5).unknown();
    add(0).ok(0);
    add(0).ok(5);
    assertThat(verdict().isLinearizable()).isTrue();
    add(0).ok(10);
    assertThat(verdict()).isInstanceOf(Verdict.Violation.class);
  }

  @Test
  void exceptionsAreClassifiedAndRethrown() {
    for (IOException error : List.of(new ConnectException(), new IOException("timeout"))) {
      assertThatThrownBy(() ->
              recorder.call(
                  new Add("a", 1),
                  () -> {
                    throw error;
                  }))
          .isSameAs(error);
    }
    assertThat(recorder.history())
        .extracting(Call::outcome)
        .containsExactly(Outcome.FAILED, Outcome.UNKNOWN);
    assertThatThrownBy(() -> checker.assertLinearizable(recorder.history()))
        .hasMessageContaining("None of the 2 recorded calls returned a result");
  }

  @Test
  void aCallIsCompletedOnlyOnce() {
    var pending = add(1);
    pending.unknown();
    assertThatThrownBy(() -> pending.ok(1)).hasMessageContaining("completed only once");
  }

  @Test
  void equalOperationsWithUnknownOutcomesAreCheap() {
    for (int i = 0; i < 100; i++) {
      add(1).unknown();
    }
    add(0).ok(101);
    assertThat(checker.withMaxStates(200).check(recorder.history()))
        .isInstanceOf(Verdict.Violation.class);
  }

  @Test
  void aSearchThatExceedsALimitDoesNotPass() {
    for (int i = 1; i < 40; i++) {
      add(i).unknown();
    }
    add(0).ok(-1);
    for (var limited :
        List.of(checker.withMaxStates(100), checker.withTimeout(Duration.ofNanos(1)))) {
      assertThatThrownBy(() -> limited.assertLinearizable(recorder.history()))
          .hasMessageContaining("inconclusive")
          .hasMessageContaining("withMaxStates");
    }
    assertThatThrownBy(() -> checker.withMaxStates(0)).hasMessageContaining("must be positive");
    assertThatThrownBy(() -> checker.withTimeout(Duration.ZERO))
        .hasMessageContaining("must be positive");
  }

  @Test
  void mistakesInAModelAreReported() {
    add(1).ok(1);
    var mutating =
        new Model<List<Add>, Add, Integer>() {
          @Override
          public List<Add> initial() {
            return new ArrayList<>();
          }

          @Override
          public Step<List<Add>, Integer> apply(List<Add> state, Add add) {
            state.add(add);
            return new Step<>(state, 1);
          }
        };
    assertThatThrownBy(() -> Checker.of(mutating).check(recorder.history()))
        .hasMessageContaining("modified its state in place");
    var allReads =
        new Accounts() {
          @Override
          public boolean isReadOnly(Add add) {
            return true;
          }
        };
    assertThatThrownBy(() -> Checker.of(allReads).check(recorder.history()))
        .hasMessageContaining("correct isReadOnly");
  }

  @Test
  @Tag("seeded")
  @Tag("slow")
  void verdictsAndCounterexamplesAgreeWithAnExhaustiveSearch() {
    Seeds.forEach(1, seed -> checkRandomHistories(new Random(seed)));
  }

  private void checkRandomHistories(Random random) {
    int violations = 0;
    // About 88% are violations, so a smaller sample would exceed the upper bound for some seeds.
    for (int i = 0; i < 10_000; i++) {
      List<Call<Add, Integer>> history = randomHistory(random);
      Verdict<Add, Integer> verdict = checker.check(history);
      assertThat(verdict.isLinearizable()).as("%s", history).isEqualTo(hasOrder(0, history));
      if (verdict instanceof Verdict.Violation<Add, Integer> violation) {
        violations++;
        assertThat(hasOrder(0, violation.counterexample())).as("%s", history).isFalse();
        assertThat(violation.stuck()).as("%s", history).isNotEmpty();
      }
    }
    assertThat(violations).isBetween(1000, 9000);
  }

  private static List<Call<Add, Integer>> randomHistory(Random random) {
    var calls = new Recorder<Add, Integer>();
    List<Recorder<Add, Integer>.PendingCall> pending = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      if (pending.isEmpty() || random.nextBoolean()) {
        pending.add(calls.invoke(new Add("a", random.nextInt(3))));
      } else if (random.nextInt(5) == 0) {
        pending.remove(random.nextInt(pending.size())).failed();
      } else {
        pending.remove(random.nextInt(pending.size())).ok(random.nextInt(4));
      }
    }
    return calls.history();
  }

  /** The definition of linearizability, without any optimization. */
  private static boolean hasOrder(int balance, List<Call<Add, Integer>> calls) {
    List<Call<Add, Integer>> closed =
        calls.stream().filter(call -> call.outcome() == Outcome.OK).toList();
    for (Call<Add, Integer> next : calls) {
      Integer after = balance + next.operation().amount();
      if ((next.outcome() == Outcome.UNKNOWN || after.equals(next.result()))
          && closed.stream().noneMatch(other -> other.completed() < next.invoked())
          && hasOrder(after, calls.stream().filter(other -> !other.equals(next)).toList())) {
        return true;
      }
    }
    return closed.isEmpty();
  }
}
