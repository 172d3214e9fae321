package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.CompositeHealthContributorConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;

/** Adds a health indicator for all event logs, which Actuator reports as {@code eventLog}. */
@AutoConfiguration(after = EventStoreAutoConfiguration.class)
@ConditionalOnClass({EventLog.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(EventLog.class)
@ConditionalOnEnabledHealthIndicator("event-log")
class EventLogHealthAutoConfiguration
    extends CompositeHealthContributorConfiguration<EventLogHealth, EventLog> {

  EventLogHealthAutoConfiguration() {
    super(EventLogHealth::new);
  }

  @Bean
  @ConditionalOnMissingBean(name = {"eventLogHealthIndicator", "eventLogHealthContributor"})
  HealthContributor eventLogHealthContributor(ConfigurableListableBeanFactory beans) {
    return createContributor(beans, EventLog.class);
  }
}
