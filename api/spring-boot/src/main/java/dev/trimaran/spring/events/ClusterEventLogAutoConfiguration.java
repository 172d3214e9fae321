package dev.trimaran.spring.events;

import dev.trimaran.client.Trimaran;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.spring.selection.ClusterCondition;
import dev.trimaran.spring.selection.ClusterSelection;
import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Stores the application's events in its cluster, unless the properties name another event store.
 */
@AutoConfiguration
@ConditionalOnClass({Trimaran.class, EventLog.class})
@ConditionalOnBean(EventSerializer.class)
@Conditional(ClusterEventLogAutoConfiguration.Selected.class)
class ClusterEventLogAutoConfiguration {
  static final class Selected extends ClusterCondition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      // A test cluster sets trimaran.events.endpoints if it runs an event store.
      return selection(context).hasCluster()
          && !selection(context).isTestCluster()
          && !(isTemporary(selection(context)) && TemporaryEvents.areUnneeded(context))
          && !new OnEventLogProperties().getMatchOutcome(context, metadata).isMatch();
    }
  }

  @Bean
  @ConditionalOnMissingBean
  EventLog eventLog(
      Trimaran trimaran,
      Environment environment,
      ConfigurableListableBeanFactory beans,
      TestClock clock) {
    BuildTimeChoice.check(environment, "in its cluster", "endpoints", "directory");
    for (String name :
        List.of(
            "username",
            "password",
            "tls",
            "tls-ca",
            "tls-cert",
            "tls-key",
            "tls-crl",
            "ssl.bundle",
            "timeout")) {
      if (Binder.get(environment).bind("trimaran.events." + name, String.class).isBound()) {
        throw new IllegalStateException(
            "trimaran.events."
                + name
                + " has no effect without trimaran.events.endpoints:"
                + " use the trimaran.cluster properties to configure the connection");
      }
    }
    if (isTemporary(new ClusterSelection(environment, beans))
        && (!TemporaryEvents.areAllowed(beans)
            || Binder.get(environment)
                .bind("trimaran.events.in-memory", Boolean.class)
                .isBound())) {
      throw new IllegalStateException(
          "trimaran.cluster.uri is embedded, and a node without a directory loses its events when the"
              + " application stops: set trimaran.cluster.embedded.directory=data/trimaran, or accept"
              + " the loss with trimaran.events.in-memory=true");
    }
    return clock.stamping(trimaran.events());
  }

  private static boolean isTemporary(ClusterSelection selection) {
    return selection.isEmbedded()
        && !Binder.get(selection.environment())
            .bind("trimaran.cluster.embedded.directory", String.class)
            .isBound();
  }
}
