package dev.trimaran.spring.lifecycle;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * Closes the caches, the event log, the client and the member after the application's beans. Spring
 * knows no dependency of a bean that uses them through an annotation, a lookup or an executor's
 * task.
 *
 * <p>Spring destroys beans in the reverse order in which their names were first registered for
 * destruction. This class registers placeholders before the application's beans exist, and a bean
 * takes its placeholder's position whenever it is created. Unlike {@code @DependsOn}, this creates
 * no bean early and cannot cause a cycle. Spring still destroys a bean before its dependencies.
 */
@AutoConfiguration(afterName = "dev.trimaran.spring.events.EventStoreAutoConfiguration")
class ShutdownAutoConfiguration {
  private static final String POSTGRESQL = "dev.trimaran.spring.events.PostgresConnections";

  /**
   * The first type is destroyed last; all properties depend on it. Most of the types are optional.
   */
  private static final List<String> TYPES =
      List.of(
          "org.springframework.boot.context.properties.BoundConfigurationProperties",
          "dev.trimaran.embedded.EmbeddedMember",
          "dev.trimaran.client.Trimaran",
          "dev.trimaran.spring.cache.ClusterCaches",
          "dev.trimaran.spring.cache.TrimaranCaches",
          "dev.trimaran.spring.events.TestClock",
          POSTGRESQL,
          "dev.trimaran.events.toolkit.log.EventLog",
          "dev.trimaran.events.toolkit.EventStore");

  @Bean
  static BeanFactoryPostProcessor trimaranShutdownOrder() {
    return beans -> {
      // A post-processor can make any bean disposable, even the starter's configurations and
      // properties. Spring names those beans after their classes, and the client depends on them.
      Stream.of(beans.getBeanDefinitionNames())
          .filter(name -> name.contains("dev.trimaran.spring."))
          .forEach(name -> reserve(beans, name));
      if (BeanNames.ofType(beans, POSTGRESQL).findAny().isPresent()) {
        BeanNames.ofType(beans, "javax.sql.DataSource").forEach(name -> reserve(beans, name));
      }
      TYPES.stream()
          .flatMap(type -> BeanNames.ofType(beans, type))
          .forEach(name -> reserve(beans, name));
    };
  }

  private static void reserve(ConfigurableListableBeanFactory beans, String name) {
    if (!beans.containsBeanDefinition(name)) {
      return;
    }
    BeanDefinition bean = beans.getBeanDefinition(name);
    // Such a store stays usable, and its handlers should not run longer than the beans they call.
    if ("closeHandlers".equals(bean.getDestroyMethodName())) {
      return;
    }
    if (bean.getDependsOn() != null) {
      Stream.of(bean.getDependsOn()).forEach(dependency -> addPlaceholder(beans, dependency));
    }
    addPlaceholder(beans, name);
  }

  private static void addPlaceholder(ConfigurableListableBeanFactory beans, String name) {
    // A placeholder would replace the destroy method of a bean that already exists.
    if (beans instanceof DefaultSingletonBeanRegistry registry && !beans.containsSingleton(name)) {
      registry.registerDisposableBean(name, () -> {});
    }
  }
}
