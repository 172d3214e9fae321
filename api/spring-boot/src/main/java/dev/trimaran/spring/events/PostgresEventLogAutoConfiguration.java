package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.datasource.DataSourceUtils;

/** Stores the application's events in the PostgreSQL database of its {@code DataSource}. */
@AutoConfiguration(
    before = {ClusterEventLogAutoConfiguration.class, EventStoreAutoConfiguration.class})
@ConditionalOnClass({EventLog.class, DataSourceUtils.class})
@Conditional(PostgresEventLogAutoConfiguration.Enabled.class)
class PostgresEventLogAutoConfiguration {

  private static final String ENABLED = "trimaran.events.postgresql.enabled";

  /** Rejects an incomplete configuration, which would otherwise select another store. */
  static final class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Binder binder = Binder.get(context.getEnvironment());
      var enabled = binder.bind(ENABLED, Boolean.class);
      if (enabled.isBound()) {
        return enabled.get();
      }
      // Spring Boot does not reject unknown names in system properties and environment variables.
      Map<String, String> properties =
          binder
              .bind(
                  "trimaran.events",
                  Bindable.mapOf(String.class, String.class),
                  new IgnoreTopLevelConverterNotFoundBindHandler())
              .orElse(Map.of());
      for (String name : properties.keySet()) {
        if (name.startsWith("postgre")) {
          throw new IllegalStateException(
              "trimaran.events.%s does not select PostgreSQL: set %s=true"
                  .formatted(name, ENABLED));
        }
      }
      return false;
    }
  }

  static final class NotInMemory implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !Binder.get(context.getEnvironment())
          .bind("trimaran.events.in-memory", Boolean.class)
          .orElse(false);
    }
  }

  @Bean
  @Conditional(NotInMemory.class)
  PostgresConnections trimaranPostgresConnections(
      ObjectProvider<DataSource> databases,
      EventStoreProperties properties,
      Environment environment)
      throws SQLException {
    for (String name :
        List.of(
            "endpoints",
            "directory",
            "username",
            "password",
            "tls",
            "tls-ca",
            "tls-cert",
            "tls-key",
            "tls-crl",
            "ssl.bundle")) {
      String property = "trimaran.events." + name;
      if (Binder.get(environment).bind(property, Bindable.listOf(String.class)).isBound()) {
        throw new IllegalStateException(
            "%s cannot be combined with %s, which uses the application's DataSource: remove one of them"
                .formatted(property, ENABLED));
      }
    }
    DataSource database = databases.getIfUnique();
    if (database == null) {
      throw new IllegalStateException(
          ENABLED
              + " needs one DataSource: add spring-boot-starter-jdbc and set spring.datasource.url,"
              + " or mark one of several DataSource beans as primary");
    }
    try {
      return PostgresConnections.of(
          database, properties.postgresql().poolSize(), properties.timeout());
    } catch (IllegalArgumentException e) {
      throw EventLogs.invalid(
          "postgresql.pool-size", String.valueOf(properties.postgresql().poolSize()), e);
    }
  }

  @Bean
  @Conditional(NotInMemory.class)
  @ConditionalOnMissingBean(EventLog.class)
  PostgresEventLog eventLog(
      PostgresConnections connections, EventStoreProperties properties, TestClock clock) {
    EventStoreProperties.Postgresql options = properties.postgresql();
    var log =
        PostgresEventLog.builder(connections.log())
            .createSchema(options.createSchema())
            .disposable(options.disposable());
    log = set("postgresql.schema", options.schema(), log::schema);
    log = set("postgresql.lock-timeout", options.lockTimeout(), log::lockTimeout);
    log = set("postgresql.poll-interval", options.pollInterval(), log::pollInterval);
    var configured = set("timeout", properties.timeout(), log::timeout);
    return clock.open(source ->
        TrainingRun.isActive()
            ? configured.clock(source).openLazily()
            : configured.clock(source).open());
  }

  private static <T, B> B set(String property, T value, Function<T, B> setter) {
    try {
      return setter.apply(value);
    } catch (IllegalArgumentException e) {
      throw EventLogs.invalid(property, value, e);
    }
  }

  @Bean
  TransactionalEvents trimaranTransactionalEvents(
      ObjectProvider<EventStore> stores,
      JoinedTransactions transactions,
      EventStoreProperties properties) {
    return new TransactionalEvents(stores, transactions, properties.inMemory());
  }
}
