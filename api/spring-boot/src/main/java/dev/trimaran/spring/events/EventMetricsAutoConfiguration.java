package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.projection.ProjectionListener;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Publishes metrics for projections, process managers and handlers if the application uses
 * Micrometer.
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
}
