package dev.trimaran.spring.events;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.trimaran.events.toolkit.decider.CommandListener;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.projection.ProjectionListener;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Publishes metrics for workers, commands and the starter's connection pools if the application
 * uses Micrometer.
 */
@AutoConfiguration(
    afterName =
        "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass({ProjectionListener.class, MeterRegistry.class})
@ConditionalOnBean(MeterRegistry.class)
class EventMetricsAutoConfiguration {

  @Bean
  ProjectionListener projectionMeters(MeterRegistry registry) {
    return ProgressMeters.ofProjections(registry);
  }

  @Bean
  ProcessListener processMeters(MeterRegistry registry) {
    return ProgressMeters.ofProcesses(registry);
  }

  @Bean(autowireCandidate = false)
  HandlerListener trimaranHandlerMeters(MeterRegistry registry) {
    return ProgressMeters.ofHandlers(registry);
  }

  @Bean(autowireCandidate = false)
  JobListener trimaranJobMeters(MeterRegistry registry) {
    return ProgressMeters.ofJobs(registry);
  }

  @Bean(autowireCandidate = false)
  CommandListener trimaranCommandMeters(MeterRegistry registry) {
    return new CommandMeters(registry);
  }

  @Bean
  SmartInitializingSingleton trimaranLockMeters(
      MeterRegistry registry, ObjectProvider<EventLog> logs) {
    return () ->
        logs.forEach(log -> {
          if (log instanceof PostgresEventLog postgres) {
            Timer waits =
                Timer.builder("trimaran.events.lock.wait")
                    .description("How long appends have waited for other writers")
                    .register(registry);
            postgres.reportLockWaitsTo(waits::record);
          }
        });
  }

  /** Spring Boot measures only the pools that are {@code DataSource} beans. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HikariDataSource.class)
  @ConditionalOnBean(MeterRegistry.class)
  static class Pools {

    @Bean
    SmartInitializingSingleton trimaranPoolMeters(
        MeterRegistry registry,
        ObjectProvider<PostgresConnections> log,
        ObjectProvider<ProjectionConnections> projections) {
      return () ->
          Stream.concat(
                  log.stream().map(PostgresConnections::log),
                  projections.stream().map(ProjectionConnections::source))
              .forEach(source -> {
                if (source instanceof HikariDataSource pool
                    && HikariPools.isCopy(pool)
                    && pool.getMetricRegistry() == null
                    && pool.getMetricsTrackerFactory() == null) {
                  pool.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(registry));
                }
              });
    }
  }
}
