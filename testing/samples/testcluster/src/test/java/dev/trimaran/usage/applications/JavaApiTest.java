package dev.trimaran.usage.applications;

import static dev.trimaran.usage.applications.Retries.eventually;
import static dev.trimaran.usage.applications.Retries.retry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A shop on Trimaran's Java API uses a lock, a watched map, a near cache and a registration. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JavaApiTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().cache().build();

  record Account(int cents, List<UUID> orders) {}

  private final Map<String, Account> displayed = new ConcurrentHashMap<>();
  private Trimaran trimaran;
  private DistributedMap<String, Account> accounts;
  private DistributedMap<String, String> instances;
  private DistributedCache<String, Integer> prices;

  @BeforeAll
  void start() {
    trimaran = Trimaran.connect(cluster.uri());
    instances = trimaran.map("instances", String.class, String.class);
    instances.register("shop-1", "ready");
    accounts = trimaran.map("accounts", String.class, Account.class);
    accounts.put("ann", new Account(100, List.of()));
    accounts.watch(
        change -> displayed.compute(change.key(), (key, old) -> change.value().orElse(null)));
    var options = CacheOptions.defaults().withNearCache(100, Duration.ofMinutes(10));
    prices = trimaran.cache("prices", String.class, Integer.class, options);
    prices.put("tea", 30);
  }

  @AfterAll
  void stop() {
    trimaran.close();
  }

  @EveryCallFails
  void chargesAnOrderOnce() {
    var order = UUID.randomUUID();

    retry(() -> buy("ann", "tea", order));

    Account account = cluster.withoutFaults(() -> accounts.get("ann").orElseThrow());
    assertThat(account.cents()).isEqualTo(70);
    eventually().until(() -> account.equals(displayed.get("ann")));
    assertThat(cluster.withoutFaults(() -> instances.get("shop-1"))).contains("ready");
  }

  boolean hasBug() {
    return false;
  }

  /** The shop relies on its lock alone, so a retry after an unknown outcome charges again. */
  static class WithBug extends JavaApiTest {
    @Override
    boolean hasBug() {
      return true;
    }
  }

  private void buy(String customer, String product, UUID order) {
    int price = prices.get(product).orElseThrow();
    try (var lock = trimaran.lock(customer).acquire(Duration.ofSeconds(30))) {
      Account account = accounts.get(customer).orElseThrow();
      if (hasBug() || !account.orders().contains(order)) {
        var orders = Stream.concat(account.orders().stream(), Stream.of(order)).toList();
        accounts.fencedBy(lock).put(customer, new Account(account.cents() - price, orders));
      }
    }
  }
}
