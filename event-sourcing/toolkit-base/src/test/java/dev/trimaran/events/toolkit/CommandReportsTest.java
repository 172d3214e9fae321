package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.CommandReport;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CommandReportsTest {

  record Add(int amount) {}

  record Added(int amount) {}

  private final List<CommandReport> reports = new ArrayList<>();
  private final EventStore plain =
      EventStore.over(new MemoryEventLog(), JsonEvents.of(Added.class));
  private final EventStore store =
      plain
          .retrying(new RetryPolicy(3, Duration.ZERO, Duration.ZERO))
          .reportingCommandsTo(_ -> {
            throw new IllegalStateException("a broken listener");
          })
          .reportingCommandsTo(reports::add);

  /** The number of decisions during which another writer appends. */
  private int rivals;

  private final Decider<Add, Integer, Added> counter =
      Decider.of(
          0,
          (add, _) -> {
            if (rivals-- > 0) {
              plain.append("a", ExpectedRevision.ANY, List.of(new Added(1)));
            }
            return switch (add.amount()) {
              case -2 -> throw new NullPointerException();
              case -1 -> throw new IllegalArgumentException("negative");
              case 0 -> List.of();
              default -> List.of(new Added(add.amount()));
            };
          },
          (sum, added) -> sum + added.amount());

  private List<String> reported() {
    assertThat(reports)
        .allMatch(report -> report.type() == Add.class && report.duration().isPositive());
    return reports.stream()
        .map(each -> each.outcome() + " " + each.conflicts() + " " + each.replayedEvents())
        .toList();
  }

  @Test
  void reportsEachOutcome() {
    UUID id = UUID.randomUUID();
    store.handle("a", counter, new Add(1), id);
    store.handle("a", counter, new Add(1), id);
    store.withLog(store.log()).handle("a", counter, new Add(0));
    assertThatThrownBy(() -> store.handle("a", counter, new Add(-1))).hasMessage("negative");
    assertThatThrownBy(() -> store.handle("a", counter, new Add(-2)))
        .isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> store.handle("a", ExpectedRevision.NO_STREAM, counter, new Add(1)))
        .isInstanceOf(WrongExpectedRevisionException.class);

    assertThat(reported())
        .containsExactly(
            "ACCEPTED 0 0",
            "REPEATED 0 1",
            "UNCHANGED 0 1",
            "REJECTED 0 1",
            "FAILED 0 1",
            "CONFLICT 0 1");
  }

  @Test
  void countsConflicts() {
    rivals = 2;
    store.decide(Query.types(Added.class), counter, new Add(1));
    rivals = 3;
    assertThatThrownBy(() -> store.handle("a", counter, new Add(1)))
        .isInstanceOf(ConflictException.class);

    assertThat(reported()).containsExactly("ACCEPTED 2 2", "CONFLICT 3 4");
  }

  @Test
  void reportsTheCommandsOfAProcessButNoReads() throws InterruptedException {
    plain.append("a", ExpectedRevision.ANY, List.of(new Added(1)));
    store.state("a", counter);
    store.state(Query.types(Added.class), counter);
    var process =
        ProcessDefinition.<Integer, Added>of(
                "adding",
                Decider.of(
                    0,
                    (_, _) -> List.of(new Action.Send("a", new Add(-1)), new Action.End()),
                    (state, _) -> state))
            .follows(Added.class, _ -> "1")
            .commands(Add.class, counter);
    try (var worker = store.worker(process)) {
      while (worker.runOnce(Duration.ZERO)) {}
    }

    assertThat(reported()).containsExactly("REJECTED 0 1");
  }
}
