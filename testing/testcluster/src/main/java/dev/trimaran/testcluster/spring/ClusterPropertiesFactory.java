package dev.trimaran.testcluster.spring;

import dev.trimaran.testcluster.model.ConnectionProperties;
import dev.trimaran.testcluster.spi.ApplicationHost;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Adds the properties of each cluster in a static field of the test class to its context. */
final class ClusterPropertiesFactory implements ContextCustomizerFactory {

  private static final String REDIS_URL = "spring.data.redis.url";
  private static final String DISTRIBUTED = "trimaran.cache.distributed";

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    List<ConnectionProperties> clusters = clusters(testClass, field -> true);
    return clusters.isEmpty() ? null : new Customizer(clusters);
  }

  /**
   * Returns the clusters in the static fields of a class, its superclasses and its outer classes.
   */
  static List<ConnectionProperties> clusters(Class<?> testClass, Predicate<Field> condition) {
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
                  && ConnectionProperties.class.isAssignableFrom(field.getType())
                  && condition.test(field));
    }
    return clusters.stream().distinct().toList();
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
              if (!value.equals(properties.computeIfAbsent(name, _ -> value))) {
                throw new IllegalStateException(
                    "two clusters of the test set "
                        + name
                        + "; run each system in only one cluster");
              }
            });
      }
      if (ClassUtils.isPresent("dev.trimaran.client.Trimaran", context.getClassLoader())) {
        addJavaApi(context.getEnvironment(), properties);
      }
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("trimaranTestCluster", properties));
    }

    private void addJavaApi(Environment environment, Map<String, Object> properties) {
      if (clusters.size() == 1 && clusters.getFirst() instanceof ApplicationHost host) {
        properties.put("trimaran.cluster.uri", host.uri());
        properties.put("trimaran.test.cluster-uri", host.uri());
        boolean usesCache =
            properties.containsKey(REDIS_URL)
                && Stream.of("uri", "directory", "redis")
                    .anyMatch(name -> environment.containsProperty("trimaran.cluster." + name));
        if (!usesCache && !environment.containsProperty(DISTRIBUTED)) {
          properties.put(DISTRIBUTED, "false");
        }
      }
      // Both properties override the URI, so the application's values would bypass the cluster.
      Map.of(
              "trimaran.cluster.redis",
              REDIS_URL,
              "trimaran.cluster.etcd",
              "trimaran.test.etcd-endpoints")
          .forEach((name, source) -> {
            Object address = properties.get(source);
            if (address != null && (clusters.size() > 1 || environment.containsProperty(name))) {
              properties.put(name, address);
            }
          });
    }
  }
}
