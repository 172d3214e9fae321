package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;

/** The costs of one operation after N events and after 10 N events. */
record HistoryGrowth(String name, Cost small, Cost large) {

  /** Allows for a few polls and lease renewals of background threads. */
  private static final Cost SLACK = new Cost(10, 2048, 10, 2048);

  interface Scenario {
    /** Writes a history of the given size to an empty log, and measures the operation. */
    Cost run(CountingLog log, int history, LogFixture fixture) throws Exception;
  }

  /** Runs the scenario with each history on a log of its own, and prints the costs. */
  static HistoryGrowth of(String operation, LogKind kind, int n, Scenario scenario)
      throws Exception {
    String name = operation + " on " + kind;
    Cost small = run(kind, n, scenario);
    Cost large = run(kind, 10 * n, scenario);
    System.out.printf("growth: %s: at %s: %s; at %s: %s%n", name, n, small, 10 * n, large);
    return new HistoryGrowth(name, small, large);
  }

  private static Cost run(LogKind kind, int history, Scenario scenario) throws Exception {
    try (var fixture = new LogFixture(kind)) {
      return scenario.run(new CountingLog(fixture.newLog()), history, fixture);
    }
  }

  void assertFlat() {
    assertFlat(SLACK);
  }

  /** Asserts that no count grows by more than half, plus the slack. */
  void assertFlat(Cost slack) {
    assertCount("events read", small.events(), large.events(), slack.events());
    assertCount("bytes read", small.bytes(), large.bytes(), slack.bytes());
    assertCount("reads", small.requests(), large.requests(), slack.requests());
    assertCount("bytes written", small.writtenBytes(), large.writtenBytes(), slack.writtenBytes());
  }

  private void assertCount(String unit, long atN, long atTenN, long slack) {
    assertThat(atTenN)
        .as("%s: %s at 10 N, against %s at N", name, unit, atN)
        .isLessThanOrEqualTo(atN + atN / 2 + slack);
  }
}
