package dev.trimaran.spring;

import dev.trimaran.io.loopback.FreePorts;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.ClassUtils;

/** Application contexts with all of the starter's auto-configurations. */
final class Applications {
  private Applications() {}

  static ApplicationContextRunner runner() {
    ClassLoader loader = Applications.class.getClassLoader();
    Class<?>[] all =
        ImportCandidates.load(AutoConfiguration.class, loader).getCandidates().stream()
            .filter(name -> name.startsWith("dev.trimaran."))
            .map(name -> ClassUtils.resolveClassName(name, loader))
            .toArray(Class<?>[]::new);
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(all))
        .withUserConfiguration(Enabled.class);
  }

  /** A URI at which no server listens. The client connects on first use, so startup succeeds. */
  static String unusedUri() {
    return "trimaran://127.0.0.1:" + FreePorts.pick();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  @EnableScheduling
  static class Enabled {}
}
