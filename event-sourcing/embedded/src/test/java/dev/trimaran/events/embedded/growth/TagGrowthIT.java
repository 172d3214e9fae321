package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A decision over tags reads only matching events, and startup reads only a sample of the log. */
class TagGrowthIT {
  record Booked(int seat) {}

  private static final int N = 1_000;
  private static final JsonEvents OLD =
      JsonEvents.of(Booked.class).tagged(Booked.class, e -> List.of("seat:" + e.seat()));
  private static final JsonEvents NEW =
      OLD.tagged(Booked.class, e -> List.of("seat:" + e.seat(), "ticket:" + e.seat(), "hall:main"));
  private static final Decider<Booked, Integer, Booked> COUNT =
      Decider.of(0, (booking, count) -> List.of(booking), (count, booked) -> count + 1);

  /** The sample reads ten ranges of the index, which overlap in a small log. */
  private static final Cost SAMPLE_SLACK = new Cost(30, 32_768, 10, 0);

  private static void write(EventLog log, int history) {
    EventStore.over(log, OLD)
        .append(
            "hall",
            ExpectedRevision.ANY,
            IntStream.range(0, history).mapToObj(Booked::new).toList());
  }

  private static void assertOneMatch(EventStore store, String... tags) {
    assertThat(store.state(Query.tagged(tags), COUNT)).isOne();
  }

  private static void decideOverLateTags(EventStore store) {
    assertOneMatch(store, "ticket:777");
    assertOneMatch(store, "hall:main", "seat:778");
    assertOneMatch(store, "hall:main", "ticket:779");
  }

  /** Returns a store without work in the background, which would be counted. */
  private static EventStore start(EventLog log, JsonEvents events) {
    var store = EventStore.over(log, events);
    store.closeHandlers();
    return store;
  }

  @ParameterizedTest
  @EnumSource
  void startupAndDecisionCostsAreIndependentOfHistory(LogKind kind) throws Exception {
    List<Cost> starts = new ArrayList<>();
    List<Cost> lateStarts = new ArrayList<>();
    HistoryGrowth.of(
            "three decisions over late tags",
            kind,
            N,
            (log, history, fixture) -> {
              write(log, history);
              assertOneMatch(start(log, OLD), "seat:1");
              starts.add(log.measure(() -> assertOneMatch(start(log, OLD), "seat:1")));
              assertOneMatch(start(log, NEW), "ticket:1");
              EventStore restarted = start(log, NEW);
              lateStarts.add(log.measure(() -> assertOneMatch(restarted, "ticket:1")));
              return log.measure(() -> decideOverLateTags(restarted));
            })
        .assertFlat();
    growth("a start with unchanged tags on " + kind, starts).assertFlat();
    growth("a start with late tags on " + kind, lateStarts).assertFlat(SAMPLE_SLACK);
  }

  private static HistoryGrowth growth(String name, List<Cost> costs) {
    System.out.printf(
        "growth: %s: at %s: %s; at %s: %s%n", name, N, costs.getFirst(), 10 * N, costs.getLast());
    return new HistoryGrowth(name, costs.getFirst(), costs.getLast());
  }

  @Test
  void rowsScannedWithASingleConnectionAreIndependentOfHistory() throws Exception {
    long small = rowsAfterARestart(N);
    long large = rowsAfterARestart(10 * N);
    System.out.printf(
        "growth: rows that PostgreSQL scans for tags: at %s: %s; at %s: %s%n",
        N, small, 10 * N, large);
    assertThat(small).isPositive();
    assertThat(large).isLessThan(small + small / 2);
  }

  private static long rowsAfterARestart(int history) throws Exception {
    try (var fixture = new LogFixture(LogKind.POSTGRES)) {
      var pool = fixture.pool(LogFixture.postgres().url());
      pool.setMaximumPoolSize(1);
      var log = PostgresEventLog.builder(pool).schema("tags" + history).open();
      EventStore first = fixture.closing(EventStore.over(log, NEW));
      write(log, history);
      Read audits =
          Read.matching(
              new EventQuery(List.of(new EventQuery.Item(List.of("TrimaranTagAudit"), List.of()))));
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        EventLog view = log.inTransaction(connection);
        assertOneMatch(EventStore.over(view, NEW), "ticket:1");
        first.withLog(view).decide(Query.tagged("ticket:-1"), COUNT, new Booked(-1));
        assertOneMatch(first.withLog(view), "ticket:-1");
        assertThat(view.read(audits).events()).isEmpty();
        connection.rollback();
      }
      Await.until("the result is stored", () -> !log.read(audits).events().isEmpty());
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        connection.setReadOnly(true);
        long before = scannedRows(connection, "tags" + history);
        decideOverLateTags(start(log, NEW).withLog(log.inTransaction(connection)));
        return scannedRows(connection, "tags" + history) - before;
      }
    }
  }

  /** Counts the rows of sequential scans and the entries of index scans. */
  private static long scannedRows(Connection connection, String schema) throws SQLException {
    try (var statement =
        connection.prepareStatement(
            "SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class"
                + " WHERE relnamespace = ?::regnamespace")) {
      statement.setString(1, schema);
      try (var row = statement.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }
}
