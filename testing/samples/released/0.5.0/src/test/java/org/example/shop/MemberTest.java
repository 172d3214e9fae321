package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.base.RequestFailure;
import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LocalCopy;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.spring.cluster.TrimaranBuilderCustomizer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.example.shop.OrderEvent.Method;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** The Java API and the Spring Boot starter, as clients of an embedded member. */
class MemberTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final AtomicInteger LOOKUPS = new AtomicInteger();

  private static EmbeddedMember member;

  record Price(String article, BigDecimal amount) {}

  private static final Price TEA = new Price("tea", new BigDecimal("4.90"));

  static class Prices {
    @Cacheable(value = "quotes", sync = true)
    public Price of(String article) {
      LOOKUPS.incrementAndGet();
      return TEA;
    }

    @Cacheable("quotes")
    public List<Price> all() {
      LOOKUPS.incrementAndGet();
      return List.of(TEA);
    }
  }

  @EnableAutoConfiguration
  @EnableCaching
  static class Shop {
    @Bean
    Prices prices() {
      return new Prices();
    }

    @Bean
    TrimaranBuilderCustomizer timeouts() {
      return client -> client.timeout(TIMEOUT).cacheTimeout(TIMEOUT);
    }
  }

  @BeforeAll
  static void start() {
    member =
        EmbeddedMember.builder()
            .client(client -> client.timeout(TIMEOUT).cacheTimeout(TIMEOUT))
            .start();
    member.awaitReady(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  @Test
  void aMapHasViewsAndStoresSealedTypes() throws Exception {
    DistributedMap<String, Method> methods =
        member.client().map("methods", String.class, Method.class);
    methods.asMap().put("ada", new Method.Invoice(30));
    try (LocalCopy<String, Method> copy = methods.localCopy()) {
      assertTrue(copy.awaitReady(TIMEOUT));
      assertEquals(Map.of("ada", new Method.Invoice(30)), copy.asMap());
    }
  }

  @Test
  void aValueThatWouldChangeIsRejected() {
    record Extras(Map<String, Object> values) {}
    var extras = member.client().map("extras", String.class, Extras.class);
    RequestFailure failure =
        assertThrows(
            TrimaranException.class, () -> extras.put("tea", new Extras(Map.of("grams", 7L))));
    assertTrue(failure.isDefinite());
    assertFalse(failure.isTransient());
  }

  @Test
  void aSpringCacheHoldsSeveralTypes() {
    try (var context =
        SpringApplication.run(
            Shop.class,
            "--spring.main.banner-mode=off",
            "--logging.level.root=warn",
            "--trimaran.cluster.uri=" + member.uri(),
            "--trimaran.cache.caches.quotes.time-to-live=1h")) {
      Prices prices = context.getBean(Prices.class);
      assertEquals(prices.of("tea"), prices.of("tea"));
      assertEquals(prices.all(), prices.all());
      assertEquals(2, LOOKUPS.get());
      KeyValueCache<String, Price> quotes =
          member.client().cache("quotes", String.class, Price.class);
      assertTrue(quotes.contains("tea"));
    }
  }
}
