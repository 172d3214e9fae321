package dev.trimaran.testcluster.spring;

import dev.trimaran.testcluster.model.ConnectionProperties;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ReflectionUtils;

/** Adds the properties of each cluster in a static field of the test class to its context. */
final class ClusterPropertiesFactory implements ContextCustomizerFactory {

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    List<ConnectionProperties> clusters = new ArrayList<>();
    for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
      ReflectionUtils.doWithFields(
          type,
          field -> {
            ReflectionUtils.makeAccessible(field);
            if (field.get(null) instanceof ConnectionProperties cluster) {
              clusters.add(cluster);
            }
          },
          field ->
              Modifier.isStatic(field.getModifiers())
                  && ConnectionProperties.class.isAssignableFrom(field.getType()));
    }
    return clusters.isEmpty() ? null : new Customizer(clusters);
  }

  /** Spring shares a context between test classes only if their customizers are equal. */
  private record Customizer(List<ConnectionProperties> clusters) implements ContextCustomizer {

    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      Map<String, Object> properties = new HashMap<>();
      for (ConnectionProperties cluster : clusters) {
        cluster
            .properties()
            .forEach((name, value) -> {
              if (!value.equals(properties.computeIfAbsent(name, unused -> value))) {
                throw new IllegalStateException(
                    "two clusters of the test set "
                        + name
                        + "; run each system in only one cluster");
              }
            });
      }
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("trimaranTestCluster", properties));
    }
  }
}
