package dev.trimaran.cli.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code trimaran status} shows what the cache's failovers are waiting for. */
final class RingWaitsTest {

  private static List<String> printed(Map<String, String> info) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CacheStatus.of("localhost:6379", info)
        .inRing()
        .orElseThrow()
        .health()
        .print(new PrintStream(bytes, true, UTF_8));
    return bytes.toString(UTF_8).lines().toList();
  }

  @Test
  void printsEachFailoverWaitOnItsOwnLineAfterTheSummary() {
    assertThat(printed(Map.of("ring_node", "n1", "ring_waiting", "0 waits for n2; 1 waits for n3")))
        .hasSize(3)
        .endsWith("0 waits for n2", "1 waits for n3");
  }

  @Test
  void aNodeOfAnEarlierReleaseReportsNoWaits() {
    assertThat(printed(Map.of("ring_node", "n1"))).hasSize(1);
  }
}
