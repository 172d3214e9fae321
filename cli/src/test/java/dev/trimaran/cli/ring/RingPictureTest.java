package dev.trimaran.cli.ring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.cache.RingReply;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RingPictureTest {

  private static List<Object> node(String name, String health) {
    return List.of("name", name, "state", "active", "health", health, "in-sets-of", 256L);
  }

  /**
   * The first node is the primary of the selected shards. The second node is the primary of the
   * remaining shards, which have no other replica.
   */
  private static String picture(String first, String second, IntPredicate chosen, boolean listed) {
    List<List<Object>> shards =
        IntStream.range(0, 256)
            .mapToObj(shard ->
                chosen.test(shard)
                    ? List.<Object>of("primary", first, "in-sync", List.of(second, first))
                    : List.<Object>of("primary", second, "in-sync", List.of(second)))
            .toList();
    List<Object> reply =
        List.of(
            "degraded",
            List.of(1L, 3L),
            "nodes",
            List.of(node(first, "alive"), node(second, "dead")),
            "vnodes",
            shards);
    var out = new ByteArrayOutputStream();
    new RingPrinter(new RingState(RingReply.of(reply)))
        .print(new PrintStream(out, true, UTF_8), listed);
    return out.toString(UTF_8).replace(System.lineSeparator(), "\n");
  }

  @Test
  void listsSlotRangesWhenThereAreFew() {
    assertThat(picture("n1", "n2", shard -> shard < 64, false))
        .containsPattern("0-4095 +n1 +n2\n4096-16383 +n2 +-\n")
        .contains("50 %")
        .contains("ring: 1 of 2 nodes alive; 256 shards: 0 unavailable, 2 under-replicated");
  }

  @Test
  void drawsManySlotRangesAsAMapUnlessAListIsRequested() {
    assertThat(picture("n1", "n2", shard -> shard % 2 == 0, false))
        .contains("1 = n1, 2 = n2", "primary  " + "12".repeat(32), "replica  " + "2.".repeat(32))
        .hasLineCount(15);
    assertThat(picture("east-1", "west-1", shard -> shard % 2 == 0, false))
        .contains("a = east-1, b = west-1");
    assertThat(picture("n1", "n2", shard -> shard % 2 == 0, true)).containsPattern("64-127 +n2");
  }
}
