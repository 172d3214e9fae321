package dev.trimaran.spring.selection;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Reads the properties and beans that select a cluster.
 *
 * @hidden for the starter's own packages
 */
public record ClusterSelection(Environment environment, ListableBeanFactory beans) {
  /** The type's package depends on this one. */
  private static final Class<?> DETAILS =
      ClassUtils.resolveClassName(
          "dev.trimaran.spring.cluster.TrimaranConnectionDetails",
          ClusterSelection.class.getClassLoader());

  /** Returns whether a bean with connection details selects the cluster. */
  public boolean hasDetails() {
    return beans.getBeanNamesForType(DETAILS, true, false).length > 0 && !isTestCluster();
  }

  /** Returns whether the application runs a member. */
  public boolean isEmbedded() {
    return !hasDetails() && "embedded".equalsIgnoreCase(property("uri").orElse(""));
  }

  /** Returns whether the application has a Trimaran cluster, as opposed to only etcd or Redis. */
  public boolean hasCluster() {
    return hasDetails() || property("uri").isBound() || property("directory").isBound();
  }

  /** Returns whether a test cluster has set the URI. */
  public boolean isTestCluster() {
    String uri = environment.getProperty("trimaran.test.cluster-uri");
    return uri != null && uri.equals(property("uri").orElse(""));
  }

  /** Returns whether the application has any server. */
  public boolean hasClient() {
    return hasCache() || property("etcd").isBound();
  }

  /** Returns whether Spring's caches are distributed. */
  public boolean distributesCache() {
    return Binder.get(environment)
        .bind("trimaran.cache.distributed", Boolean.class)
        .orElseGet(() -> hasCache());
  }

  private boolean hasCache() {
    return hasCluster() || property("redis").isBound();
  }

  private BindResult<String> property(String name) {
    return Binder.get(environment).bind("trimaran.cluster." + name, String.class);
  }
}
