package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Loads the starter without optional libraries. Spring's FilteredClassLoader hides them only from
 * conditions.
 */
@Tag("slow")
class OptionalLibrariesTest {
  private static final String OPTIONAL =
      "spring-integration|micrometer-(core|tracing)|spring-boot-(health|jdbc|sql)|"
          + "spring-(jdbc|tx|web|data)|HikariCP|"
          + "reactor-core|api/embedded|trimaran-embedded|";

  @Test
  void theLocalCacheNeedsNoClient() throws Exception {
    assertThat(
            start(
                "caffeine|api/client|trimaran-client|jackson|event-sourcing",
                "trimaran.cache.max-size=8MB"))
        .isEqualTo("TrimaranCaches");
  }

  @Test
  void theClientNeedsNoLocalCacheAndNoMember() throws Exception {
    assertThat(start("cache[/-](node|core)", "trimaran.cluster.uri=" + Applications.unusedUri()))
        .isEqualTo("ClusterCaches");
  }

  private static Object start(String missing, String property) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.replace(File.separatorChar, '/').matches(".*(" + OPTIONAL + missing + ").*")) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      return loader
          .loadClass(Application.class.getName())
          .getMethod("cacheManager", String.class)
          .invoke(null, property);
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
  }

  @EnableAutoConfiguration
  @EnableCaching
  @EnableScheduling
  public static class Application {
    public static String cacheManager(String property) {
      try (var context = new AnnotationConfigApplicationContext()) {
        TestPropertyValues.of(property, "trimaran.cache.caches.a.time-to-live=1m").applyTo(context);
        context.register(Application.class);
        context.refresh();
        return context.getBean(CacheManager.class).getClass().getSimpleName();
      }
    }
  }
}
