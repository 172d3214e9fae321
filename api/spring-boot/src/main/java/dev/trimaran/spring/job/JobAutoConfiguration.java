package dev.trimaran.spring.job;

import dev.trimaran.client.Trimaran;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Implements {@link OncePerCluster} in applications with {@code @EnableScheduling}. */
@AutoConfiguration(afterName = "dev.trimaran.spring.cluster.ClusterAutoConfiguration")
class JobAutoConfiguration {
  static final String JOBS = "trimaranRunningJobs";
  static final String METHODS = "trimaranJobMethods";

  @Bean
  static JobMethodCheck trimaranJobMethodCheck(ConfigurableListableBeanFactory beans) {
    return new JobMethodCheck(beans);
  }

  @Bean
  IgnoredJobs trimaranIgnoredJobs() {
    return new IgnoredJobs();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Trimaran.class)
  @ConditionalOnBean(Trimaran.class)
  static class WithCluster {
    @Bean(JOBS)
    RunningJobs trimaranRunningJobs(ObjectProvider<Trimaran> client) {
      return new RunningJobs(client);
    }

    @Bean(METHODS)
    static JobMethods trimaranJobMethods(ConfigurableListableBeanFactory beans) {
      return new JobMethods(beans);
    }
  }
}
