package dev.trimaran.benchmarks.competitors;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/** A Spring Boot application whose class path and system properties select its cache. */
public final class SpringCaches implements Function<String, IntPredicate> {
  private static final int ITEMS = 20;

  /** Counts the calls that reach a cached method. Only one thread makes calls. */
  private static long loads;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableCaching
  static class Application {}

  public record Rate(String currency, long cents) implements Serializable {}

  public static class Item implements Serializable {
    public long id;
    public String name;
    public BigDecimal price;
    public LocalDate since;
    public Set<String> tags;
  }

  public static class Service {
    @Cacheable("rates")
    public Rate rate(int id) {
      loads++;
      return new Rate("EUR", id);
    }

    @Cacheable("items")
    public List<Item> items(int id) {
      loads++;
      List<Item> items = new ArrayList<>();
      for (int i = 0; i < ITEMS; i++) {
        var item = new Item();
        item.id = id + i;
        item.name = "item " + i;
        item.price = BigDecimal.valueOf(999 + i, 2);
        item.since = LocalDate.ofEpochDay(20_000 + i);
        item.tags = new HashSet<>(List.of("new", "tag" + i));
        items.add(item);
      }
      return items;
    }
  }

  private final CacheManager caches;
  private final Service service;

  public SpringCaches() {
    ApplicationContext context =
        new SpringApplicationBuilder(Application.class, Service.class)
            .web(WebApplicationType.NONE)
            .run();
    caches = context.getBean(CacheManager.class);
    service = context.getBean(Service.class);
    String expected = System.getProperty("bench.cache-manager");
    if (!caches.getClass().getSimpleName().equals(expected)) {
      throw new IllegalStateException("Spring selected " + caches + " instead of " + expected);
    }
    if (caches instanceof CaffeineCacheManager caffeine) {
      // Like the local cache, Caffeine evicts on the calling thread.
      caffeine.setCaffeine(Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run));
    }
  }

  @Override
  public IntPredicate apply(String value) {
    caches.getCacheNames().forEach(name -> caches.getCache(name).invalidate());
    boolean isList = value.equals("list");
    return id -> {
      long before = loads;
      if (isList ? !isListOf(id, service.items(id)) : service.rate(id).cents() != id) {
        throw new IllegalStateException("the cache returned a wrong " + value + " for " + id);
      }
      return loads == before;
    };
  }

  private static boolean isListOf(int id, List<Item> items) {
    return items.size() == ITEMS && items.getFirst().id == id && items.getLast().tags.size() == 2;
  }
}
