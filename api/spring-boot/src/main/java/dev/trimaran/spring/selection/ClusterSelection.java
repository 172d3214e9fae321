package dev.trimaran.spring.selection;

import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Reads the properties that select a cluster.
 *
 * @hidden for the starter's own packages
 */
public final class ClusterSelection {
  private ClusterSelection() {}

  /** Returns whether the application runs a member. */
  public static boolean isEmbedded(Environment environment) {
    return "embedded".equalsIgnoreCase(property(environment, "uri").orElse(""));
  }

  /** Returns whether the properties name a Trimaran cluster, as opposed to only etcd or Redis. */
  public static boolean hasCluster(Environment environment) {
    return property(environment, "uri").isBound() || property(environment, "directory").isBound();
  }

  /** Returns whether a test cluster has set the URI. */
  public static boolean isTestCluster(Environment environment) {
    String uri = environment.getProperty("trimaran.test.cluster-uri");
    return uri != null && uri.equals(property(environment, "uri").orElse(""));
  }

  /** Returns whether the properties name any server. */
  public static boolean hasClient(Environment environment) {
    return hasCache(environment) || property(environment, "etcd").isBound();
  }

  /** Returns whether Spring's caches are distributed. */
  public static boolean distributesCache(Environment environment) {
    return Binder.get(environment)
        .bind("trimaran.cache.distributed", Boolean.class)
        .orElseGet(() -> hasCache(environment));
  }

  private static boolean hasCache(Environment environment) {
    return hasCluster(environment) || property(environment, "redis").isBound();
  }

  private static BindResult<String> property(Environment environment, String name) {
    return Binder.get(environment).bind("trimaran.cluster." + name, String.class);
  }
}
