package dev.trimaran.spring.cache;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The behavior that all caches of one manager share. */
record CachePolicy(CacheProperties properties, Binder binder, CacheTypes types) {

  static CachePolicy of(
      CacheProperties properties, ConfigurableListableBeanFactory beans, Environment environment) {
    properties.checkTimesToLive();
    if (properties.transactionAware()
        && !ClassUtils.isPresent(
            "org.springframework.transaction.TransactionManager", beans.getBeanClassLoader())) {
      throw CacheProperties.invalid(
          "transaction-aware", true, "add the dependency org.springframework:spring-tx");
    }
    return new CachePolicy(properties, Binder.get(environment), new CacheTypes(beans));
  }

  /**
   * Returns the settings of a cache. Case and punctuation do not count unless a name matches
   * exactly, because Spring changes both when it binds an environment variable.
   */
  CacheProperties.@Nullable One settings(String cache) {
    CacheProperties.One exact = properties.caches().get(cache);
    if (exact != null) {
      return exact;
    }
    String letters = dashed(cache).replace("-", "");
    for (var entry : properties.caches().entrySet()) {
      if (dashed(entry.getKey()).replace("-", "").equals(letters)) {
        return entry.getValue();
      }
    }
    return bind("caches." + dashed(cache));
  }

  /**
   * Finds variables such as {@code ..._EXCHANGE_RATES_TIME_TO_LIVE}, which Spring binds to no map
   * key.
   */
  private CacheProperties.@Nullable One bind(String property) {
    String name = "trimaran.cache." + property;
    CacheProperties.One found =
        ConfigurationPropertyName.isValid(name)
            ? binder.bind(name, CacheProperties.One.class).orElse(null)
            : null;
    CacheProperties.checkTtl(property + ".time-to-live", found == null ? null : found.timeToLive());
    return found;
  }

  private static String dashed(String name) {
    return name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[^\\p{L}\\p{N}]+", "-")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns null if the cache's entries do not expire. */
  @Nullable Duration ttl(String cache) {
    CacheProperties.One own = settings(cache);
    return own == null || own.timeToLive() == null ? properties.timeToLive() : own.timeToLive();
  }
}
