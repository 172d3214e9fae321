package org.example.shop;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.events.EventHandler;
import dev.trimaran.spring.job.JobRun;
import dev.trimaran.spring.job.OncePerCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The Java API and the Spring Boot starter, as clients of an embedded member. */
class MemberTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final AtomicInteger LOOKUPS = new AtomicInteger();
  private static final CompletableFuture<String> MAILED = new CompletableFuture<>();
  private static final CompletableFuture<JobRun> REPORTED = new CompletableFuture<>();

  private static EmbeddedMember member;

  record Price(String article, BigDecimal amount) {}

  private static final Price TEA = new Price("tea", new BigDecimal("4.90"));

  static class Prices {
    @Cacheable(value = "quotes", sync = true)
    public Price of(String article) {
      LOOKUPS.incrementAndGet();
      return TEA;
    }
  }

  static class Office {
    @EventHandler("mail")
    void send(OrderEvent.Packed packed, HandlerCall call) {
      MAILED.complete(call.stream());
    }

    @OncePerCluster("report")
    @Scheduled(fixedRateString = "1s")
    public void report() {
      REPORTED.complete(JobRun.current());
    }
  }

  @EnableAutoConfiguration
  @EnableCaching
  @EnableScheduling
  static class Shop {
    @Bean
    JsonEvents events() {
      return OrdersTest.EVENTS;
    }

    @Bean
    Prices prices() {
      return new Prices();
    }

    @Bean
    Office office() {
      return new Office();
    }
  }

  @BeforeAll
  static void start() {
    member = EmbeddedMember.builder().client(client -> client.timeout(TIMEOUT)).start();
    member.awaitReady(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  @Test
  void theClientHasMapsLocksCountersAndCaches() throws Exception {
    Trimaran trimaran = member.client();
    DistributedMap<String, Price> prices = trimaran.map("prices", String.class, Price.class);
    try (LockHandle lock = trimaran.lock("pricing").acquire(TIMEOUT)) {
      assertTrue(lock.isHeld());
      prices.fencedBy(lock).put("tea", TEA);
    }
    assertEquals(Optional.of(TEA), prices.get("tea"));
    assertEquals(1, trimaran.counter("visits").incrementAndGet());

    DistributedCache<Long, Price> offers = trimaran.cache("offers", Long.class, Price.class);
    assertEquals(TEA, offers.getOrLoad(7L, Duration.ofHours(1), _ -> TEA));
    assertEquals(Optional.of(TEA), offers.get(7L));
  }

  @Test
  void aCandidateIsElected() throws Exception {
    var token = new CompletableFuture<Long>();
    try (var _ =
        member.client().election("indexer").campaign("a", lock -> token.complete(lock.token()))) {
      assertTrue(token.get(2, MINUTES) > 0);
    }
  }

  @Test
  void theStarterRunsCachesHandlersAndJobsInTheCluster() throws Exception {
    try (var context =
        SpringApplication.run(
            Shop.class,
            "--spring.main.banner-mode=off",
            "--logging.level.root=warn",
            "--trimaran.cluster.uri=" + member.uri(),
            "--trimaran.cluster.timeout=2m",
            "--trimaran.cache.caches.quotes.time-to-live=1h",
            "--trimaran.cache.caches.quotes.near-cache.max-age=1m")) {
      Prices prices = context.getBean(Prices.class);
      assertEquals(prices.of("tea"), prices.of("tea"));
      assertEquals(1, LOOKUPS.get());
      assertEquals(
          Optional.of(TEA), member.client().cache("quotes", String.class, Price.class).get("tea"));

      context.getBean(EventStore.class).handle("order-1", OrdersTest.PACKING, "box");
      assertEquals("order-1", MAILED.get(2, MINUTES));
      assertNotNull(REPORTED.get(2, MINUTES).period());
    }
  }
}
