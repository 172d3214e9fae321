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
          && !new OnEventLogProperties().getMatchOutcome(context, metadata).isMatch();
    }
  }

  @Bean
  @ConditionalOnMissingBean
  EventLog eventLog(
      Trimaran trimaran, Environment environment, ConfigurableListableBeanFactory beans) {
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
    Binder binder = Binder.get(environment);
    if (new ClusterSelection(environment, beans).isEmbedded()
        && !binder.bind("trimaran.cluster.embedded.directory", String.class).isBound()
        && binder.bind("trimaran.events.in-memory", Boolean.class).isBound()) {
      throw new IllegalStateException(
          "trimaran.events.in-memory is false, but a temporary node loses its events:"
              + " set trimaran.cluster.embedded.directory");
    }
    return trimaran.events();
  }
}
