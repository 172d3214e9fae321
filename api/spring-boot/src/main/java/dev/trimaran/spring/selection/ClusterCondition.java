package dev.trimaran.spring.selection;

import static java.util.Objects.requireNonNull;

import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;

/**
 * A condition on the {@link ClusterSelection}, which Spring evaluates once the application's beans
 * are defined.
 *
 * @hidden for the starter's own packages
 */
public abstract class ClusterCondition implements ConfigurationCondition {
  @Override
  public ConfigurationPhase getConfigurationPhase() {
    return ConfigurationPhase.REGISTER_BEAN;
  }

  protected static ClusterSelection selection(ConditionContext context) {
    return new ClusterSelection(context.getEnvironment(), requireNonNull(context.getBeanFactory()));
  }
}
