package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static final List<String> CONFIGURED = List.of("a:1");
  private static final byte[] HIGH_SLOT = "foo".getBytes(UTF_8);

  private final Routes routes = new Routes();

  private static RingReply ring(long version, String secondPrimary) {
    return new RingReply(
        Map.of(
            "version",
            version,
            "self",
            "a",
            "nodes",
            List.of(Map.of("name", "a", "plain", "a:1"), Map.of("name", "b", "plain", "b:1")),
            "vnodes",
            List.of(Map.of("primary", "a"), Map.of("primary", secondPrimary))));
  }

  @Test
  void choosesTheNewestPrimaryUnlessItHasFailed() {
    routes.update("a:1", ring(2, "b"));
    routes.update("a:1", ring(1, "a"));
    assertThat(routes.choose("bar".getBytes(UTF_8), CONFIGURED)).isEqualTo("a:1");
    assertThat(routes.choose(HIGH_SLOT, CONFIGURED)).isEqualTo("b:1");
    routes.markFailed("b:1");
    assertThat(routes.choose(HIGH_SLOT, CONFIGURED)).isEqualTo("a:1");
    routes.markFailed("a:1");
    assertThat(routes.choose(HIGH_SLOT, CONFIGURED)).isEqualTo("b:1");
  }

  @Test
  void ignoresAdvertisedAddressesBehindAForwardedPort() {
    routes.update("a:2", ring(1, "b"));
    assertThat(routes.nodes(List.of("a:2"))).containsExactly("a:2");
  }

  @Test
  void computesTheSlotsOfRedisCluster() {
    assertThat(
            Stream.of("123456789", "foo", "a{foo}{b}", "foo{}{bar}", "")
                .map(key -> HashSlots.of(key.getBytes(UTF_8))))
        .containsExactly(0x31c3, 12182, 12182, 8363, 0);
  }
}
