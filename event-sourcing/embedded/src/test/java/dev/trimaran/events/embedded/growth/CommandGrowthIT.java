package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cost of a command grows only with the events since the snapshot. */
class CommandGrowthIT {
  sealed interface Event {}

  record Metered() implements Event {}

  record Joined(String person) implements Event {}

  record Total(long units) {}

  private static final String STREAM = "meter";
  private static final UUID FIRST = new UUID(0, 0);
  private static final UUID NEW = new UUID(1, 0);

  /** Rejects a negative count. */
  private static final Decider<Integer, Total, Event> METER =
      Decider.of(
          new Total(0),
          (count, total) -> Collections.nCopies(count, new Metered()),
          (total, event) -> new Total(total.units() + 1));

  private static EventStore store(EventLog log) {
    return EventStore.over(log, JsonEvents.of(Event.class).subject(Joined.class, Joined::person))
        .keeping(Snapshots.of(Total.class, SnapshotPolicy.everyEvents(100)));
  }

  private static void writeHistory(EventLog log, int events) {
    store(log).handle(STREAM, METER, events, FIRST);
    assertThat(store(log).snapshot(STREAM, METER)).isTrue();
  }

  private static void runThreeCommands(EventStore store) {
    store.handle(STREAM, METER, 1);
    assertThat(store.handle(STREAM, METER, 1, NEW).events()).hasSize(1);
    assertThat(store.handle(STREAM, METER, 1, FIRST).events()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void commandCostIsIndependentOfHistoryWithOrWithoutAnId(LogKind kind) throws Exception {
    HistoryGrowth.of(
            "three commands",
            kind,
            500,
            (log, history, fixture) -> {
              writeHistory(log, history);
              Cost cost = log.measure(() -> runThreeCommands(store(log)));
              log.truncate(STREAM, history - 1);
              assertThat(store(log).handle(STREAM, METER, 1, FIRST).events()).isEmpty();
              return cost;
            })
        .assertFlat();
  }

  @Test
  void commandCostIncludingSnapshotsIsIndependentOfHistory() throws Exception {
    HistoryGrowth.of(
            "300 commands with IDs",
            LogKind.MEMORY,
            500,
            (log, history, fixture) -> {
              writeHistory(log, history);
              EventStore store = store(log);
              return log.measure(() -> {
                for (int i = 0; i < 300; i++) {
                  store.handle(STREAM, METER, 1, new UUID(2, i));
                }
              });
            })
        .assertFlat();
  }

  @Test
  void theCostOfARejectedCommandIsIndependentOfHistory() throws Exception {
    assertSecondCallIsFlat(
        "a rejected command",
        store ->
            assertThatThrownBy(() -> store.handle(STREAM, METER, -1))
                .isInstanceOf(IllegalArgumentException.class));
  }

  @Test
  void theCostOfARetriedCommandIsIndependentOfHistory() throws Exception {
    assertSecondCallIsFlat("a repeated command", store -> store.handle(STREAM, METER, 1, FIRST));
  }

  @Test
  void theCostOfACommandWithoutEventsIsIndependentOfHistory() throws Exception {
    assertSecondCallIsFlat("a command without events", store -> store.handle(STREAM, METER, 0));
  }

  @Test
  void theCostOfReadingTheStateIsIndependentOfHistory() throws Exception {
    assertSecondCallIsFlat("a read of the state", store -> store.state(STREAM, METER));
  }

  @Test
  void commandCostWithTwoDataSubjectsIsIndependentOfHistory() throws Exception {
    assertSecondCallIsFlat(
        "a command with two data subjects",
        store -> {
          store.append(STREAM, ExpectedRevision.ANY, List.of(new Joined("a"), new Joined("b")));
          store.handle(STREAM, METER, 1);
        });
  }

  /** The first call finds no snapshot, as after a change of the state's type. */
  private static void assertSecondCallIsFlat(String name, Consumer<EventStore> call)
      throws Exception {
    HistoryGrowth.of(
            name,
            LogKind.MEMORY,
            300,
            (log, history, fixture) -> {
              store(log).handle(STREAM, METER, history, FIRST);
              call.accept(store(log));
              return log.measure(() -> call.accept(store(log)));
            })
        .assertFlat();
  }

  @Test
  void postgresWorkInATransactionIsIndependentOfHistory() throws Exception {
    Work small = workAfter(500);
    Work large = workAfter(5000);
    System.out.printf(
        "growth: three commands in PostgreSQL: at N: %s; at 10 N: %s%n", small, large);
    assertThat(small.rows()).isPositive();
    assertThat(large.rows()).isLessThan(2 * small.rows());
    assertThat(large.buffers()).isLessThan(2 * small.buffers());
  }

  private record Work(long rows, long buffers) {}

  private static Work workAfter(int history) throws Exception {
    try (var fixture = new LogFixture(LogKind.POSTGRES);
        Connection connection = fixture.pool(LogFixture.postgres().url()).getConnection()) {
      var log = (PostgresEventLog) fixture.newLog();
      connection.setAutoCommit(false);
      EventStore store = store(log).withLog(log.inTransaction(connection));
      store.handle(STREAM, METER, history, FIRST);
      store.handle(STREAM, METER, 1);
      Work before = workOf(connection);
      runThreeCommands(store);
      Work after = workOf(connection);
      return new Work(after.rows() - before.rows(), after.buffers() - before.buffers());
    }
  }

  /** Sums the transaction's statistics over all tables and indexes but the system's own. */
  private static Work workOf(Connection connection) throws SQLException {
    try (var statement = connection.createStatement();
        var row =
            statement.executeQuery(
                "SELECT sum(pg_stat_get_xact_tuples_returned(oid)),"
                    + " sum(pg_stat_get_xact_blocks_fetched(oid)) FROM pg_class WHERE oid >= 16384")) {
      row.next();
      return new Work(row.getLong(1), row.getLong(2));
    }
  }
}
