package dev.trimaran.spring.events;

import static java.util.Objects.requireNonNull;

import dev.trimaran.events.toolkit.EventStore;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.util.ClassUtils;

/**
 * Decides whether events may be lost at the exit although {@code trimaran.events.in-memory} is not
 * set. That suits a test, but elsewhere it means that a property is missing.
 */
final class TemporaryEvents {
  private TemporaryEvents() {}

  static boolean areAllowed(ConfigurableListableBeanFactory beans) {
    return TrainingRun.isActive()
        || Stream.of(
                "dev.trimaran.events.testkit.DeciderFixture",
                "dev.trimaran.testcluster.TrimaranCluster")
            .anyMatch(name -> ClassUtils.isPresent(name, beans.getBeanClassLoader()));
  }

  /** An application's own store may have its own log, so the lack of a log must not stop it. */
  static boolean areUnneeded(ConditionContext context) {
    ConfigurableListableBeanFactory beans = requireNonNull(context.getBeanFactory());
    return !areAllowed(beans)
        && beans.getBeanNamesForType(EventStore.class, true, false).length > 0;
  }
}
