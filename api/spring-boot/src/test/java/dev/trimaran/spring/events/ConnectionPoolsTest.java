package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

class ConnectionPoolsTest {
  record Sold(int cents) {}

  static class Workers {
    @Bean
    ProcessDefinition<Integer, Sold> refunds(@Value("${processes:1}") int concurrency) {
      Decider<Input<Sold>, Integer, Action> idle =
          Decider.of(0, (input, state) -> List.of(), (state, action) -> state);
      return ProcessDefinition.of("refunds", idle)
          .follows(Sold.class, sold -> "1")
          .concurrency(concurrency);
    }

    @EventHandler(value = "receipts", concurrency = "${calls:1}")
    void send(Sold sold) {}
  }

  private static final Projection SALES =
      Projection.named("sales")
          .schema("CREATE TABLE {sales} (cents INT)")
          .on(Sold.class, (e, db) -> db.update("INSERT INTO {sales} VALUES (?)", e.cents()));

  @AutoClose private final LoggedMessages logged = new LoggedMessages();
  private final HikariDataSource pool = new HikariDataSource();

  ConnectionPoolsTest() {
    pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    pool.setMaximumPoolSize(1);
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  private static ApplicationContextRunner application(Supplier<DataSource> database) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
        .withPropertyValues("trimaran.events.in-memory=true")
        .withBean(DataSource.class, database, bean -> bean.setDestroyMethodName(""))
        .withBean(JsonEvents.class, () -> JsonEvents.of(Sold.class))
        .withUserConfiguration(Workers.class);
  }

  private static void sellAndAwait(ApplicationContext context) throws InterruptedException {
    var written =
        (AppendResult.Written)
            context
                .getBean(EventStore.class)
                .append("till", ExpectedRevision.ANY, List.of(new Sold(5)));
    assertThat(
            context
                .getBean(RunningProjections.class)
                .get("sales")
                .await(written.position(), Await.TIMEOUT))
        .isTrue();
  }

  @Test
  void aRequestThatHoldsTheLastConnectionSeesItsWrite() {
    for (String calls : List.of("calls=1", "calls=8")) {
      application(() -> new LazyConnectionDataSourceProxy(pool))
          .withPropertyValues(calls)
          .withBean(Projection.class, () -> SALES)
          .run(context -> {
            try (Connection _ = pool.getConnection()) {
              sellAndAwait(context);
            }
          });
      new JdbcTemplate(pool).execute("DROP ALL OBJECTS");
    }
  }

  @Test
  void projectionsKeepAWrapperThatSetsTheSchema() {
    new JdbcTemplate(pool).execute("CREATE SCHEMA tenant");
    var tenant =
        new DelegatingDataSource(pool) {
          @Override
          public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            connection.setSchema("TENANT");
            return connection;
          }
        };
    var application = application(() -> tenant).withBean(Projection.class, () -> SALES);
    application
        .withPropertyValues("trimaran.events.projections.pool-size=0")
        .run(context -> assertThat(logged.containing("Projections share")).isEmpty());
    application.run(ConnectionPoolsTest::sellAndAwait);

    assertThat(logged.containing("Projections share the application's DataSource")).hasSize(1);
    assertThat(new JdbcTemplate(pool).queryForList("SELECT * FROM tenant.sales")).hasSize(1);
  }

  @Test
  void rejectsANegativePoolSize() {
    application(() -> pool)
        .withPropertyValues("trimaran.events.projections.pool-size=-1")
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("projections.pool-size"));
  }

  @Test
  void workersWithAConcurrencyOfOneLeaveThePoolAlone() {
    application(() -> pool)
        .run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(pool));
  }

  @Test
  void springBootCanMeasureAPoolBehindItsProxy() {
    application(() -> pool)
        .withPropertyValues("processes=8")
        .run(context -> {
          var proxy = (HikariDataSource) context.getBean(DataSource.class);
          assertThat(PoolProxy.isProxy(proxy)).isTrue();
          try (Connection _ = proxy.getConnection()) {
            assertThat(new HikariDataSourcePoolMetadata(proxy).getActive()).isEqualTo(1);
          }
        });
  }

  @Test
  void aPoolIsProtectedInsideALazyWrapper() {
    var lazy = new LazyConnectionDataSourceProxy(pool);
    application(() -> lazy)
        .withPropertyValues("calls=8")
        .run(context -> {
          assertThat(context.getBean(DataSource.class)).isSameAs(lazy);
          assertThat(lazy.getTargetDataSource()).matches(PoolProxy::isProxy);
        });
  }

  @Test
  void warnsOnceAboutAPoolThatCannotBeProtected() {
    var opaque =
        new AbstractDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            return pool.getConnection();
          }

          @Override
          public Connection getConnection(String user, String password) throws SQLException {
            return getConnection();
          }
        };
    application(() -> opaque)
        .run(context -> assertThat(logged.containing("cannot be protected")).isEmpty());
    application(() -> opaque)
        .withPropertyValues("calls=8")
        .run(context -> assertThat(logged.containing("cannot be protected")).hasSize(1));
  }
}
