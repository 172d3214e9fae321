package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.spring.lifecycle.BeanNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.StringUtils;

/**
 * Delays the creation of every {@link Projector} and {@link PostgresEventLog} bean until Flyway,
 * Liquibase and {@code schema.sql} have initialized the database. Flyway rejects a database that
 * has tables but no migration history, so these beans must not create their tables before the
 * migrations have run. A migration may also create the log's schema. JPA in turn waits for the
 * {@link ReadModelSetup}.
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

  private static final String SCRIPTS =
      "org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer";

  /** False if any initializer, even a deferred script, may have to create the log's schema. */
  private final boolean logCreatesSchema;

  AfterMigrations(boolean logCreatesSchema) {
    this.logCreatesSchema = logCreatesSchema;
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    String[] initializers = initializers(beans);
    String[] migrations = withoutDeferred(beans, initializers);
    delay(beans, beans.getBeanNamesForType(Projector.class, true, false), migrations);
    delay(
        beans,
        beans.getBeanNamesForType(PostgresEventLog.class, true, false),
        logCreatesSchema ? migrations : initializers);
    delay(beans, waitingJpa(beans), beans.getBeanNamesForType(ReadModelSetup.class, true, false));
  }

  /**
   * With {@code spring.jpa.defer-datasource-initialization}, JPA counts as an initializer, and the
   * scripts follow it. The read models must precede both, or Hibernate creates a table with the
   * name of their view.
   */
  private static String[] withoutDeferred(
      ConfigurableListableBeanFactory beans, String[] initializers) {
    List<String> remaining = new ArrayList<>(List.of(initializers));
    boolean isDeferred = remaining.removeAll(List.of(waitingJpa(beans)));
    if (isDeferred) {
      remaining.removeAll(BeanNames.ofType(beans, SCRIPTS).toList());
    }
    return remaining.toArray(String[]::new);
  }

  static String[] initializers(ConfigurableListableBeanFactory beans) {
    return Arrays.stream(beans.getBeanDefinitionNames())
        .filter(name -> beans.getBeanDefinition(name).hasAttribute(INITIALIZER))
        .toArray(String[]::new);
  }

  /**
   * Returns the JPA beans that wait for the read models. With several projectors, it is not yet
   * known in which database a projection will run.
   */
  static String[] waitingJpa(ConfigurableListableBeanFactory beans) {
    boolean hasReadModels =
        beans.getBeanNamesForType(Projection.class, true, false).length > 0
            && beans.getBeanNamesForType(Projector.class, true, false).length == 1;
    return hasReadModels ? BeanNames.ofJpa(beans).toArray(String[]::new) : new String[0];
  }

  private static void delay(
      ConfigurableListableBeanFactory beans, String[] names, String[] dependencies) {
    for (String name : names) {
      if (beans.containsBeanDefinition(name)) {
        BeanDefinition bean = beans.getBeanDefinition(name);
        String[] all = StringUtils.concatenateStringArrays(bean.getDependsOn(), dependencies);
        if (all != null) {
          bean.setDependsOn(all);
        }
      }
    }
  }
}
