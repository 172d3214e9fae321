package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.core.ResolvableType;

/** The cache manager for the distributed cache. It checks its settings at startup. */
final class ClusterCaches implements CacheManager, SmartInitializingSingleton, DisposableBean {
  private static final long DEFAULT_NEAR_CACHE_SIZE = 10_000;

  private record Opened(ClusterCache cache, ClusterValues values) {}

  private final Trimaran trimaran;
  private final ConfigurableListableBeanFactory beans;
  private final CachePolicy policy;
  private final CacheTypes types;
  private final Map<String, Opened> caches = new ConcurrentHashMap<>();

  ClusterCaches(Trimaran trimaran, CachePolicy policy, ConfigurableListableBeanFactory beans) {
    this.trimaran = trimaran;
    this.policy = policy;
    this.beans = beans;
    types = policy.types();
    policy.properties().caches().keySet().forEach(this::getCache);
    // Spring Boot registers meters only for the caches that exist when this bean is created.
    types.visit((name, declared) -> getCache(name));
  }

  @Override
  public void afterSingletonsInstantiated() {
    types.scan().forEach(name -> caches.computeIfAbsent(name, this::open).values().prepare());
  }

  @Override
  public ClusterCache getCache(String name) {
    return caches.computeIfAbsent(name, this::open).cache();
  }

  @Override
  public Collection<String> getCacheNames() {
    return List.copyOf(caches.keySet());
  }

  @Override
  public void destroy() {
    // Concurrently, so that the timeouts of an outage do not add up.
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      caches.values().forEach(opened -> threads.execute(opened.cache().stale::close));
    }
  }

  private Opened open(String name) {
    CacheProperties.One settings = policy.settings(name);
    if (settings != null && settings.type() != null) {
      types.declare(
          name,
          ResolvableType.forClass(settings.type()),
          "trimaran.cache.caches." + name + ".type");
    }
    var values = new ClusterValues(name, policy, beans);
    CacheOptions options = settings == null ? CacheOptions.defaults() : options(name, settings);
    Codec<String> keys = Codec.of(key -> key.getBytes(UTF_8), bytes -> new String(bytes, UTF_8));
    return new Opened(
        new ClusterCache(
            name,
            trimaran.cache(name, keys, new ClusterCache.Bytes(), options),
            trimaran.cache(name, Codec.of(String.class), values, options),
            values,
            policy),
        values);
  }

  private static CacheOptions options(String name, CacheProperties.One settings) {
    CacheOptions options =
        CacheOptions.defaults()
            .withReads(settings.quorumReads() ? CacheOptions.Reads.QUORUM : CacheOptions.Reads.ONE);
    CacheProperties.Near near = settings.nearCache();
    if (near == null) {
      return options;
    }
    String property = "caches." + name + ".near-cache";
    if (near.maxAge() == null) {
      throw CacheProperties.invalid(
          property, near, "set near-cache.max-age, which limits how stale a value can be");
    }
    try {
      return options.withNearCache(
          Objects.requireNonNullElse(near.maxEntries(), DEFAULT_NEAR_CACHE_SIZE), near.maxAge());
    } catch (TrimaranException e) {
      throw CacheProperties.invalid(property, near, String.valueOf(e.getMessage()));
    }
  }
}
