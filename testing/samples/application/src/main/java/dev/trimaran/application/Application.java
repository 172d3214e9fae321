package dev.trimaran.application;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.raft.client.KvClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/**
 * Counts deposits in an event store, reads them in a table and through a cache, and keeps a text in
 * the cache and in a server's key-value store. Each step that is wrong ends it. The first argument
 * is the place of the event store, as is the second: it starts with one, then with the other.
 */
@SpringBootApplication
@EnableCaching
public class Application {

  private static final Duration SOON = Duration.ofSeconds(30);

  record Deposited(String account, int amount, Optional<String> by, Instant at) {}

  private static final Decider<Deposited, Integer, Deposited> ACCOUNT =
      Decider.of(0, (deposit, _) -> List.of(deposit), (sum, event) -> sum + event.amount());

  private static final Projection DEPOSITS =
      Projection.named("deposits")
          .schema("CREATE TABLE {deposits} (account VARCHAR(99), amount INTEGER)")
          .on(
              Deposited.class,
              (event, db) ->
                  db.update(
                      "INSERT INTO {deposits} VALUES (?, ?)", event.account(), event.amount()));

  public static void main(String[] args) {
    SpringApplication.run(Application.class, args[0], args[2]).close();
    SpringApplication.run(Application.class, args[1], args[2]).close();
    System.out.println("Spring Boot " + SpringBootVersion.getVersion() + ": fine");
  }

  @Bean
  JsonEvents events() {
    return JsonEvents.of(Deposited.class);
  }

  @Bean
  RunningProjection deposits(Projector projector) {
    return projector.async(DEPOSITS);
  }

  @Bean
  KvClient keys(@Value("${keys}") String server) {
    return KvClient.connect(List.of(server));
  }

  @Bean
  Cache<String, String> cache() throws IOException {
    return Cache.start(CacheSettings.ofStrings().withPort(0));
  }

  @Bean
  CommandLineRunner use(
      EventStore store, RunningProjection deposits, Accounts accounts, MeterRegistry meters) {
    return _ -> {
      String account = "account-" + SpringBootVersion.getVersion();
      store.handle(account, ACCOUNT, deposit(account, 100, Optional.of("ada")));
      var last = store.handle(account, ACCOUNT, deposit(account, 50, Optional.empty()));
      check(150, store.state(account, ACCOUNT));
      check(true, deposits.await(last.position(), SOON));
      check(150, accounts.balance(account));
      check(150, accounts.balance(account));
      check(1, accounts.lookups());
      check(1.0, meters.get("cache.gets").tag("result", "hit").functionCounter().count());
      check(0.0, meters.get("trimaran.projection.stuck").gauge().value());
    };
  }

  @Bean
  CommandLineRunner useHealth(HealthContributorRegistry all) {
    return _ -> {
      HealthIndicator eventLog = (HealthIndicator) all.getContributor("eventLog");
      check(Status.UP, eventLog.health().getStatus());
    };
  }

  @Bean
  CommandLineRunner useTexts(KvClient keys, Cache<String, String> cache) {
    return _ -> {
      cache.put("greeting", "hello");
      check("hello", cache.get("greeting").orElseThrow());
      KvClient.join(keys.put("greeting", "hello"));
      check("hello", KvClient.join(keys.get("greeting")).getKvs(0).getValue().toStringUtf8());
    };
  }

  private static Deposited deposit(String account, int amount, Optional<String> by) {
    return new Deposited(account, amount, by, Instant.now());
  }

  private static void check(Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException("expected " + expected + ", got " + actual);
    }
  }
}
