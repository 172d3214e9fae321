package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CollectorTest {
  private static final byte[] METRICS = "{\"run\":\"1\",\"t\":1,\"links\":\"\"}".getBytes(UTF_8);

  private final ByteArrayOutputStream feed = new ByteArrayOutputStream();

  /** The number of requests that the peer will still ignore. Below zero, it counts responses. */
  private final AtomicInteger unanswered = new AtomicInteger(3);

  @Test
  void recordsAnOutageOnlyAfterRepeatedTimeouts() throws IOException {
    var address = new HostPort("127.0.0.1", FreePorts.pick());
    HttpServer peer = startPeer(address);
    var config =
        new ServerConfig.Dashboard(
            address, new LinkedHashMap<>(Map.of("n2", address)), Optional.empty());
    var collector =
        new Collector(
            new DashboardDialer(Optional.empty(), PortTls.NONE, Optional.empty()),
            new DashboardNodes(config, "n1", null),
            (out, cursor) -> out.write(METRICS),
            null,
            1 << 20);
    var browser =
        new FutureTask<>(() -> {
          collector.feed(feed, Map.of(), false);
          return true;
        });
    Thread.startVirtualThread(browser);
    try {
      Await.until("the first response", () -> recordedHealth().contains("alive"));
      unanswered.set(1);
      Await.until("further responses", () -> unanswered.get() < -3);
      assertThat(recordedHealth()).containsExactly("alive");

      unanswered.set(Integer.MAX_VALUE);
      Await.asserted(() -> assertThat(recordedHealth()).containsExactly("alive", "silent"));

      peer.stop(0);
      Await.asserted(() -> assertThat(recordedHealth()).containsExactly("alive", "silent", "dead"));
    } finally {
      browser.cancel(true);
      peer.stop(0);
    }
  }

  private HttpServer startPeer(HostPort address) throws IOException {
    var peer = HttpServer.create(new InetSocketAddress(address.host(), address.port()), 0);
    peer.createContext(
        "/",
        exchange -> {
          if (unanswered.getAndDecrement() <= 0) {
            exchange.sendResponseHeaders(200, METRICS.length);
            exchange.getResponseBody().write(METRICS);
            exchange.close();
          }
        });
    peer.start();
    return peer;
  }

  private List<String> recordedHealth() {
    return feed.toString(UTF_8)
        .lines()
        .map(line -> Request.JSON.readTree(line.replaceFirst("^data: ", "")))
        .filter(event -> event.has("health") && event.path("node").asString().equals("n2"))
        .map(event -> event.path("health").asString())
        .toList();
  }
}
