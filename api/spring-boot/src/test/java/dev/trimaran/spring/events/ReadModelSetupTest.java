package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

@Tag("slow")
class ReadModelSetupTest {
  private static final String REBUILD = "trimaran.events.projections.rebuild-on-start=true";
  private static final JsonEvents EVENTS = JsonEvents.of(Listed.class);

  record Listed(String id) {}

  @Entity
  @Table(name = "books")
  static class Book {
    @Id String id = "";
    int pages;
  }

  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(
        DataSource database, @Value("${ddl-auto:validate}") String ddl) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Book.class.getName()));
      factory.setJpaPropertyMap(
          Map.of("hibernate.hbm2ddl.auto", ddl, "hibernate.synonyms", "true"));
      return factory;
    }
  }

  static class BeansThatNeedJpa {
    @Bean
    Projection shelves(EntityManagerFactory jpa, @Value("${shelves:1}") int version) {
      return Projection.named("shelves")
          .version(version)
          .schema("CREATE TABLE {shelves} (id VARCHAR)")
          .on(Listed.class, (e, db) -> db.update("INSERT INTO {shelves} VALUES (?)", e.id()));
    }

    @Bean
    ProcessListener audit(EntityManagerFactory jpa) {
      return new ProcessListener() {};
    }
  }

  private final DataSource database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final EventLog log = new MemoryEventLog();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
          .withBean(DataSource.class, () -> database)
          .withBean(EventLog.class, () -> log, bean -> bean.setDestroyMethodName(""))
          .withBean(JsonEvents.class, () -> EVENTS);

  /** Only the second version has the column that the entity needs. */
  private static Projection books(int version) {
    return Projection.named("books")
        .version(version)
        .schema(
            "CREATE TABLE {books} (id VARCHAR(255)%s)".formatted(version > 1 ? ", pages INT" : ""))
        .on(Listed.class, (e, db) -> db.update("INSERT INTO {books} (id) VALUES (?)", e.id()));
  }

  private ApplicationContextRunner release(int version) {
    return runner.withBean("books", Projection.class, () -> books(version));
  }

  private long list(String id) {
    var result =
        EventStore.over(log, EVENTS).append(id, ExpectedRevision.ANY, List.of(new Listed(id)));
    return ((AppendResult.Written) result).position();
  }

  private void listAndAwait(ConfigurableApplicationContext context, String projection, String id)
      throws InterruptedException {
    RunningProjection running = context.getBean(RunningProjections.class).get(projection);
    assertThat(running.await(list(id), Await.TIMEOUT)).isTrue();
    assertThat(ids(projection)).contains(id);
  }

  private List<String> ids(String table) {
    return new JdbcTemplate(database)
        .query("SELECT id FROM " + table, (row, n) -> row.getString(1));
  }

  private static Health health(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(new WorkersHealth(context.getBeanFactory()).health());
  }

  @Test
  void createsTheTablesBeforeJpaAndStillStartsAProjectionThatNeedsJpa() {
    ApplicationContextRunner application =
        runner
            .withUserConfiguration(BeansThatNeedJpa.class, Jpa.class)
            .withBean("books", Projection.class, () -> books(2));
    application.run(context -> {
      listAndAwait(context, "books", "b1");
      listAndAwait(context, "shelves", "b2");
    });
    application
        .withPropertyValues(REBUILD, "shelves=2")
        .run(context -> listAndAwait(context, "shelves", "b3"));
    assertThat(Projector.list(database)).allMatch(state -> state.version() == 2);
  }

  @Test
  void rebuildsAProjectionThatHasGainedAType() {
    Projection earlier =
        Projection.named("books")
            .schema("CREATE TABLE {books} (id VARCHAR(255))")
            .onType("Sold", (e, db) -> {});
    runner
        .withBean("books", Projection.class, () -> earlier)
        .run(context -> {
          long position = list("b1");
          Await.until(
              "the checkpoint passes",
              () -> Projector.list(database).getFirst().position() > position);
        });
    release(1).run(context -> assertThat(health(context).getStatus()).isEqualTo(Status.DOWN));
    release(1).withPropertyValues(REBUILD).run(context -> listAndAwait(context, "books", "b2"));
    assertThat(ids("books")).containsExactlyInAnyOrder("b1", "b2");
  }

  @Test
  void failsTheStartWithoutAUniqueProjector() {
    release(1)
        .withBean("other", DataSource.class, () -> new JdbcDatabase("jdbc:h2:mem:"))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("cannot start the projections [books]"));
  }

  @Test
  void hibernateLeavesTheReadModelAloneWhenItCreatesTheSchema() {
    release(2)
        .withUserConfiguration(Jpa.class)
        .withPropertyValues("ddl-auto=create-drop")
        .run(context -> listAndAwait(context, "books", "b1"));
  }

  @Test
  void createsTheTablesBeforeJpaWhenTheSqlScriptsAreDeferred(@TempDir Path directory)
      throws IOException {
    Path script = Files.writeString(directory.resolve("data.sql"), "CREATE TABLE seeded (id INT)");
    release(2)
        .withConfiguration(AutoConfigurations.of(DataSourceInitializationAutoConfiguration.class))
        .withUserConfiguration(Jpa.class)
        .withBean(EventStore.class, () -> EventStore.over(log, EVENTS))
        .withPropertyValues(
            "ddl-auto=update",
            "spring.jpa.defer-datasource-initialization=true",
            "spring.sql.init.mode=always",
            "spring.sql.init.data-locations=" + script.toUri())
        .run(context -> listAndAwait(context, "books", "b1"));
    assertThat(ids("seeded")).isEmpty();
  }

  @Test
  void rebuildsBeforeJpaAndKeepsTheOldInstanceWorking() {
    release(1)
        .run(old -> {
          listAndAwait(old, "books", "b1");
          release(2)
              .withUserConfiguration(Jpa.class)
              .withPropertyValues(REBUILD)
              .withBean(
                  "slowToStart",
                  Boolean.class,
                  () -> {
                    Await.asserted(() -> listAndAwait(old, "books", "b2"));
                    return true;
                  })
              .run(next -> {
                listAndAwait(next, "books", "b3");
                Await.asserted(() -> assertThat(health(old).toString()).contains("superseded"));
                assertThat(health(old).getStatus()).isEqualTo(Status.UP);
              });
        });
    assertThat(ids("books")).containsExactly("b1", "b2", "b3");
  }

  @Test
  void byDefaultAnOutdatedProjectionWaitsAndHealthIsDown() {
    release(1).run(context -> listAndAwait(context, "books", "b1"));
    release(2).run(context -> assertThat(health(context).getStatus()).isEqualTo(Status.DOWN));
    assertThat(Projector.list(database).getFirst().version()).isEqualTo(1);
  }

  @Test
  void aFailedRebuildFailsTheStart() {
    release(1).run(context -> listAndAwait(context, "books", "b1"));
    runner
        .withBean(Projection.class, () -> books(2).on(Listed.class, (e, db) -> db.update("no SQL")))
        .withPropertyValues(REBUILD)
        .run(context -> assertThat(context).getFailure().hasMessageContaining("no SQL"));
    assertThat(ids("books")).containsExactly("b1");
  }

  @Test
  void anInstanceWithoutWorkersOnlyRebuilds() {
    release(1).run(context -> listAndAwait(context, "books", "b1"));
    release(2)
        .withPropertyValues(REBUILD, "trimaran.events.auto-start=false")
        .run(context -> assertThat(Projector.admin(database).status("books").leased()).isFalse());
    assertThat(Projector.list(database).getFirst().version()).isEqualTo(2);
  }
}
