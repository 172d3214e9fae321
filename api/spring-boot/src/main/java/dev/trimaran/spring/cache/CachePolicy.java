package dev.trimaran.spring.cache;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The behavior that all caches of one manager share.
 *
 * @param defaultTtl the TTL of a cache that sets none, or null if its entries do not expire
 */
record CachePolicy(CacheProperties properties, @Nullable Duration defaultTtl, CacheTypes types) {

  static CachePolicy of(
      CacheProperties properties, ConfigurableListableBeanFactory beans, Environment environment) {
    properties.checkTimesToLive();
    if (properties.transactionAware()
        && !ClassUtils.isPresent(
            "org.springframework.transaction.TransactionManager", beans.getBeanClassLoader())) {
      throw CacheProperties.invalid(
          "transaction-aware", true, "add the dependency org.springframework:spring-tx");
    }
    return new CachePolicy(
        properties,
        InheritedExpiry.defaultTtl(properties.timeToLive(), environment, beans),
        new CacheTypes(beans));
  }

  @Nullable Duration ttl(String cache) {
    CacheProperties.One own = properties.caches().get(cache);
    return own == null || own.timeToLive() == null ? defaultTtl : own.timeToLive();
  }
}
