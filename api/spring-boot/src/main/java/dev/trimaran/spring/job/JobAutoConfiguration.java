package dev.trimaran.spring.job;

import dev.trimaran.client.Trimaran;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Implements {@link OncePerCluster} in applications with {@code @EnableScheduling}. */
@AutoConfiguration(afterName = "dev.trimaran.spring.cluster.ClusterAutoConfiguration")
class JobAutoConfiguration {
  static final String JOBS = "trimaranRunningJobs";
  static final String PROCESSOR =
      TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

  @Bean
  static JobMethodCheck trimaranJobMethodCheck(ConfigurableListableBeanFactory beans) {
    return new JobMethodCheck(beans);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Trimaran.class)
  @ConditionalOnBean(Trimaran.class)
  static class WithCluster {
    @Bean(JOBS)
    RunningJobs trimaranRunningJobs(ObjectProvider<Trimaran> client) {
      return new RunningJobs(client);
    }

    @Bean
    static BeanDefinitionRegistryPostProcessor trimaranJobMethods() {
      return registry -> {
        if (registry.containsBeanDefinition(PROCESSOR)) {
          var definition = new RootBeanDefinition(JobMethods.class);
          definition.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
          definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
          registry.removeBeanDefinition(PROCESSOR);
          registry.registerBeanDefinition(PROCESSOR, definition);
        }
      };
    }
  }
}
