package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cache stays within its share of the heap, regardless of its memory limit and its clients. */
@Tag("slow")
final class HeapTest {

  private static final long HEAP = 64 << 20;

  private static RunningCache start(long maxMemory, String policy) throws IOException {
    return RunningCache.startWithHeap(HEAP, new CacheConfig.Memory(maxMemory, policy, 16));
  }

  @ParameterizedTest
  @CsvSource({
    "0, SET k%d %s, 100000",
    "1073741824, SET k%d %s, 3000",
    "0, SET k%d %s, 2000000",
    "0, RPUSH list %s%d, 9000",
    "0, HSET h%d field %s, 500",
    "0, APPEND text %s%d, 50000",
  })
  void writesThatExceedTheHeapAreRejectedWithOom(long limit, String request, int size)
      throws IOException {
    String value = "x".repeat(size);
    try (RunningCache node = start(limit, "noeviction");
        PlainClient client = new PlainClient(node.address())) {
      String reply = "";
      for (int i = 0; !reply.startsWith("-"); i++) {
        assertThat((long) i * size).isLessThan(HEAP);
        reply = client.ask(bulks(request.replace("%d", "" + i).replace("%s", value)));
      }
      assertThat(reply).startsWith("-OOM command not allowed when used memory > 'maxmemory'.");
      assertThat(client.ask("EXISTS k1 list h1 text")).isEqualTo(":1");
      assertThat(client.ask("FLUSHALL")).isEqualTo("+OK");
      assertThat(client.ask(bulks("SET k " + value))).isEqualTo("+OK");
    }
  }

  /** Encodes a request as a RESP array, which avoids the length limit of inline commands. */
  private static String bulks(String words) {
    String[] all = words.split(" ");
    StringBuilder request = new StringBuilder("*" + all.length);
    for (String word : all) {
      request.append("\r\n$").append(word.length()).append("\r\n").append(word);
    }
    return request.toString();
  }

  @Test
  void anEvictionPolicyKeepsWritesWithinTheHeap() throws IOException {
    String value = "x".repeat(50_000);
    try (RunningCache node = start(0, "allkeys-lru");
        PlainClient client = new PlainClient(node.address())) {
      for (int i = 0; i < 2 * HEAP / value.length(); i++) {
        assertThat(client.ask("SET k" + i + " " + value)).isEqualTo("+OK");
      }
      assertThat(client.text("INFO stats")).containsPattern("evicted_keys:[1-9]");
    }
  }

  @Test
  void incompleteRequestsCannotExhaustTheHeap() throws IOException {
    List<PlainClient> greedy = new ArrayList<>();
    try (RunningCache node = start(0, "noeviction");
        PlainClient client = new PlainClient(node.address())) {
      String half = "*2\r\n$4\r\nECHO\r\n$9000000\r\n" + "x".repeat(5_000_000);
      for (int i = 0; i < 20; i++) {
        PlainClient next = new PlainClient(node.address());
        greedy.add(next);
        next.send(half);
        assertThat(client.ask("SET k v")).isEqualTo("+OK");
      }
      for (PlainClient each : greedy.subList(10, 20)) {
        each.send("x".repeat(4_000_000 - 2));
      }
      // A request that did not fit has been skipped, and its connection remains usable.
      assertThat(greedy.get(10).line()).startsWith("-OOM the request does not fit");
      assertThat(greedy.get(10).ask("PING")).isEqualTo("+PONG");
    } finally {
      for (PlainClient each : greedy) {
        each.close();
      }
    }
  }

  /** A client that uses too much memory may be disconnected while it is still writing. */
  private static String askOrGone(PlainClient client, String request) throws IOException {
    try {
      return client.ask(request);
    } catch (SocketException e) {
      return "gone";
    }
  }

  @Test
  void openTransactionsCannotExhaustTheHeap() throws IOException {
    String request = bulks("SET k " + "x".repeat(1_000_000));
    List<PlainClient> greedy = new ArrayList<>();
    try (RunningCache node = start(0, "noeviction");
        PlainClient client = new PlainClient(node.address())) {
      for (int i = 0; i < 10; i++) {
        PlainClient next = new PlainClient(node.address());
        greedy.add(next);
        String reply = next.ask("MULTI");
        for (int queued = 0; queued < 8 && reply.startsWith("+"); queued++) {
          reply = askOrGone(next, request);
        }
        assertThat(client.ask("SET k v")).isEqualTo("+OK");
      }
      Await.asserted(() -> {
        long queued =
            Pattern.compile(" multi-mem=(\\d+)")
                .matcher(client.text("CLIENT LIST"))
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
        assertThat(queued).isBetween(1L, HEAP / 2);
      });
    } finally {
      for (PlainClient each : greedy) {
        each.close();
      }
    }
  }

  @Test
  void anOversizedValueIsRejectedByItsDeclaredLength() throws IOException {
    try (RunningCache node = start(0, "noeviction");
        PlainClient client = new PlainClient(node.address())) {
      assertThat(client.ask("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$30000000"))
          .isEqualTo("-ERR Protocol error: invalid bulk length");
    }
  }
}
