package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.spring.events.EventHandler;
import dev.trimaran.spring.events.TransactionalEvents;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The event log in the application's PostgreSQL database, whose pool has only one connection. */
class PostgresEventsIT {
  private static final String PREFIX = "trimaran.events.postgresql.";

  @TempDir private static Path directory = Path.of("");
  private static PostgresServer server;

  record Opened(String owner) {}

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick());
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  private static ApplicationContextRunner application(String url) {
    return Applications.runner()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceAutoConfiguration.class,
                DataSourceInitializationAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                TransactionAutoConfiguration.class))
        .withBean(JsonEvents.class, () -> JsonEvents.of(Opened.class))
        .withPropertyValues(
            PREFIX + "enabled=true",
            "spring.datasource.url=" + url,
            "spring.datasource.hikari.maximum-pool-size=1");
  }

  private static void open(EventStore store, String stream) {
    store.append(stream, ExpectedRevision.ANY, List.of(new Opened(stream)));
  }

  @Test
  void theLogIsHealthy() {
    application(server.url())
        .run(context ->
            assertThat(context.getBean("eventLogHealthContributor", HealthIndicator.class).health())
                .extracting("status")
                .isEqualTo(Status.UP));
  }

  @Test
  void aTrainingRunConnectsOnlyIfItUsesTheLog() throws Exception {
    // Spring reads the property once, when it initializes this class, and would halt the JVM.
    MethodHandles.lookup().ensureInitialized(DefaultLifecycleProcessor.class);
    SpringProperties.setProperty("spring.context.exit", "onRefresh");
    try {
      application("jdbc:postgresql://127.0.0.1:" + FreePorts.pick() + "/absent")
          .run(context -> assertThat(context).hasNotFailed());
      application(server.newDatabase())
          .run(context -> open(context.getBean(EventStore.class), "a"));
    } finally {
      SpringProperties.setProperty("spring.context.exit", null);
    }
  }

  static class Owners {
    private final JdbcTemplate database;

    Owners(DataSource database) {
      this.database = new JdbcTemplate(database);
    }

    @Transactional
    @EventHandler("owners")
    void on(Opened opened, HandlerCall call) {
      database.update("INSERT INTO attempts VALUES (?)", call.attempt());
      if (call.attempt() == 1) {
        throw new IllegalStateException("the first attempt fails");
      }
    }
  }

  static class ParallelOwners {
    static final int CALLS = 16;

    private final HikariDataSource pool;
    private final TransactionalEvents events;
    private final CountDownLatch together = new CountDownLatch(CALLS);

    ParallelOwners(HikariDataSource pool, TransactionalEvents events) {
      this.pool = pool;
      this.events = events;
    }

    @Transactional
    @EventHandler(value = "transactions", concurrency = "${calls}")
    void inTransaction(Opened opened, HandlerCall call) {
      insert(call);
      assertThat(events.store().read(call.stream())).containsExactly(opened);
    }

    @EventHandler(value = "statements", concurrency = "${calls}")
    void withoutTransaction(Opened opened, HandlerCall call) throws InterruptedException {
      together.countDown();
      together.await();
      insert(call);
    }

    private void insert(HandlerCall call) {
      new JdbcTemplate(pool)
          .update(
              "INSERT INTO calls SELECT ?, ? FROM pg_sleep(0.01)",
              statement -> {
                statement.setInt(1, call.attempt());
                statement.setInt(2, pool.getHikariPoolMXBean().getThreadsAwaitingConnection());
              });
    }
  }

  @Test
  void parallelHandlersWaitOutsideThePool() throws Exception {
    application(server.newDatabase())
        .withBean(ParallelOwners.class)
        .withPropertyValues(
            "calls=" + ParallelOwners.CALLS, "spring.datasource.hikari.maximum-pool-size=2")
        .run(context -> {
          var database = new JdbcTemplate(context.getBean(DataSource.class));
          database.execute("CREATE TABLE calls (attempt INT, waiting INT)");
          for (int i = 0; i < ParallelOwners.CALLS; i++) {
            open(context.getBean(EventStore.class), "owner-" + i);
          }
          Await.until(
              "all calls",
              () -> database.queryForList("TABLE calls").size() >= 2 * ParallelOwners.CALLS);
          // This thread can be waiting while the pool opens its second connection.
          assertThat(database.queryForList("SELECT * FROM calls WHERE attempt > 1 OR waiting > 1"))
              .isEmpty();
        });
  }

  @Test
  void aPoolHasAProxyOnlyIfCallsMayBeParallel() {
    var runner = application(server.url()).withPropertyValues("trimaran.events.in-memory=true");
    for (var plain :
        List.of(
            runner.withBean(Owners.class),
            runner
                .withBean(ParallelOwners.class)
                .withPropertyValues("calls=2", "trimaran.events.protect-pools=false"))) {
      plain.run(context ->
          assertThat(context)
              .getBean(DataSource.class)
              .isExactlyInstanceOf(HikariDataSource.class));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1025", "many"})
  void rejectsAnInvalidConcurrency(String calls) {
    application(server.url())
        .withBean(ParallelOwners.class)
        .withPropertyValues("trimaran.events.in-memory=true", "calls=" + calls)
        .run(context ->
            assertThat(context)
                .getFailure()
                .cause()
                .hasMessageContainingAll("inTransaction", "concurrency", "1024, but is " + calls));
  }

  record Service(EventStore store) {}

  @Test
  void aMigrationCreatesTheSchemaAndATransactionalHandlerRollsBack(@TempDir Path scripts)
      throws Exception {
    Path script =
        Files.writeString(
            scripts.resolve("schema.sql"),
            PostgresEventLog.schemaSql("trimaran") + "CREATE TABLE attempts (n INT);");
    var runner =
        application(server.newDatabase())
            .withBean(Service.class)
            .withBean(Owners.class)
            .withPropertyValues(PREFIX + "create-schema=false");
    runner.run(context -> assertThat(context).getFailure().hasMessageContaining("schema"));
    runner
        .withPropertyValues(
            "spring.sql.init.mode=always",
            "spring.sql.init.separator=^^^ END OF SCRIPT ^^^",
            "spring.sql.init.schema-locations=" + script.toUri())
        .run(context -> {
          open(context.getBean(EventStore.class), "a");
          var database = new JdbcTemplate(context.getBean(DataSource.class));
          Await.until("a committed call", () -> !database.queryForList("TABLE attempts").isEmpty());
          assertThat(database.queryForList("TABLE attempts", Integer.class)).containsExactly(2);
        });
  }

  @Test
  void inMemoryOverridesPostgresqlAndPostgresqlOverridesTheCluster() {
    var runner =
        application(server.url())
            .withPropertyValues("trimaran.cluster.uri=" + Applications.unusedUri());
    runner.run(context ->
        assertThat(context).getBean(EventLog.class).isInstanceOf(PostgresEventLog.class));
    runner
        .withPropertyValues("trimaran.events.in-memory=true")
        .run(context ->
            context
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(transaction ->
                    assertThat(context.getBean(TransactionalEvents.class).store().log())
                        .isInstanceOf(MemoryEventLog.class)));
  }

  @Test
  void onlyAnEnabledLogNeedsSpringJdbc() {
    var runner =
        Applications.runner().withClassLoader(new FilteredClassLoader("org.springframework.jdbc"));
    runner
        .withPropertyValues(PREFIX + "enabled=false")
        .run(context -> assertThat(context).hasNotFailed());
    runner
        .withPropertyValues(PREFIX + "enabled=true")
        .run(context ->
            assertThat(context).getFailure().hasMessageContaining("spring-boot-starter-jdbc"));
  }

  @Test
  void aWrongSettingFailsStartupAndIsNamed() {
    for (String setting :
        List.of(
            "trimaran.events.directory=" + directory,
            "trimaran.events.username=me",
            PREFIX + "pool-size=0",
            PREFIX + "lock-timeout=-1s",
            PREFIX + "schema=",
            PREFIX + "shema=a")) {
      application(server.url())
          .withPropertyValues(setting)
          .run(context ->
              assertThat(context).getFailure().hasStackTraceContaining(setting.split("=", -1)[0]));
    }
    Map.of(
            PREFIX + "schema=a",
            "enabled=true",
            "trimaran.events.postgresql=true",
            "enabled=true",
            PREFIX + "enabled=true",
            "needs one DataSource")
        .forEach((setting, advice) ->
            Applications.runner()
                .withPropertyValues(setting)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(advice)));
    Applications.runner()
        .withSystemProperties("trimaran.events.postgres.enabled=true")
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining(PREFIX + "enabled=true"));
    application("jdbc:h2:mem:")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("PostgreSQL"));
  }
}
