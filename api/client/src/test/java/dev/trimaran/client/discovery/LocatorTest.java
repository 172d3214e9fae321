package dev.trimaran.client.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LocatorTest {
  @Test
  void skipsADeadSeedAndReportsANewMember() throws IOException {
    int port = FreePorts.pick();
    String seed = "127.0.0.1:" + port;
    String added = "127.0.0.1:" + FreePorts.pick();
    List<String> members = new CopyOnWriteArrayList<>(List.of(seed));
    HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    node.createContext(
        "/",
        exchange -> {
          var listed = members.stream().map("{\"clientURLs\":[\"http://%s\"]}"::formatted).toList();
          byte[] body = ("{\"header\":{},\"members\":" + listed + "}").getBytes(UTF_8);
          exchange.getRequestBody().readAllBytes();
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    var seeds =
        new ServiceConfig(
            List.of("127.0.0.1:" + FreePorts.pick(), seed), Credentials.NONE, Await.TIMEOUT);
    try (var locator = new Locator(Map.of(), Optional.of(seeds), Map.of())) {
      var moved = new CompletableFuture<ServiceConfig>();
      locator.onStoreMoved(moved::complete);
      assertThat(locator.locate(Service.KV).addresses()).startsWith(seed);
      members.add(added);
      Await.until("the new member is found", moved::isDone);
      assertThat(locator.locate(Service.KV).addresses()).contains(seed, added);
    } finally {
      node.stop(0);
    }
  }
}
