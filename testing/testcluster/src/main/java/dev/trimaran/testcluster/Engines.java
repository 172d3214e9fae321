package dev.trimaran.testcluster;

import dev.trimaran.base.hosting.ServerLoader;
import dev.trimaran.testcluster.spi.ClusterPlan;
import dev.trimaran.testcluster.spi.Engine;
import dev.trimaran.testcluster.spi.Interceptor;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the engines of all clusters in a JVM, which share one class loader. */
final class Engines {

  private static final String PACKAGE = "dev.trimaran.testcluster.";
  private static @Nullable ServerLoader loader;

  private Engines() {}

  static Engine create(ClusterPlan plan, Interceptor interceptor) {
    return loader().create(Engine.class, PACKAGE + "engine.LocalEngine", plan, interceptor);
  }

  static synchronized ServerLoader loader() {
    try {
      if (loader == null) {
        loader =
            new ServerLoader(
                Engines.class,
                List.of(PACKAGE + "model.", PACKAGE + "spi."),
                Runtime.getRuntime().maxMemory());
      }
      return loader;
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
