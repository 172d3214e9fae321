package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Explains how to fix a startup failure that is caused by a missing event store bean. Spring Boot's
 * default advice is to define the bean, which is misleading here: the usual cause is a missing
 * configuration property.
 */
@Order(0)
final class MissingEventStoreAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

  /**
   * The bean types that this analyzer handles. They are given as names because the event sourcing
   * library may not be on the class path.
   */
  private static final Set<String> TYPES =
      Set.of(
          "dev.trimaran.events.toolkit.log.EventLog",
          "dev.trimaran.events.toolkit.EventStore",
          "dev.trimaran.events.toolkit.projection.Projector");

  private final ListableBeanFactory beans;

  MissingEventStoreAnalyzer(BeanFactory beans) {
    this.beans = (ListableBeanFactory) beans;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException cause) {
    Class<?> type = cause.getBeanType();
    if (type == TransactionalEvents.class) {
      return new FailureAnalysis(
          "The application needs TransactionalEvents, but its events are not in PostgreSQL.",
          "Set trimaran.events.postgresql.enabled=true, or use the EventStore bean.",
          cause);
    }
    if (type == null || !TYPES.contains(type.getName()) || cause.getNumberOfBeansFound() > 0) {
      return null;
    }
    List<String> steps = new ArrayList<>();
    if (isMissing(EventLog.class)) {
      steps.add(
          "Set trimaran.events.endpoints to the nodes of a cluster, or set"
              + " trimaran.events.directory to embed the event store in this process."
              + " To use the application's database, set trimaran.events.postgresql.enabled=true.");
    }
    if (type != EventLog.class && isMissing(EventSerializer.class)) {
      steps.add("Define a bean of type EventSerializer, such as JsonEvents.of(YourEvent.class).");
    }
    if (type == Projector.class && isMissing(DataSource.class)) {
      steps.add("Configure a DataSource for the read models.");
    }
    return steps.isEmpty()
        ? null
        : new FailureAnalysis(
            "The application needs a %s, but it is not fully configured.".formatted(type.getName()),
            String.join(System.lineSeparator(), steps),
            cause);
  }

  private boolean isMissing(Class<?> type) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length
        == 0;
  }
}
