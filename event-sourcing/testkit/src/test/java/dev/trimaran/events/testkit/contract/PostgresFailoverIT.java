package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A streaming standby falls behind and is then promoted. */
class PostgresFailoverIT {
  private static final Read EVERYTHING = Read.matching(EventQuery.ALL);

  record Counted() {}

  private final org.postgresql.ds.PGSimpleDataSource route =
      new org.postgresql.ds.PGSimpleDataSource();

  private static Append one(ExpectedRevision expected) {
    return Append.to("stock", expected, Samples.events(1));
  }

  private static PostgresEventLog open(DataSource database) {
    return PostgresEventLog.builder(database).createSchema(false).timeout(Await.TIMEOUT).open();
  }

  @Test
  void dropsConnectionsToAStandbyAndRejectsDecisionsBasedOnLostEvents(
      @TempDir Path first, @TempDir Path second) throws Exception {
    try (PostgresServer primary = PostgresServer.start(first, FreePorts.pick(), "fsync=off")) {
      primary.execute(PostgresEventLog.schemaSql("trimaran"));
      route.setUrl(primary.url());
      PostgresEventLog unaffected = open(route);
      unaffected.append(one(ExpectedRevision.ANY));
      try (PostgresServer standby = primary.standby(second, FreePorts.pick())) {
        primary.execute("CREATE TABLE streamed ()");
        Await.that("the standby streams")
            .ignoreExceptions()
            .untilAsserted(() -> standby.execute("TABLE streamed"));
        standby.execute("ALTER SYSTEM SET primary_conninfo = ''");
        standby.restart();
        dropsConnectionsToTheStandby(primary, standby);

        PostgresEventLog byQuery = open(route);
        PostgresEventLog byStream = open(route);
        PostgresEventLog inTransaction = open(route);
        Append decision =
            Samples.unless(
                EventQuery.ALL,
                byQuery.read(EVERYTHING).last(),
                Samples.any("stock", Samples.event("Shipped")));
        long revision = byStream.read(Read.stream("stock")).last();
        inTransaction.read(EVERYTHING);
        primary.kill();
        standby.execute("SELECT pg_promote()");
        route.setUrl(standby.url());

        assertThatThrownBy(() -> unaffected.append(decision)).hasMessageContaining("lost events");
        // Other events take the lost positions and revisions.
        Samples.written(
            unaffected,
            Append.to("stock", ExpectedRevision.exactly(0), Samples.events((int) revision)));
        assertThatThrownBy(() -> byQuery.append(decision)).hasMessageContaining("lost events");
        assertThatThrownBy(() -> byStream.append(one(ExpectedRevision.exactly(revision))))
            .hasMessageContaining("lost events");
        try (Connection connection = route.getConnection()) {
          connection.setAutoCommit(false);
          assertThatThrownBy(() -> inTransaction.inTransaction(connection).append(decision))
              .hasMessageContaining("lost events");
        }
        assertThat(unaffected.read(Read.stream("stock")).last()).isEqualTo(revision);
      }
    }
  }

  private void dropsConnectionsToTheStandby(PostgresServer primary, PostgresServer standby)
      throws Exception {
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(route);
      pool.setMaximumPoolSize(1);
      pool.setMinimumIdle(0);
      var other = EventStore.over(new MemoryEventLog(), JsonEvents.of(Counted.class));
      Decider<Counted, Integer, Counted> counter =
          Decider.of(0, (event, n) -> List.of(event), (n, event) -> n + 1);
      RunningProjection counts =
          Projector.of(other.log(), other.events(), pool)
              .inline(Projection.named("counts").on(Counted.class, (event, db) -> {}));
      Callable<Boolean> project =
          () -> counts.await(other.handle("a", counter, new Counted()).position(), Await.TIMEOUT);
      assertThat(project.call()).isTrue();
      PostgresEventLog log = open(pool);
      long position = Samples.written(log, one(ExpectedRevision.ANY)).position();
      for (Callable<Boolean> call :
          List.<Callable<Boolean>>of(
              project,
              () -> log.read(EVERYTHING).last() == position,
              () -> log.read(Read.stream("stock")).last() == 1,
              () -> log.awaitBeyond(position - 1, Duration.ZERO),
              () -> !log.awaitBeyond(position, Duration.ZERO),
              () -> log.append(one(ExpectedRevision.exactly(1))) instanceof AppendResult.Written)) {
        route.setUrl(standby.url());
        pool.getHikariPoolMXBean().softEvictConnections();
        try (Connection pooled = pool.getConnection()) {
          assertThat(pooled.getMetaData().getURL()).contains(":" + standby.port());
        }
        route.setUrl(primary.url());
        assertThat(call.call()).isTrue();
      }
      counts.close();
    }
  }
}
