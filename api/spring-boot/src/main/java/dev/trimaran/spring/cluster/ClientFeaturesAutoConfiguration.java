package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Statistics;
import dev.trimaran.embedded.EmbeddedMember;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.function.ToDoubleFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Adapts the client to Spring Integration, Actuator and Micrometer, if the application has them.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnClass(Trimaran.class)
@ConditionalOnSingleCandidate(Trimaran.class)
class ClientFeaturesAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(LockRegistry.class)
  static class WithIntegration {
    @Bean
    @ConditionalOnMissingBean(LockRegistry.class)
    LockRegistry<Lock> trimaranLockRegistry(Trimaran trimaran) {
      return new ClusterLockRegistry(trimaran);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @ConditionalOnEnabledHealthIndicator("trimaran")
  static class WithHealth {
    @Bean
    @ConditionalOnMissingBean(name = "trimaranHealthIndicator")
    HealthIndicator trimaranHealthIndicator(Trimaran trimaran) {
      return new ClusterHealth.OfClient(trimaran);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthIndicator.class, EmbeddedMember.class})
  @ConditionalOnSingleCandidate(EmbeddedMember.class)
  @ConditionalOnEnabledHealthIndicator("trimaran-member")
  static class WithMemberHealth {
    @Bean
    @ConditionalOnMissingBean(name = "trimaranMemberHealthIndicator")
    HealthIndicator trimaranMemberHealthIndicator(EmbeddedMember member) {
      return new ClusterHealth.OfMember(member);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class WithMeters {
    @Bean
    MeterBinder trimaranClientMeters(Trimaran trimaran) {
      Map<String, ToDoubleFunction<Statistics>> counters =
          Map.of(
              "requests",
              Statistics::requests,
              "failures",
              Statistics::failedRequests,
              "outcomes.unknown",
              Statistics::unknownOutcomes,
              "sessions.lost",
              Statistics::lostSessions);
      Statistics statistics = trimaran.statistics();
      return registry ->
          counters.forEach((name, value) ->
              FunctionCounter.builder("trimaran.client." + name, statistics, value)
                  .register(registry));
    }
  }
}
