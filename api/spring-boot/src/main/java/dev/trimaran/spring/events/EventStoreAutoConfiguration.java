package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.CommandListener;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionListener;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.spring.selection.ClusterSelection;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.util.Assert;

/**
 * Auto-configures the event store beans. The {@link EventLog} is created from the properties. The
 * {@link EventStore} combines the log with the application's {@link EventSerializer}. The {@link
 * Projector} combines the store with the application's database. {@link Projection} and {@link
 * ProcessDefinition} beans are started and stopped with the application.
 */
@AutoConfiguration(
    after = ClusterEventLogAutoConfiguration.class,
    afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass(EventLog.class)
@EnableConfigurationProperties(EventStoreProperties.class)
class EventStoreAutoConfiguration {

  /** Applies also to a PostgreSQL log that the application defines without the properties. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(DataSourceUtils.class)
  static class Transactions {
    @Bean
    static TransactionPhases trimaranTransactionPhases() {
      return new TransactionPhases();
    }

    @Bean
    static JoinedTransactions trimaranJoinedTransactions(
        TransactionPhases phases, ObjectProvider<PostgresConnections> connections) {
      return new JoinedTransactions(phases, connections);
    }
  }

  @Bean
  @ConditionalOnMissingBean
  @Conditional(OnEventLogProperties.class)
  EventLog eventLog(
      EventStoreProperties properties,
      ObjectProvider<SslBundles> bundles,
      Environment environment,
      TestClock clock) {
    BuildTimeChoice.check(environment, "in a Trimaran store");
    if (properties.inMemory()) {
      return clock.open(MemoryEventLog::new);
    }
    Path directory = properties.directory();
    if (directory == null) {
      return clock.stamping(EventLogs.Remote.connect(properties, bundles));
    }
    if (!properties.endpoints().isEmpty()) {
      Set<String> both = Set.of("trimaran.events.endpoints", "trimaran.events.directory");
      throw new MutuallyExclusiveConfigurationPropertiesException(both, both);
    }
    return clock.stamping(EventLogs.Embedded.start(directory, properties.masterKeyFile()));
  }

  /**
   * Creates an in-memory log if a test defines events but configures no event store. Outside a
   * test, it fails the start.
   */
  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnBean(EventSerializer.class)
  @Conditional(OnEventLogProperties.None.class)
  EventLog memoryEventLog(
      Environment environment, ConfigurableListableBeanFactory beans, TestClock clock) {
    BuildTimeChoice.check(environment, "in memory", "in-memory", "endpoints", "directory");
    var selection = new ClusterSelection(environment, beans);
    if (selection.hasCluster()
        && !selection.isTestCluster()
        && !environment.containsProperty("trimaran.events.in-memory")) {
      throw BuildTimeChoice.conflict("trimaran.cluster.uri", "in memory");
    }
    Assert.state(
        TemporaryEvents.areAllowed(beans),
        "the application defines events, but no property selects their store: set"
            + " trimaran.events.postgresql.enabled=true, trimaran.events.directory=data/events,"
            + " trimaran.events.endpoints=HOST:2113 or trimaran.cluster.uri=trimaran://HOST. If the"
            + " events may be lost when the application stops, set trimaran.events.in-memory=true");
    return clock.open(MemoryEventLog::new);
  }

  @Bean
  TestClock trimaranTestClock(ObjectProvider<ManualClock> clocks) {
    return new TestClock(clocks);
  }

  @Bean
  static EventStorePostProcessor trimaranDeadlineClock(ObjectProvider<TestClock> clock) {
    return new EventStorePostProcessor(store -> clock.getObject().applyTo(store));
  }

  @Bean
  TestEvents trimaranTestEvents(ConfigurableListableBeanFactory beans) {
    return new TestEvents(beans);
  }

  /**
   * Creates the store. Its destroy method closes the handlers that the application has started
   * itself, but not the log, which is a separate bean that Spring closes.
   */
  @Bean(destroyMethod = "closeHandlers")
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(EventLog.class)
  @ConditionalOnBean(EventSerializer.class)
  EventStore eventStore(
      EventLog log,
      EventSerializer events,
      ObjectProvider<ProcessListener> listeners,
      ObjectProvider<Snapshots> snapshots) {
    EventStore store =
        EventStore.over(log, events)
            .keeping(snapshots.orderedStream().reduce(Snapshots::and).orElse(Snapshots.NONE));
    for (ProcessListener listener : listeners.orderedStream().toList()) {
      if (!(listener instanceof HandlerListener || listener instanceof JobListener)) {
        store = store.reportingTo(listener);
      }
    }
    return store;
  }

  @Bean
  @ConditionalOnMissingBean(Projector.class)
  @ConditionalOnBean(EventStore.class)
  @ConditionalOnSingleCandidate(DataSource.class)
  ProjectionConnections trimaranProjectionConnections(
      DataSource database, EventStoreProperties properties, ConfigurableListableBeanFactory beans) {
    int size = properties.projections().poolSize();
    if (size < 0) {
      throw EventLogs.invalid(
          "projections.pool-size",
          size,
          new IllegalArgumentException("the size must not be negative"));
    }
    return ProjectionConnections.of(
        database, size, beans.getBeanNamesForType(Projection.class, true, false).length > 0);
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnBean(EventStore.class)
  @ConditionalOnSingleCandidate(DataSource.class)
  Projector projector(
      EventStore store,
      ConfigurableListableBeanFactory beans,
      ProjectionConnections connections,
      ObjectProvider<ProjectionListener> listeners) {
    Projector projector = newProjector(store.log(), store.events(), connections, beans);
    for (ProjectionListener listener : listeners.orderedStream().toList()) {
      projector = projector.reportingTo(listener);
    }
    return projector;
  }

  private static Projector newProjector(
      EventLog log,
      EventSerializer events,
      ProjectionConnections connections,
      ConfigurableListableBeanFactory beans) {
    Options options = beans.getBeanProvider(Options.class).getIfUnique(() -> Options.DEFAULT);
    return Projector.of(log, events, connections.source(), options, InstantSource.system());
  }

  @Bean
  ReadModelSetup trimaranReadModelSetup(
      ConfigurableListableBeanFactory beans,
      EventStoreProperties properties,
      Environment environment) {
    var setup = new ReadModelSetup(beans, properties);
    // If Hibernate manages the schema, even a training run has a database and needs the tables.
    boolean needsTables =
        !TrainingRun.isActive()
            || !environment.getProperty("spring.jpa.hibernate.ddl-auto", "none").equals("none");
    if (needsTables && AfterMigrations.waitingJpa(beans).length > 0) {
      setup.beforeJpa(() -> earlyProjector(beans));
    }
    return setup;
  }

  /** The default store and projector need the application's listeners, which may depend on JPA. */
  private static Projector earlyProjector(ConfigurableListableBeanFactory beans) {
    boolean hasDefaults =
        Stream.of(EventStore.class, Projector.class)
            .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
            .allMatch(name -> isDefault(beans, name));
    return hasDefaults
        ? newProjector(
            beans.getBean(EventLog.class),
            beans.getBean(EventSerializer.class),
            beans.getBean(ProjectionConnections.class),
            beans)
        : beans.getBean(Projector.class);
  }

  private static boolean isDefault(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsBeanDefinition(name)
        && EventStoreAutoConfiguration.class
            .getName()
            .equals(beans.getBeanDefinition(name).getFactoryBeanName());
  }

  @Bean
  static BeanFactoryPostProcessor trimaranProjectorsAfterMigrations(Environment environment) {
    return new AfterMigrations(
        Binder.get(environment)
            .bind("trimaran.events.postgresql.create-schema", Boolean.class)
            .orElse(true));
  }

  /**
   * Also finds the starter's own listeners. They are not autowire candidates, because they would
   * make the injection of a {@link ProcessListener} ambiguous.
   */
  @Bean
  static EventStorePostProcessor trimaranWorkerListeners(ConfigurableListableBeanFactory beans) {
    return new EventStorePostProcessor(bean -> {
      EventStore store = bean;
      for (var listener : beans.getBeanProvider(HandlerListener.class).orderedStream().toList()) {
        store = store.reportingHandlersTo(listener);
      }
      for (var listener : beans.getBeanProvider(JobListener.class).orderedStream().toList()) {
        store = store.reportingJobsTo(listener);
      }
      for (var listener : beans.getBeanProvider(CommandListener.class).orderedStream().toList()) {
        store = store.reportingCommandsTo(listener);
      }
      return store;
    });
  }

  @Bean
  ScheduledJobs trimaranScheduledJobs(
      ConfigurableListableBeanFactory beans, EventStoreProperties properties) {
    return new ScheduledJobs(beans, properties.autoStart());
  }

  @Bean
  @ConditionalOnProperty(name = "trimaran.events.protect-pools", matchIfMissing = true)
  static SharedPools trimaranSharedPools(ConfigurableListableBeanFactory beans) {
    return new SharedPools(beans);
  }

  @Bean
  RunningHandlers trimaranRunningHandlers(
      ConfigurableListableBeanFactory beans, EventStoreProperties properties) {
    return new RunningHandlers(beans, properties.autoStart());
  }

  @Bean
  RunningProjections trimaranRunningProjections(
      ObjectProvider<Projector> projectors,
      ObjectProvider<Projection> projections,
      ObjectProvider<ReadModelSetup> setup,
      EventStoreProperties properties) {
    return new RunningProjections(projectors, projections, setup, properties.autoStart());
  }

  @Bean
  RunningProcesses trimaranRunningProcesses(
      ObjectProvider<EventStore> stores,
      ObjectProvider<ProcessDefinition<?, ?>> definitions,
      ObjectProvider<ProcessWorker<?, ?>> workers,
      EventStoreProperties properties) {
    return new RunningProcesses(stores, definitions, workers, properties.autoStart());
  }
}
