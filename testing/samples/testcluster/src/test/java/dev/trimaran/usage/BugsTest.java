package dev.trimaran.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import io.etcd.jetcd.Client;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ReadStreamOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import redis.clients.jedis.Jedis;

/** The test of each application finds its bug and passes after the fix, in each of twenty runs. */
@Timeout(600)
@Tag("clients")
class BugsTest {

  private static final int RUNS = 20;

  private static boolean isFixed;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Charging | call 1, INCRBY balance 100: executed, reply lost: expected: 100 but was: 200",
        "Selling  | expected: 2",
        "Ordering | call 1, Append order-1: executed, reply lost: expected: 1 but was: 2"
      })
  void theVerdictIsAlwaysTheSame(String name, String failure) throws ClassNotFoundException {
    Class<?> test = Class.forName(BugsTest.class.getName() + "$" + name);
    for (int run = 0; run < RUNS; run++) {
      isFixed = false;
      assertThat(failures(test)).singleElement().asString().contains(failure);
      isFixed = true;
      assertThat(failures(test)).isEmpty();
    }
  }

  private static List<String> failures(Class<?> test) {
    var listener = new SummaryGeneratingListener();
    var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(test));
    LauncherFactory.create().execute(request.build(), listener);
    assertThat(listener.getSummary().getTestsStartedCount()).isPositive();
    return listener.getSummary().getFailures().stream()
        .map(each -> each.getException().toString())
        .toList();
  }

  static class Charging {

    @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

    @EveryCallFails
    void chargesExactlyOnce() {
      new Applications.Payments(cluster.redisUri(), isFixed).charge("payment-1", 100);
      try (var redis = new Jedis(cluster.redisUri())) {
        assertThat(Integer.parseInt(cluster.withoutFaults(() -> redis.get("balance"))))
            .isEqualTo(100);
      }
    }
  }

  static class Selling {

    @RegisterExtension
    static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().build();

    @Test
    void countsBothSales() {
      try (var etcd = Client.builder().endpoints(cluster.etcdEndpoints()).build()) {
        var stock = new Applications.Stock(etcd, isFixed);
        var isFirstAttempt = new AtomicBoolean(true);
        stock.sell(() -> {
          if (isFirstAttempt.getAndSet(false)) {
            cluster.expireLeases();
            stock.sell(() -> {});
          }
        });
        assertThat(stock.sold()).isEqualTo(2);
      }
    }
  }

  static class Ordering {

    @RegisterExtension
    static TrimaranCluster cluster = TrimaranCluster.builder().eventStore().build();

    @EveryCallFails(commands = "Append")
    void placesOneOrder() {
      var store =
          KurrentDBClient.create(
              KurrentDBConnectionString.parseOrThrow(cluster.kurrentConnectionString()));
      try {
        new Applications.Orders(store, isFixed).place("order-1");
        assertThat(store.readStream("order-1", ReadStreamOptions.get()).join().getEvents().size())
            .isEqualTo(1);
      } finally {
        store.shutdown().join();
      }
    }
  }
}
