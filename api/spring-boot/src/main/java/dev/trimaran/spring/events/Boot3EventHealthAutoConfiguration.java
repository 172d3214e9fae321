package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.spring.health.Boot3Indicator;
import dev.trimaran.spring.health.OnBoot3Health;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.health.CompositeHealthContributor;
import org.springframework.boot.actuate.health.HealthContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the health components {@code eventLog} and {@code eventWorkers} on Spring Boot 3.5. */
@AutoConfiguration(after = EventStoreAutoConfiguration.class)
@ConditionalOnClass(EventLog.class)
class Boot3EventHealthAutoConfiguration {
  @Configuration(proxyBeanMethods = false)
  @OnBoot3Health("event-log")
  @ConditionalOnBean(EventLog.class)
  static class OfLogs {
    @Bean
    @ConditionalOnMissingBean(name = {"eventLogHealthIndicator", "eventLogHealthContributor"})
    HealthContributor eventLogHealthContributor(Map<String, EventLog> logs) {
      var all =
          CompositeHealthContributor.fromMap(
              logs, log -> new Boot3Indicator(new EventLogHealth(log)));
      return logs.size() == 1 ? all.iterator().next().getContributor() : all;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @OnBoot3Health("event-workers")
  @ConditionalOnBean({EventLog.class, RunningHandlers.class})
  static class OfWorkers {
    @Bean
    @ConditionalOnMissingBean(
        name = {"eventWorkersHealthIndicator", "eventWorkersHealthContributor"})
    Boot3Indicator eventWorkersHealthIndicator(ConfigurableListableBeanFactory beans) {
      return new Boot3Indicator(new WorkersHealth(beans));
    }
  }
}
