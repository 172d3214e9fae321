package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;

/** Adds a health indicator for all workers, which Actuator reports as {@code eventWorkers}. */
@AutoConfiguration(after = EventStoreAutoConfiguration.class)
@ConditionalOnClass({EventLog.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean({EventLog.class, RunningHandlers.class})
@ConditionalOnEnabledHealthIndicator("event-workers")
class WorkersHealthAutoConfiguration {

  /** It is a fallback, so that it does not make an application's injection ambiguous. */
  @Bean
  @Fallback
  @ConditionalOnMissingBean(name = {"eventWorkersHealthIndicator", "eventWorkersHealthContributor"})
  WorkersHealth eventWorkersHealthIndicator(ConfigurableListableBeanFactory beans) {
    return new WorkersHealth(beans);
  }
}
