package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.cache.TrimaranCaches;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** The Spring Boot starter. */
class SpringTest {

  static class Prices {
    private int lookups;

    @Cacheable("prices")
    public int of(String article) {
      return ++lookups;
    }
  }

  @EnableAutoConfiguration
  @EnableCaching
  static class Shop {
    @Bean
    JsonEvents events() {
      return OrdersTest.EVENTS;
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  @Test
  void theStarterProvidesAStoreAndACache(@TempDir Path directory) {
    try (var context =
        SpringApplication.run(
            Shop.class,
            "--spring.main.banner-mode=off",
            "--logging.level.root=warn",
            "--trimaran.events.directory=" + directory,
            "--trimaran.cache.max-size=16MB",
            "--trimaran.cache.time-to-live=10m",
            "--trimaran.cache.caches.prices.time-to-live=1h")) {
      EventStore store = context.getBean(EventStore.class);
      assertEquals(1, store.handle("order-1", OrdersTest.PACKING, "box").state());
      Prices prices = context.getBean(Prices.class);
      assertEquals(prices.of("tea"), prices.of("tea"));
      assertEquals(1, context.getBeansOfType(TrimaranCaches.class).size());
    }
  }
}
