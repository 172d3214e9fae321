package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.spring.events.RunningProjections;
import dev.trimaran.spring.events.TransactionalEvents;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The event store in Spring's transactions. */
class PostgresTransactionsIT {
  private static final JsonEvents EVENTS = JsonEvents.of(Opened.class);
  private static final Snapshots ALWAYS = Snapshots.of(Count.class, (events, bytes) -> true);
  private static final Decider<String, Count, Opened> COUNTER =
      Decider.of(
          new Count(0),
          (owner, count) -> List.of(new Opened(owner)),
          (count, event) -> new Count(count.value() + 1));

  @TempDir private static Path directory = Path.of("");
  private static PostgresServer server;
  private static int schemas;

  record Opened(String owner) {}

  record Count(int value) {}

  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of());
      return factory;
    }

    @Bean
    JpaTransactionManager transactionManager() {
      return new JpaTransactionManager();
    }
  }

  static class OwnStore {
    @Bean
    EventStore store(DataSource database) {
      return EventStore.over(PostgresEventLog.builder(database).schema("own").open(), EVENTS);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick());
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  private static ApplicationContextRunner application() {
    schemas++;
    return Applications.runner()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                TransactionAutoConfiguration.class))
        .withBean(JsonEvents.class, () -> EVENTS)
        .withPropertyValues(
            "trimaran.events.postgresql.enabled=true",
            "trimaran.events.postgresql.schema=log" + schemas,
            "spring.datasource.url=" + server.url(),
            "spring.datasource.hikari.maximum-pool-size=2");
  }

  private static long open(EventStore store, String stream) {
    var result = store.append(stream, ExpectedRevision.ANY, List.of(new Opened(stream)));
    return ((AppendResult.Written) result).position();
  }

  private static TransactionTemplate template(ApplicationContext context) {
    return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
  }

  private static TransactionTemplate template(ApplicationContext context, int propagation) {
    TransactionTemplate template = template(context);
    template.setPropagationBehavior(propagation);
    return template;
  }

  private static void rollBack(TransactionTemplate template, Runnable work) {
    template.executeWithoutResult(status -> {
      work.run();
      status.setRollbackOnly();
    });
  }

  @Test
  void theEventsCommitOrRollBackWithTheTransaction() {
    DataSource proxy =
        new TransactionAwareDataSourceProxy(new DriverManagerDataSource(server.url()));
    for (var runner :
        List.of(
            application(),
            application().withUserConfiguration(Jpa.class),
            application().withBean(DataSource.class, () -> proxy),
            application()
                .withPropertyValues("trimaran.events.postgresql.enabled=false")
                .withUserConfiguration(OwnStore.class))) {
      runner.run(context -> {
        EventStore store = context.getBean(EventStore.class);
        EventStore derived = store.keeping(ALWAYS).withMetadata(() -> Metadata.NONE);
        Runnable work =
            () -> {
              open(store, "a");
              store.handle("a", COUNTER, "handled");
              derived.handle("a", COUNTER, "derived");
              var copy = store.log().read(Read.stream("a")).events().getFirst().event();
              store.log().append(Append.to("b", ExpectedRevision.ANY, List.of(copy)));
              assertThat(derived.state("a", COUNTER).value()).isEqualTo(3);
              assertThat(store.stateAt("a", COUNTER, 1).value()).isEqualTo(2);
              assertThat(store.state(Query.types(Opened.class), COUNTER).value()).isEqualTo(4);
            };
        rollBack(template(context), work);
        assertThat(store.read("b")).isEmpty();
        assertThat(derived.state("a", COUNTER).value()).isZero();
        template(context).executeWithoutResult(status -> work.run());
        assertThat(store.read("a")).hasSize(3);
      });
    }
  }

  @Test
  void aMethodOptsOutBeforeTheFirstAppendAndASavepointUndoesItsEvents() {
    application()
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          TransactionTemplate readOnly = template(context, PROPAGATION_REQUIRES_NEW);
          readOnly.setReadOnly(true);
          List<TransactionTemplate> separate =
              List.of(
                  template(context, PROPAGATION_NOT_SUPPORTED),
                  template(context, PROPAGATION_REQUIRES_NEW),
                  readOnly);
          rollBack(
              template(context),
              () -> {
                rollBack(template(context, PROPAGATION_NESTED), () -> open(store, "undone"));
                assertThat(store.read("undone")).isEmpty();
                separate.forEach(
                    inner -> inner.executeWithoutResult(status -> open(store, "kept")));
                open(store, "undone");
                for (TransactionTemplate inner : separate) {
                  assertThatThrownBy(
                          () -> inner.executeWithoutResult(status -> open(store, "kept")))
                      .hasMessageContaining("before its first append");
                }
              });
          assertThat(store.read("kept")).hasSize(3);
          assertThat(store.read("undone")).isEmpty();

          TransactionTemplate strict = template(context);
          strict.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
          strict.executeWithoutResult(status -> {
            assertThatThrownBy(() -> open(store, "kept"))
                .hasMessageContainingAll("READ COMMITTED", "NOT_SUPPORTED");
            assertThat(store.read("kept")).hasSize(3);
          });
        });
  }

  @Test
  void aCommandRetriesAConflictAndAReadTakesNoLock() {
    application()
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          Runnable otherWriter = () -> CompletableFuture.runAsync(() -> open(store, "a")).join();
          Decider<String, Count, Opened> overtaken =
              Decider.of(
                  COUNTER.initial(),
                  (owner, count) -> {
                    if (count.value() == 1) {
                      otherWriter.run();
                    }
                    return COUNTER.decide(owner, count);
                  },
                  COUNTER::evolve);
          open(store, "a");
          rollBack(
              template(context),
              () -> {
                store.keeping(ALWAYS).state("a", COUNTER);
                assertThat(store.handle("a", overtaken, "late").state().value()).isEqualTo(3);
              });
          assertThat(store.read("a")).hasSize(2);
        });
  }

  @Test
  void aWorkerStaysOutsideTheTransactionAndCannotBeAwaitedInIt() {
    application()
        .withBean(
            Projection.class,
            () ->
                Projection.named("owners")
                    .schema("CREATE TABLE {owners} (id TEXT)")
                    .on(Opened.class, (event, db) -> {}))
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          var owners = context.getBean(RunningProjections.class).get("owners");
          long committed = open(store, "a");
          var transaction = context.getBean(PlatformTransactionManager.class).getTransaction(null);
          // Its start writes on this thread, and its checkpoint would wait for a joined write.
          var handler =
              store.handler("late").fromNow().on(Opened.class, (event, call) -> {}).start();
          assertThat(
                  handler.await(
                      CompletableFuture.supplyAsync(() -> open(store, "a")).join(), Await.TIMEOUT))
              .isTrue();
          long pending = open(store, "a");
          assertThat(owners.await(committed, Await.TIMEOUT)).isTrue();
          assertThatThrownBy(() -> owners.await(pending, Await.TIMEOUT))
              .hasMessageContaining("after the commit");
          assertThatThrownBy(() -> handler.await(pending, Await.TIMEOUT))
              .hasMessageContaining("after the commit");
          context.getBean(PlatformTransactionManager.class).commit(transaction);
          assertThat(owners.await(pending, Await.TIMEOUT)).isTrue();
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAppendIsStoredOrRolledBackInEveryPhase(boolean autoCommit) {
    application()
        .withPropertyValues(
            "spring.datasource.hikari.auto-commit=" + autoCommit,
            "spring.datasource.hikari.schema=public")
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          TransactionalEvents events = context.getBean(TransactionalEvents.class);
          TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
          for (String stream : List.of("commit", "rollback")) {
            BiConsumer<EventStore, String> append =
                (target, phase) ->
                    target.append(stream, ExpectedRevision.ANY, List.of(new Opened(phase)));
            transactions.executeWithoutResult(status -> {
              EventStore early = events.store();
              TransactionSynchronizationManager.registerSynchronization(
                  new TransactionSynchronization() {
                    @Override
                    public void flush() {
                      append.accept(store, "flush");
                    }

                    @Override
                    public void beforeCompletion() {
                      append.accept(events.store(), "before");
                    }

                    @Override
                    public void afterCommit() {
                      append.accept(events.store(), "committed");
                      append.accept(store, "bean");
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                      append.accept(early, "kept");
                      transactions.executeWithoutResult(inner -> append.accept(store, "nested"));
                    }
                  });
              if (stream.equals("rollback")) {
                status.setRollbackOnly();
              }
            });
          }
          assertThat(store.read("commit"))
              .extracting("owner")
              .containsExactly("flush", "before", "committed", "bean", "kept", "nested");
          assertThat(store.read("rollback")).extracting("owner").containsExactly("kept", "nested");
        });
  }

  @Test
  void joinsAnotherDataSourceOnlyOnTheSameDatabase() {
    application()
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          TransactionalEvents events = context.getBean(TransactionalEvents.class);
          assertThatThrownBy(events::store).hasMessageContaining("needs a transaction");
          rollBack(ownManager(server.url()), () -> open(store, "undone"));
          rollBack(
              ownManager("jdbc:h2:mem:"),
              () -> {
                new JdbcTemplate(context.getBean(DataSource.class)).execute("SELECT 1");
                open(store, "kept");
                assertThatThrownBy(events::store)
                    .hasMessageContaining("not in the event log's database");
              });
          rollBack(
              template(context),
              () -> ownManager("jdbc:h2:mem:").execute(status -> open(store, "undone")));
          assertThat(store.read("undone")).isEmpty();
          assertThat(store.read("kept")).hasSize(1);
        });
  }

  @Test
  void aManagerThatIsNotABeanNeverLosesAnAppendAfterTheCommit() {
    application()
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          TransactionTemplate own = ownManager(server.url());
          var listener =
              new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                  open(store, "a");
                  own.execute(status -> open(store, "a"));
                }
              };
          assertThatThrownBy(() ->
                  own.executeWithoutResult(status ->
                      TransactionSynchronizationManager.registerSynchronization(listener)))
              .hasMessageContaining("already committed");
          assertThat(store.read("a")).hasSize(1);
        });
  }

  private static TransactionTemplate ownManager(String url) {
    return new TransactionTemplate(
        new DataSourceTransactionManager(new DriverManagerDataSource(url)));
  }
}
