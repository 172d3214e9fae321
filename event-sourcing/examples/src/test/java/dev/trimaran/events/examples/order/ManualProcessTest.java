package dev.trimaran.events.examples.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the process manager that the manual shows. */
class ManualProcessTest {

  static class Dunning {
    sealed interface Event {}

    record Invoiced(String invoice, String customer) implements Event {}

    record Paid(String invoice) implements Event {}

    record Suspended(String invoice) implements Event {}

    record Suspend(String invoice) {}

    record Debtor(String id) {}

    static List<Action> decide(Input<Event> input, Debtor debtor) {
      return switch (input) {
        case Happened(Invoiced e) ->
            List.of(new Remember(new Debtor(e.customer())), new Remind("due", Duration.ofDays(14)));
        case Expired(String invoice, String deadline) ->
            List.of(new Send("account-" + debtor.id(), new Suspend(invoice)));
        case Happened(Event paidOrSuspended) -> List.of(new End());
        case Refused(var command, var reason) -> List.of(new Remind("due", Duration.ofDays(1)));
      };
    }

    static Debtor evolve(Debtor state, Action action) {
      return action instanceof Remember(Debtor debtor) ? debtor : state;
    }

    static ProcessDefinition<Debtor, Event> dunning(Decider<Suspend, ?, Event> account) {
      return ProcessDefinition.of(
              "dunning", Decider.of(new Debtor(""), Dunning::decide, Dunning::evolve))
          .follows(Invoiced.class, Invoiced::invoice)
          .follows(Paid.class, Paid::invoice)
          .follows(Suspended.class, Suspended::invoice)
          .remembers(Debtor.class)
          .commands(Suspend.class, account);
    }
  }

  @Test
  void suspendsAnAccountOnlyForAnUnpaidInvoice() throws Exception {
    var clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    var store =
        EventStore.over(new MemoryEventLog(clock), JsonEvents.of(Dunning.Event.class))
            .withClock(clock);
    store.append(
        "invoices",
        ExpectedRevision.ANY,
        List.of(
            new Dunning.Invoiced("1", "c1"),
            new Dunning.Invoiced("2", "c1"),
            new Dunning.Paid("1")));

    Decider<Dunning.Suspend, Integer, Dunning.Event> account =
        Decider.of(
            0,
            (command, state) -> List.of(new Dunning.Suspended(command.invoice())),
            (state, event) -> state);
    try (var _ = store.worker(Dunning.dunning(account)).start()) {
      store.passTime(clock, Duration.ofDays(90));
    }
    assertThat(store.read("account-c1")).containsExactly(new Dunning.Suspended("2"));
  }

  @Test
  void theManualShowsThisCode() throws Exception {
    String source =
        Files.readString(
            Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java"));
    assertThat(Files.readString(Path.of("../../docs/events/toolkit.md")))
        .containsIgnoringWhitespaces(
            source.substring(source.indexOf("class Dunning"), source.indexOf("@Test")));
  }
}
