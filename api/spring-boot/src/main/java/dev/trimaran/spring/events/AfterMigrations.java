package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projector;
import java.util.Arrays;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.StringUtils;

/**
 * Delays the creation of every {@link Projector} and {@link PostgresEventLog} bean until Flyway,
 * Liquibase and {@code schema.sql} have initialized the database. Flyway rejects a database that
 * has tables but no migration history, so these beans must not create their tables before the
 * migrations have run. A migration may also create the log's schema.
 *
 * <p>This class has the same effect as {@code @DependsOnDatabaseInitialization}, but also covers
 * beans that the application defines. It relies on Spring Boot having already marked the beans that
 * initialize the database. To run after that step, it deliberately does not implement {@code
 * Ordered}.
 */
final class AfterMigrations implements BeanFactoryPostProcessor {

  /** The attribute that Spring Boot sets on the definition of each database initializer. */
  static final String INITIALIZER =
      "org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    String[] initializers =
        Arrays.stream(beans.getBeanDefinitionNames())
            .filter(name -> beans.getBeanDefinition(name).hasAttribute(INITIALIZER))
            .toArray(String[]::new);
    delay(beans, Projector.class, initializers);
    delay(beans, PostgresEventLog.class, initializers);
  }

  private static void delay(
      ConfigurableListableBeanFactory beans, Class<?> type, String[] initializers) {
    for (String name : beans.getBeanNamesForType(type, true, false)) {
      if (beans.containsBeanDefinition(name)) {
        BeanDefinition bean = beans.getBeanDefinition(name);
        String[] all = StringUtils.concatenateStringArrays(bean.getDependsOn(), initializers);
        if (all != null) {
          bean.setDependsOn(all);
        }
      }
    }
  }
}
