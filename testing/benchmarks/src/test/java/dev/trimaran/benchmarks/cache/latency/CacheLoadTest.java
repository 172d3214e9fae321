package dev.trimaran.benchmarks.cache.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import dev.trimaran.benchmarks.cache.latency.Request.Kind;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CacheLoadTest {

  private static final String HASH = "*2\r\n$4\r\ncart\r\n$5\r\n-a\r\nb\r\n";

  private final LoadGenerator generator = new LoadGenerator();
  private final List<ServerSocket> sockets = new ArrayList<>();
  private final InetSocketAddress[] primaries = new InetSocketAddress[Slots.COUNT];

  @AfterEach
  void stop() throws IOException {
    generator.close();
    for (ServerSocket socket : sockets) {
      socket.close();
    }
  }

  private static Request read(long dueNanos) {
    return new Request(Kind.READ, 42, dueNanos);
  }

  /** Starts a node that computes each reply from the request's key. */
  private InetSocketAddress node(UnaryOperator<String> reply) throws IOException {
    var socket = new ServerSocket(FreePorts.pick(), 1, InetAddress.getLoopbackAddress());
    sockets.add(socket);
    Thread.ofVirtual()
        .start(() -> {
          try (Socket peer = socket.accept()) {
            var in = new RespStream(peer.getInputStream());
            while (in.read(1, 100).getFirst() instanceof Reply.Array command) {
              String key = ((Reply.Bulk) command.elements().get(1)).text();
              peer.getOutputStream().write(reply.apply(key).getBytes(US_ASCII));
            }
          } catch (IOException _) {
            // The client has disconnected.
          }
        });
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  private CacheLoad client(InetSocketAddress node, LongFunction<Request> requests) {
    Arrays.fill(primaries, node);
    return new CacheLoad(generator, primaries, requests);
  }

  @Test
  void keepsItsScheduleWhileTheServerDoesNotRespond() throws Exception {
    var resumed = new CompletableFuture<String>();
    Queue<Long> dueTimes = new ConcurrentLinkedQueue<>();
    CacheLoad client =
        client(
            node(_ -> resumed.join()),
            due -> {
              dueTimes.add(due);
              return read(due);
            });

    LoadResult result =
        client.runOpenLoop(
            10_000,
            () -> {
              Await.until("more than a pipeline is waiting", () -> dueTimes.size() > 1_100);
              resumed.complete(HASH);
            });

    assertThat(result.good()).isEqualTo(dueTimes.size());
    List<Long> due = List.copyOf(dueTimes);
    assertThat(due.get(1_000) - due.getFirst()).isEqualTo(Duration.ofMillis(100).toNanos());
  }

  @Test
  void aLatencyCountsFromTheScheduledTime() throws Exception {
    long hour = Duration.ofHours(1).toNanos();

    LoadResult result = client(node(_ -> HASH), due -> read(due - hour)).runRequests(1);

    assertThat(result.millis(50)).isGreaterThan(60_000);
  }

  @Test
  void followsARedirectionAndRepeatsAPostponedRequest() throws Exception {
    Queue<String> replies = new ConcurrentLinkedQueue<>(List.of("-TRYAGAIN moving\r\n", HASH));
    InetSocketAddress target = node(_ -> replies.remove());
    InetSocketAddress source =
        node(key -> "-MOVED " + slot(key) + " 127.0.0.1:" + target.getPort() + "\r\n");

    LoadResult result = client(source, CacheLoadTest::read).runRequests(1);

    assertThat(result.good()).isOne();
    assertThat(replies).isEmpty();
    assertThat(primaries[slot("session:000000042")]).isEqualTo(target);
  }

  private static int slot(String key) {
    return Slots.of(key.getBytes(US_ASCII), 0, key.length());
  }

  @Test
  void countsRejectedRequestsAsErrors() throws Exception {
    LoadResult result = client(node(_ -> "-OOM no room\r\n"), CacheLoadTest::read).runRequests(3);

    assertThat(result.errors()).isEqualTo(3);
    assertThat(result.firstError()).isEqualTo("OOM no room");
  }

  @Test
  void countsRequestsToAnUnreachableNodeAsErrors() throws Exception {
    var nobody = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick());

    assertThat(client(nobody, CacheLoadTest::read).runRequests(3).errors()).isEqualTo(3);
  }
}
