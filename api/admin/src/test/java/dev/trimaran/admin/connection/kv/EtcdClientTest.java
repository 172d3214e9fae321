package dev.trimaran.admin.connection.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the client against gateways that respond, reject, disconnect or time out. */
@Tag("slow")
class EtcdClientTest {

  private static final EtcdMessage PUT =
      new EtcdMessage().with("key", "k".getBytes(UTF_8)).with("value", "v".getBytes(UTF_8));

  /** The timeout for tests that may wait until it expires. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private static EtcdClient client(String... endpoints) {
    return client(Duration.ofSeconds(30), endpoints);
  }

  private static EtcdClient client(Duration timeout, String... endpoints) {
    return new EtcdClient(
        KvClientConfig.of(List.of(endpoints)).withTimeout(timeout).withoutWaiting());
  }

  /** Starts a gateway that returns the same response to every request. */
  private String gateway(int status, String answer) throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()), 0);
    server.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          requests.add(exchange.getRequestURI() + " " + body);
          byte[] bytes = answer.getBytes(UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    open.add(() -> server.stop(0));
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Handles an accepted connection. */
  private interface Behavior {
    void serve(Socket connection) throws IOException;
  }

  private String port(Behavior behavior) throws IOException {
    ServerSocket server = new ServerSocket(FreePorts.pick(), 9, InetAddress.getLoopbackAddress());
    open.add(server);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
              behavior.serve(connection);
            } catch (IOException ignored) {
              // The client has disconnected, or the test has finished.
            }
          }
        });
    return "127.0.0.1:" + server.getLocalPort();
  }

  private static String closedPort() {
    return "127.0.0.1:" + FreePorts.pick();
  }

  /** Reads the headers and body of a request, and sends 100 Continue if the client expects it. */
  private void take(Socket connection) throws IOException {
    InputStream in = connection.getInputStream();
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    if (head.indexOf("100-continue") >= 0) {
      connection.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
    }
    int length =
        Integer.parseInt(head.toString().replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
    requests.add(new String(in.readNBytes(length), UTF_8));
  }

  private static KvException failure(EtcdClient client, EtcdCall call) {
    try {
      client.call(call, PUT);
      throw new AssertionError("it succeeded");
    } catch (KvException e) {
      return e;
    }
  }

  @Test
  void encodesARequestAndDecodesItsResponse() throws IOException {
    String there =
        gateway(200, "{\"header\":{\"revision\":\"7\",\"member_id\":\"18446744073709551615\"}}");
    EtcdMessage response = client(there).call(EtcdCall.PUT, PUT);
    assertThat(response.message("header").number("revision")).isEqualTo(7);
    assertThat(response.message("header").number("member_id")).isEqualTo(-1);
    assertThat(requests).containsExactly("/v3/kv/put {\"key\":\"aw==\",\"value\":\"dg==\"}");
  }

  @Test
  void theResponseOfAStreamIsUnwrapped() throws IOException {
    String there = gateway(200, "{\"result\":{\"TTL\":\"60\"}}\n");
    assertThat(client(there).call(EtcdCall.KEEP_ALIVE, PUT).number("TTL")).isEqualTo(60);
  }

  @Test
  void reportsTheCodeAndMessageOfARejectedRequest() throws IOException {
    String text = "etcdserver: requested lease not found";
    String body = "{\"error\":\"" + text + "\",\"message\":\"" + text + "\",\"code\":5}";
    KvException refused =
        failure(client(gateway(404, body), gateway(200, "{}")), EtcdCall.LEASE_REVOKE);
    assertThat(refused.kind()).isEqualTo(KvException.Kind.REFUSED);
    assertThat(refused.code()).isEqualTo(io.grpc.Status.Code.NOT_FOUND);
    assertThat(refused.text()).isEqualTo(text);
    assertThat(requests).hasSize(1);
  }

  @Test
  void skipsAnUnreachableEndpoint() throws IOException {
    EtcdClient client = client(closedPort(), gateway(200, "{}"));
    client.call(EtcdCall.PUT, PUT);
    client.call(EtcdCall.PUT, PUT);
    assertThat(requests).hasSize(2);
  }

  @Test
  void retriesAPutOnAnotherNodeAfterANoLeaderError() throws IOException {
    String body =
        "{\"error\":\"etcdserver: no leader\",\"message\":\"etcdserver: no leader\",\"code\":14}";
    client(gateway(503, body), gateway(200, "{}")).call(EtcdCall.PUT, PUT);
    assertThat(requests).hasSize(2);
  }

  @Test
  void reportsADefiniteFailureIfAllEndpointsAreUnreachable() throws IOException {
    String gone = closedPort();
    KvException failure = failure(client(gone, gone), EtcdCall.PUT);
    assertThat(failure.kind()).isEqualTo(KvException.Kind.UNREACHABLE);
    assertThat(failure.definite()).isTrue();
    assertThat(failure.text()).contains("refused");
  }

  /** The server may have applied the put before it disconnected, so the client must not retry. */
  @Test
  void aPutWithoutAResponseIsSentOnce() throws IOException {
    KvException lost = failure(client(port(this::take), gateway(200, "{}")), EtcdCall.PUT);
    assertThat(lost.kind()).isEqualTo(KvException.Kind.NO_ANSWER);
    assertThat(lost.definite()).isFalse();
    assertThat(requests).hasSize(1);
  }

  @Test
  void aPutHasAnUnknownOutcomeAfterAProxyError() throws IOException {
    String answer = "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 4\r\n\r\noops";
    String proxy =
        port(connection -> {
          take(connection);
          connection.getOutputStream().write(answer.getBytes(UTF_8));
        });
    assertThat(failure(client(proxy, gateway(200, "{}")), EtcdCall.PUT).definite()).isFalse();
    assertThat(requests).hasSize(1);
  }

  @Test
  void aPutHasAnUnknownOutcomeAfterATimeout() throws IOException {
    String silent =
        port(connection -> {
          take(connection);
          connection.getInputStream().read();
        });
    KvException failure = failure(client(SHORT_TIMEOUT, silent), EtcdCall.PUT);
    assertThat(failure.definite()).isFalse();
    assertThat(failure.text()).contains("no response within");
  }

  @Test
  void retriesAReadOnAnotherNodeAfterATimeout() throws IOException {
    String silent = port(connection -> connection.getInputStream().readAllBytes());
    // The attempt timeout also applies to the gateway that responds.
    KvClientConfig config =
        KvClientConfig.of(List.of(silent, gateway(200, "{\"count\":\"1\"}")))
            .withTimeout(Duration.ofSeconds(30))
            .withAttemptTimeout(SHORT_TIMEOUT);
    assertThat(new EtcdClient(config).call(EtcdCall.RANGE, PUT).number("count")).isEqualTo(1);
  }

  /**
   * The body of the put is never requested, and no gRPC handshake completes, so nothing is sent.
   */
  @Test
  void aPutToAPortWithAnotherProtocolIsADefiniteFailure() throws IOException {
    String other = port(connection -> connection.getInputStream().read());
    assertThat(failure(client(SHORT_TIMEOUT, other), EtcdCall.PUT).definite()).isTrue();
    String page = gateway(404, "404 page not found");
    assertThatThrownBy(() -> client(SHORT_TIMEOUT, page).call(EtcdCall.PUT, PUT))
        .isInstanceOf(KvException.class);
    assertThat(requests).hasSize(1);
  }
}
