package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.projection.Projector;
import java.util.Arrays;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.StringUtils;

/**
 * Delays the creation of every {@link Projector} bean until Flyway, Liquibase and {@code
 * schema.sql} have initialized the database. Flyway rejects a database that has tables but no
 * migration history, so projections must not create their tables before the migrations have run.
 *
 * <p>This class has the same effect as {@code @DependsOnDatabaseInitialization}, but also covers
 * projectors that the application defines. It relies on Spring Boot having already marked the beans
 * that initialize the database. To run after that step, it deliberately does not implement {@code
 * Ordered}.
 */
final class ProjectorsAfterMigrations implements BeanFactoryPostProcessor {

  /** The attribute that Spring Boot sets on the definition of each database initializer. */
  static final String INITIALIZER =
      "org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    String[] initializers =
        Arrays.stream(beans.getBeanDefinitionNames())
            .filter(name -> beans.getBeanDefinition(name).hasAttribute(INITIALIZER))
            .toArray(String[]::new);
    for (String name : beans.getBeanNamesForType(Projector.class, true, false)) {
      if (beans.containsBeanDefinition(name)) {
        BeanDefinition projector = beans.getBeanDefinition(name);
        String[] all = StringUtils.concatenateStringArrays(projector.getDependsOn(), initializers);
        if (all != null) {
          projector.setDependsOn(all);
        }
      }
    }
  }
}
