package dev.trimaran.spring.cache;

import dev.trimaran.spring.lifecycle.BeanNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.Assert;

/**
 * Fails the start if the starter would replace a cache provider that the application has set up,
 * because the provider's expiry, limits and key comparison would be lost.
 */
final class ConfiguredProvider {
  /** Spring Boot selects these without any setup. Caffeine is a dependency of Trimaran's client. */
  private static final Set<String> DEFAULT_TYPES = Set.of("simple", "caffeine");

  private static final List<String> PROPERTIES =
      List.of(
          "spring.cache.caffeine.spec",
          "spring.cache.couchbase.expiration",
          "spring.cache.infinispan.config",
          "spring.cache.jcache.config",
          "spring.cache.jcache.provider",
          "spring.cache.redis.cache-null-values",
          "spring.cache.redis.key-prefix",
          "spring.cache.redis.time-to-live",
          "spring.cache.redis.use-key-prefix");
  private static final List<String> BEANS =
      List.of(
          "com.github.benmanes.caffeine.cache.CacheLoader",
          "com.github.benmanes.caffeine.cache.Caffeine",
          "com.github.benmanes.caffeine.cache.CaffeineSpec",
          "javax.cache.configuration.Configuration",
          "org.infinispan.configuration.cache.ConfigurationBuilder",
          "org.springframework.cache.Cache",
          "org.springframework.data.redis.cache.RedisCacheConfiguration");
  private static final List<String> CUSTOMIZERS =
      List.of(
          "CacheManagerCustomizer",
          "Cache2kBuilderCustomizer",
          "CouchbaseCacheManagerBuilderCustomizer",
          "JCacheManagerCustomizer",
          "RedisCacheManagerBuilderCustomizer");

  private ConfiguredProvider() {}

  /**
   * Requires a choice between the two caches, and a TTL in place of the provider's settings.
   *
   * @param type the provider that Spring Boot has selected, if its cache support is present
   */
  static void check(Optional<String> type, Binder binder, ConfigurableListableBeanFactory beans) {
    List<String> settings = settings(binder, beans);
    if (settings.isEmpty() && type.map(DEFAULT_TYPES::contains).orElse(true)) {
      return;
    }
    String provider =
        type.map(name -> "the cache provider " + name).orElse("another cache provider")
            + (settings.isEmpty() ? "" : " (" + String.join(", ", settings) + ")");
    CacheProperties own = binder.bindOrCreate("trimaran.cache", CacheProperties.class);
    Assert.state(
        own.replaceProvider(),
        """
        The application has set up %s, and Trimaran's cache would replace it. To keep the provider, set:
          spring.cache.type=%s
        Trimaran's cache ignores the provider's settings, such as its expiry, and compares keys with \
        equals, so 7L and "7" are different keys. To use it, set these, with your own TTL:
          trimaran.cache.replace-provider=true
          trimaran.cache.time-to-live=10m\
        """
            .formatted(provider, type.orElse("PROVIDER")));
    Assert.state(
        settings.isEmpty() || own.timeToLive() != null,
        "Trimaran's cache ignores the settings of "
            + provider
            + ", so its entries would never expire. Remove those settings, or set a TTL, as in"
            + " trimaran.cache.time-to-live=10m");
  }

  private static List<String> settings(Binder binder, ConfigurableListableBeanFactory beans) {
    Stream<String> customizers =
        CUSTOMIZERS.stream().map(type -> ReplacedProvider.BOOT_PACKAGE + type);
    return Stream.concat(
            PROPERTIES.stream().filter(name -> binder.bind(name, String.class).isBound()),
            Stream.concat(BEANS.stream(), customizers)
                .flatMap(type -> BeanNames.ofType(beans, type))
                .map(name -> "the bean " + name))
        .toList();
  }
}
