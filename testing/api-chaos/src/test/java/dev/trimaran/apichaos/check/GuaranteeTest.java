package dev.trimaran.apichaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Change;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.history.Request;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.linearizability.Call.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuaranteeTest {

  private final List<Operation> operations = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private long now;

  @ParameterizedTest
  @EnumSource
  void anEmptyHistoryDoesNotPass(Guarantee guarantee) {
    assertThat(findings(guarantee).verdict()).isEqualTo(Findings.Verdict.INCONCLUSIVE);
  }

  @Test
  void aWriteOfUnknownOutcomeMayApplyLateButOnlyOnce() {
    add("a1", new Request(Action.PUT, "k", 1), Outcome.UNKNOWN, 0);
    ok("a2", Action.PUT, 2, 0);
    ok("a2", Action.GET, 0, 1);
    ok("a2", Action.PUT, 3, 0);
    assertThat(violations(Guarantee.MAP)).isEmpty();
    ok("a2", Action.GET, 0, 1);
    assertThat(violations(Guarantee.MAP)).isNotEmpty();
  }

  @Test
  void aFailedIncrementMustHaveNoEffect() {
    add("a1", new Request(Action.INCREMENT, "k", 0), Outcome.FAILED, 0);
    ok("a2", Action.INCREMENT, 0, 1);
    assertThat(violations(Guarantee.COUNTER)).isEmpty();
    ok("a2", Action.INCREMENT, 0, 3);
    assertThat(violations(Guarantee.COUNTER)).isNotEmpty();
  }

  @Test
  void onlyTheFirstClientInTheLockQueueMayWrite() {
    String key = Fixture.mapPrefix(Fixture.TOKENS) + "lock";
    store("lock/x", 1);
    store("lock/y", 1);
    store(key, 1);
    assertThat(violations(Guarantee.FENCING)).isEmpty();
    store(key, 2);
    store("lock/x", 0);
    store(key, 2);
    store(key, 1);
    assertThat(findings(Guarantee.FENCING).violations())
        .containsExactly(
            "a write with token 2 was applied at revision 4, when the lock lock belonged to token 1",
            "a write with token 1 was applied at revision 7, when the lock lock belonged to token 2");
  }

  @Test
  void aRemainingKeyIsAViolationOnlyIfNoApplicationCanOwnIt() {
    operations.add(
        new Operation("test", 1, new Request(Action.AUDIT, "shared/x", 7), Outcome.OK, 1, 0, 100));
    for (String application : Fixture.APPLICATIONS) {
      assertThat(violations(Guarantee.RELEASE)).isEmpty();
      assertThat(findings(Guarantee.RELEASE).unchecked())
          .anyMatch(text -> text.contains("shared/x"));
      add(application, new Request(Action.ACQUIRE, Fixture.SHARED_LOCK, 0), Outcome.FAILED, 0);
    }
    assertThat(violations(Guarantee.RELEASE)).contains("shared/x");
  }

  @Test
  void aPeriodMayBeSkippedButNotRepeated() {
    IntStream.of(1, 2, 4, 7, 6).forEach(period -> ok("a1", Action.JOB, period, 0));
    assertThat(findings(Guarantee.JOB).ok()).isTrue();
    ok("a2", Action.JOB, 4, 0);
    assertThat(violations(Guarantee.JOB)).contains("twice, in a1 and in a2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"b1 a2 b3 a0 b4", "a2 b1 b3 a0 b4", "a2 b3 a0", "b3 b4", "a2"})
  void aWatchMayStartAtAnyRevision(String events) {
    watch(events);
    assertThat(violations(Guarantee.WATCH)).isEmpty();
    assertThat(findings(Guarantee.WATCH).unchecked())
        .anyMatch(text -> text.contains("0 watches reached"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "b1 a2 a0 b4",
        "b1 a2 b3 b4",
        "b1 a2 b3 b3",
        "b1 a2 a0 b3",
        "b1 b3",
        "b1 b1 b3",
        "b3 b4 b5"
      })
  void aWatchMustNotSkipRepeatReorderOrInventChanges(String events) {
    watch(events);
    assertThat(violations(Guarantee.WATCH)).startsWith("a1 received");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void aReadMayBeStaleUpToTheBound(long old) {
    for (long value = 1; value <= old + 1; value++) {
      ok("a1", Action.CACHE_PUT, value, 0);
    }
    now += Fixture.MAX_AGE.toNanos() - 1;
    ok("a2", Action.CACHE_GET, 0, old);
    assertThat(violations(Guarantee.CACHE)).isEmpty();
    ok("a2", Action.CACHE_GET, 0, old);
    assertThat(violations(Guarantee.CACHE)).contains("the bound is 500 ms");
  }

  @Test
  void aProcessSeesItsOwnWriteUnlessAnUnknownWriteArrivesLate() {
    add("a1", new Request(Action.CACHE_PUT, "k", 1), Outcome.UNKNOWN, 0);
    add("a1", new Request(Action.CACHE_PUT, "k", 2), Outcome.FAILED, 0);
    ok("a1", Action.CACHE_PUT, 3, 0);
    ok("a1", Action.CACHE_GET, 0, 1);
    assertThat(violations(Guarantee.CACHE)).isEmpty();
    ok("a1", Action.CACHE_GET, 0, 0);
    ok("a1", Action.CACHE_GET, 0, 2);
    assertThat(violations(Guarantee.CACHE)).contains("the bound is 0 ms", "reported as failed");
  }

  /** Each event is a key and a value of one character each. */
  private void watch(String events) {
    for (String change : List.of("b1", "a2", "b3", "a0", "b4")) {
      store(Fixture.mapPrefix(Fixture.REGISTERS) + change.charAt(0), change.charAt(1) - '0');
    }
    for (String event : events.split(" ", -1)) {
      add(
          "a1",
          new Request(Action.WATCHED, event.substring(0, 1), event.charAt(1) - '0'),
          Outcome.OK,
          0);
    }
  }

  private void store(String key, long value) {
    int revision = changes.size() + 1;
    changes.add(new Change(revision, key, Long.toString(value), value == 0 ? 0 : revision));
  }

  private void ok(String process, Action action, long value, long result) {
    add(process, new Request(action, "k", value), Outcome.OK, result);
  }

  private void add(String process, Request request, Outcome outcome, long result) {
    now += 2;
    operations.add(
        new Operation(process, operations.size(), request, outcome, result, now - 1, now));
  }

  private Findings findings(Guarantee guarantee) {
    return guarantee.check(new History(operations, changes)).findings();
  }

  private String violations(Guarantee guarantee) {
    return String.join("\n", findings(guarantee).violations());
  }
}
