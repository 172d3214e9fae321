package dev.trimaran.spring;

import dev.trimaran.spring.selection.ClusterSelection;
import java.util.Map;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Fails application startup if a {@code trimaran.*} property is unknown, or if the library that
 * implements it is not on the class path. Without this check, an application could silently run
 * with a different cache than the one it configured.
 */
@AutoConfiguration
class MissingLibraryAutoConfiguration {

  private enum Library {
    REMOTE(
        "events.endpoints",
        "dev.trimaran.events.toolkit.remote.RemoteEventLog",
        "dev.trimaran:trimaran-event-sourcing-toolkit"),
    EMBEDDED(
        "events.directory",
        "dev.trimaran.events.embedded.EmbeddedEvents",
        "dev.trimaran:trimaran-event-sourcing-embedded"),
    POSTGRESQL(
        "events.postgresql",
        "dev.trimaran.events.toolkit.postgres.PostgresEventLog",
        "dev.trimaran:trimaran-event-sourcing-toolkit-base"),
    JDBC(
        "events.postgresql",
        "org.springframework.jdbc.datasource.DataSourceUtils",
        "org.springframework.boot:spring-boot-starter-jdbc"),
    CACHE("cache.", "dev.trimaran.cache.node.Cache", "dev.trimaran:trimaran-cache-node");

    private final String property;
    private final String type;
    private final String artifact;

    Library(String property, String type, String artifact) {
      this.property = property;
      this.type = type;
      this.artifact = artifact;
    }

    /**
     * Throws an exception if the property configures this library. The caller has already found
     * that the library is missing.
     */
    void reject(String name, String value) {
      if (name.startsWith(property)) {
        throw new InvalidConfigurationPropertyValueException(
            "trimaran." + name,
            value,
            "The library for this property is not on the class path: add the dependency "
                + artifact);
      }
    }
  }

  /**
   * Checks the properties before any bean is created, so that the user is told about the missing
   * library instead of a missing bean.
   */
  @Bean
  static BeanFactoryPostProcessor trimaranLibraryCheck(Environment environment) {
    return factory -> {
      UnknownProperties.reject(environment);
      // An environment variable named TRIMARAN is not a map of properties.
      Map<String, String> properties =
          Binder.get(environment)
              .bind(
                  "trimaran",
                  Bindable.mapOf(String.class, String.class),
                  new IgnoreTopLevelConverterNotFoundBindHandler())
              .orElse(Map.of());
      for (Library library : Library.values()) {
        if (library == Library.CACHE
            && new ClusterSelection(environment, factory).distributesCache()) {
          continue;
        }
        if ((library == Library.POSTGRESQL || library == Library.JDBC)
            && !Binder.get(environment)
                .bind("trimaran.events.postgresql.enabled", Boolean.class)
                .orElse(true)) {
          continue;
        }
        if (!ClassUtils.isPresent(library.type, factory.getBeanClassLoader())) {
          properties.forEach(library::reject);
        }
      }
    };
  }
}
