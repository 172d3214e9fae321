package dev.trimaran.benchmarks.startup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Starts a test cluster, and writes the elapsed seconds to the file that the argument names. It
 * uses reflection, because the test cluster is not part of the distribution.
 */
final class FirstTestCluster {
  private FirstTestCluster() {}

  public static void main(String[] args) throws Exception {
    long start = System.nanoTime();
    Class<?> type = Class.forName("dev.trimaran.testcluster.TrimaranCluster");
    Object builder = type.getMethod("builder").invoke(null);
    builder.getClass().getMethod("nodes", int.class).invoke(builder, 3);
    for (String system : List.of("cache", "keyValueStore", "eventStore")) {
      builder.getClass().getMethod(system, String[].class).invoke(builder, (Object) new String[0]);
    }
    try (var cluster = (AutoCloseable) builder.getClass().getMethod("build").invoke(builder)) {
      type.getMethod("start").invoke(cluster);
      Files.writeString(Path.of(args[0]), Double.toString((System.nanoTime() - start) / 1e9));
    }
    System.exit(0);
  }
}
