package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When total client memory exceeds its limit, the largest client is disconnected. */
final class ClientMemoryTest {

  private static final int VALUE = 16 << 20;

  private RunningCache cache;
  private PlainClient other;
  private PlainClient slow;

  @BeforeEach
  void start() throws IOException {
    cache = RunningCache.start();
    other = new PlainClient(cache.address());
    slow = new PlainClient(cache.address());
    assertThat(slow.ask("CLIENT SETNAME slow")).isEqualTo("+OK");
    other.ask("SETRANGE k " + (VALUE - 1) + " x");
  }

  @AfterEach
  void stop() throws IOException {
    other.close();
    slow.close();
    cache.close();
  }

  private void limit(String name, String value) throws IOException {
    assertThat(other.ask("CONFIG SET " + name + " " + value)).isEqualTo("+OK");
  }

  private boolean isSlowThere() throws IOException {
    return other.text("CLIENT LIST").contains("name=slow");
  }

  private String evicted() throws IOException {
    return other
        .text("INFO stats")
        .lines()
        .filter(l -> l.startsWith("evicted_clients"))
        .toList()
        .getFirst();
  }

  @Test
  void onlyTheClientThatUsesTheMostMemoryIsEvicted() throws IOException {
    limit("maxmemory-clients", "4mb");
    slow.send("GET k");
    Await.until("the client is evicted", () -> !isSlowThere());
    assertThat(evicted()).isEqualTo("evicted_clients:1");
  }

  @Test
  void theClientMemoryLimitMayBeAPercentageOfMaxmemory() throws IOException {
    limit("maxmemory", "100mb");
    limit("maxmemory-clients", "5%");
    slow.send("GET k");
    Await.until("the client is evicted", () -> !isSlowThere());
    assertThat(evicted()).isEqualTo("evicted_clients:1");
  }

  @Test
  void queuedTransactionCommandsCountAsClientMemory() throws IOException {
    limit("maxmemory-clients", "4mb");
    assertThat(slow.ask("MULTI")).isEqualTo("+OK");
    String request = "SET key " + "x".repeat(50_000);
    for (int i = 0; i < 20; i++) {
      assertThat(slow.ask(request)).isEqualTo("+QUEUED");
    }
    assertThat(other.text("CLIENT LIST")).containsPattern("multi=20 .*multi-mem=10\\d{5} ");
    String[] more = new String[80];
    Arrays.fill(more, request);
    try {
      slow.send(more);
    } catch (SocketException closed) {
      // The server may evict the client before it has written all of its requests.
    }
    Await.until("the client is evicted", () -> !isSlowThere());
    assertThat(evicted()).isEqualTo("evicted_clients:1");
  }

  @Test
  void aNoEvictClientIsExemptFromTheClientMemoryLimit() throws IOException {
    assertThat(slow.ask("CLIENT NO-EVICT ON")).isEqualTo("+OK");
    slow.send("GET k");
    limit("maxmemory-clients", "4mb");
    other.ask("BLPOP nothing 0.5"); // Allows several checks of client memory to run.
    assertThat(isSlowThere()).isTrue();
    assertThat(evicted()).isEqualTo("evicted_clients:0");
    assertThat(slow.bulk(slow.line())).hasSize(VALUE);
  }

  @Test
  void invalidLimitsAreRejectedWithRedisErrorMessages() throws IOException {
    for (String refused : new String[] {"101%", "5x", "x%", "-1", "5.5%"}) {
      assertThat(other.ask("CONFIG SET maxmemory-clients " + refused))
          .startsWith("-ERR CONFIG SET failed (possibly related to argument 'maxmemory-clients')")
          .endsWith(
              refused.equals("101%")
                  ? "percentage argument must be less or equal to 100"
                  : "argument must be a memory or percent value");
    }
  }
}
