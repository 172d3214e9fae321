package dev.trimaran.events.examples.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.testkit.DeciderFixture;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the monthly renewal that the manual shows. */
class ManualRenewalTest {
  record Plan(LocalDate start, int months) {
    List<Action> scheduleNext() {
      var next = new Plan(start, months + 1);
      Instant due =
          start.plusMonths(next.months()).atStartOfDay(ZoneId.of("Europe/Berlin")).toInstant();
      return List.of(new Remember(next), Remind.at("renew", due));
    }
  }

  record Subscribed(LocalDate start) {}

  private static final Subscribed SUBSCRIBED = new Subscribed(LocalDate.parse("2026-01-31"));
  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-31T12:34:56Z"));
  private final List<String> renewals = new ArrayList<>();
  private final Decider<Input<Subscribed>, Plan, Action> renewal =
      Decider.of(
          new Plan(LocalDate.EPOCH, 0),
          this::decide,
          (plan, action) -> action instanceof Remember(Plan next) ? next : plan);

  private List<Action> decide(Input<Subscribed> input, Plan plan) {
    if (input instanceof Happened<Subscribed>(Subscribed event)) {
      return new Plan(event.start(), 0).scheduleNext();
    }
    renewals.add(clock.instant().toString());
    return plan.scheduleNext();
  }

  @Test
  void renewsWithoutDriftAcrossShortMonthsDaylightSavingAndRestarts() throws Exception {
    var store = EventStore.over(new MemoryEventLog(clock), JsonEvents.of(Subscribed.class));
    var definition =
        ProcessDefinition.of("renewal", renewal)
            .follows(Subscribed.class, event -> "1")
            .remembers(Plan.class);
    store.append("plans", ExpectedRevision.ANY, List.of(SUBSCRIBED));
    // The worker is five days late for the first renewal.
    for (String now :
        List.of(
            "2026-03-04T23:00:00Z",
            "2026-03-30T21:59:59Z",
            "2026-03-30T22:00:00Z",
            "2026-04-29T21:59:59Z",
            "2026-04-29T22:00:00Z")) {
      clock.advance(Duration.between(clock.instant(), Instant.parse(now)));
      try (var worker = store.worker(definition, clock)) {
        while (worker.runOnce(Duration.ZERO)) {}
      }
    }
    assertThat(renewals)
        .containsExactly("2026-03-04T23:00:00Z", "2026-03-30T22:00:00Z", "2026-04-29T22:00:00Z");
  }

  @Test
  void theFixtureComparesAndPrintsInstants() {
    var outcome = DeciderFixture.of(renewal).when(new Happened<>(SUBSCRIBED));
    var plan = new Remember(new Plan(SUBSCRIBED.start(), 1));
    outcome.then(plan, Remind.at("renew", Instant.parse("2026-02-27T23:00:00Z")));
    assertThatThrownBy(() -> outcome.then(plan, Remind.at("renew", Instant.EPOCH)))
        .hasMessageContaining("+ RemindAt[deadline=renew, instant=2026-02-27T23:00:00Z]")
        .hasMessageNotContaining("after");
  }

  @Test
  void theManualShowsThisCode() throws Exception {
    String source =
        Files.readString(
            Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java"));
    assertThat(Files.readString(Path.of("../../docs/events/toolkit.md")))
        .containsIgnoringWhitespaces(
            source.substring(source.indexOf("record Plan"), source.indexOf("record Subscribed")));
  }
}
