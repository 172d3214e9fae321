package dev.trimaran.spring.cache;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import dev.trimaran.spring.lifecycle.BeanNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Finds the expiry that the application has configured for Caffeine or Redis, so that switching the
 * cache does not keep entries forever. It warns about the settings that have no effect here.
 */
final class InheritedExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(InheritedExpiry.class);
  private static final String SPEC = "spring.cache.caffeine.spec";
  private static final String REDIS = "spring.cache.redis";
  private static final String CAFFEINE = "com.github.benmanes.caffeine.cache.";
  private static final List<String> UNUSED_BEANS =
      List.of(
          CAFFEINE + "CacheLoader",
          "javax.cache.configuration.Configuration",
          "org.infinispan.configuration.cache.ConfigurationBuilder",
          "org.springframework.cache.Cache");
  private static final List<String> UNUSED_CUSTOMIZERS =
      List.of(
          "CacheManagerCustomizer",
          "Cache2kBuilderCustomizer",
          "CouchbaseCacheManagerBuilderCustomizer",
          "JCacheManagerCustomizer",
          "RedisCacheManagerBuilderCustomizer");

  private final ConfigurableListableBeanFactory beans;
  private final List<Duration> ttls = new ArrayList<>();
  private final List<String> unused = new ArrayList<>();

  private InheritedExpiry(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Returns Trimaran's own setting if there is one, and otherwise the shortest inherited expiry.
   */
  static @Nullable Duration defaultTtl(
      @Nullable Duration own, Environment environment, ConfigurableListableBeanFactory beans) {
    var found = new InheritedExpiry(beans);
    found.readProperties(Binder.get(environment));
    found.readBeans();
    if (own == null) {
      ReplacedProvider.find(beans)
          .filter(ReplacedProvider::hidesExpiry)
          .ifPresent(
              provider -> found.unused.add("any expiry of the cache provider " + provider.type()));
    }
    if (!found.unused.isEmpty()) {
      LOG.warn(
          "Trimaran's cache does not apply these settings: {}."
              + " Use the trimaran.cache properties, such as trimaran.cache.time-to-live,"
              + " or set spring.cache.type to keep the other cache provider",
          String.join("; ", found.unused));
    }
    if (own != null || found.ttls.isEmpty()) {
      return own;
    }
    Duration shortest = Collections.min(found.ttls);
    LOG.info("Cached values expire after {}, as configured for Caffeine or Redis", shortest);
    return shortest.isPositive() ? shortest : Duration.ofMillis(1);
  }

  private void readProperties(Binder binder) {
    for (String option :
        StringUtils.tokenizeToStringArray(binder.bind(SPEC, String.class).orElse(""), ",")) {
      String[] parts = option.split("\\s*=\\s*", 2);
      if (parts[0].startsWith("expireAfter")) {
        try {
          ttls.add(DurationStyle.detectAndParse(parts[parts.length - 1]));
        } catch (IllegalArgumentException e) {
          throw new InvalidConfigurationPropertyValueException(
              SPEC, option, "write a duration such as 10m", e);
        }
      }
      if (parts[0].equals("expireAfterAccess")) {
        unused.add(option + " in " + SPEC + ", which is counted from the write instead");
      } else if (!parts[0].equals("expireAfterWrite") && !parts[0].equals("recordStats")) {
        unused.add(option + " in " + SPEC);
      }
    }
    binder.bind(REDIS + ".time-to-live", Duration.class).ifBound(this::addRedisTtl);
    Stream.of(
            REDIS + ".cache-null-values",
            REDIS + ".key-prefix",
            REDIS + ".use-key-prefix",
            "spring.cache.jcache.config",
            "spring.cache.infinispan.config",
            "spring.cache.couchbase.expiration")
        .filter(name -> binder.bind(name, String.class).isBound())
        .forEach(unused::add);
  }

  /** For Redis, zero means that entries do not expire. */
  private void addRedisTtl(@Nullable Object value) {
    if (value instanceof Duration ttl && ttl.isPositive()) {
      ttls.add(ttl);
    }
  }

  private void readBeans() {
    Stream.of(CAFFEINE + "Caffeine", CAFFEINE + "CaffeineSpec")
        .flatMap(this::beanNames)
        .forEach(name -> {
          ttls.addAll(CaffeineBeans.expiries(beans.getBean(name)));
          unused.add("the bean " + name + ", except for a fixed expiry");
        });
    beanNames("org.springframework.data.redis.cache.RedisCacheConfiguration")
        .forEach(name -> {
          Object function =
              requireNonNull(
                  new BeanWrapperImpl(beans.getBean(name)).getPropertyValue("ttlFunction"));
          // A fixed TTL is a record with one duration. Any other function depends on the entry.
          if (function instanceof Record fixed) {
            Stream.of(KeyText.components(fixed)).forEach(this::addRedisTtl);
          }
          unused.add("the bean " + name + ", except for a fixed TTL");
        });
    Stream<String> customizers =
        UNUSED_CUSTOMIZERS.stream()
            .flatMap(
                type -> Stream.of(ReplacedProvider.BOOT_3 + type, ReplacedProvider.BOOT_4 + type));
    Stream.concat(UNUSED_BEANS.stream(), customizers)
        .flatMap(this::beanNames)
        .forEach(name -> unused.add("the bean " + name));
  }

  private Stream<String> beanNames(String type) {
    return BeanNames.ofType(beans, type);
  }

  /** A separate class, so that Caffeine is loaded only when the application has it. */
  private static final class CaffeineBeans {
    @SuppressWarnings("unchecked") // The cache is built only to read its policy.
    static List<Duration> expiries(Object bean) {
      Caffeine<Object, Object> builder =
          bean instanceof CaffeineSpec spec ? Caffeine.from(spec) : (Caffeine<Object, Object>) bean;
      var policy = builder.build(key -> key).policy();
      return Stream.concat(policy.expireAfterWrite().stream(), policy.expireAfterAccess().stream())
          .map(expiry -> expiry.getExpiresAfter())
          .toList();
    }
  }
}
