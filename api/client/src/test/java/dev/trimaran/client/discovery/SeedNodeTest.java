package dev.trimaran.client.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of addresses. No connection is made. */
class SeedNodeTest {

  private static SeedNode node(String askedAt, String cache) {
    var seeds = new ServiceConfig(List.of(askedAt), Credentials.NONE, Duration.ofSeconds(1));
    return new SeedNode(
        seeds,
        askedAt,
        Map.of("responder", "kv", "kv", List.of("0.0.0.0:2379"), "cache", List.of(cache)));
  }

  @ParameterizedTest
  @CsvSource({
    "db1:2379, 0.0.0.0:6379, db1:6379",
    "[fd00::1]:2379, [::]:6379, [fd00::1]:6379",
    "localhost:2379, 127.0.0.1:6379, 127.0.0.1:6379",
    "localhost:32000, db1:6379, db1:6379"
  })
  void choosesAnAddressThatTheClientCanReach(String askedAt, String advertised, String expected) {
    assertThat(node(askedAt, advertised).address(Service.CACHE)).isEqualTo(expected);
    assertThat(node(askedAt, advertised).address(Service.KV)).isEqualTo(askedAt);
  }

  @ParameterizedTest
  @CsvSource({
    "db1:2379, 127.0.0.1:6379",
    "localhost:32000, 0.0.0.0:6379",
    "localhost:32000, [::1]:6379",
    "db1:2379, db1:0"
  })
  void rejectsAnAddressThatMayBelongToAnotherServer(String askedAt, String advertised) {
    assertThatThrownBy(() -> node(askedAt, advertised).address(Service.CACHE))
        .hasMessageContaining("cannot be used from here");
  }
}
