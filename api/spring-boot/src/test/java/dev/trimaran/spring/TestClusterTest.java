package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.testcluster.TrimaranCluster;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The starter's client connects to the test cluster, and keeps its session between tests. */
@SpringBootTest(
    properties = {
      "trimaran.cluster.redis=replaced by the test cluster",
      "trimaran.cluster.uri=embedded",
      "trimaran.cluster.embedded.name=shop-1",
      "trimaran.cluster.tls-ca=missing.pem"
    })
@Tag("slow")
class TestClusterTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().cache().build();

  @Configuration
  @EnableAutoConfiguration
  static class Application {
    @Bean
    ApplicationRunner start(Trimaran trimaran) {
      return arguments -> {
        trimaran.cache("prices", String.class, Integer.class).put("tea", 30);
        var elected = new CountDownLatch(1);
        trimaran
            .election("billing")
            .campaign(
                "shop-1",
                leadership -> {
                  elected.countDown();
                  new CountDownLatch(1).await();
                });
        elected.await();
      };
    }
  }

  @RepeatedTest(3)
  void startsFromTheRunnersData(@Autowired Trimaran trimaran) {
    var options = CacheOptions.defaults().withNearCache(100, Duration.ofMinutes(10));
    var prices = trimaran.cache("prices", String.class, Integer.class, options);
    assertThat(prices.get("tea")).contains(30);
    assertThat(trimaran.election("billing").leader()).contains("shop-1");

    // The next test must find neither this lock nor this entry of the near cache.
    assertThat(trimaran.lock("orders").acquire(Duration.ofSeconds(30)).isHeld()).isTrue();
    prices.put("tea", 40);
    assertThat(prices.get("tea")).contains(40);
  }
}
