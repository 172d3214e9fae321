package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.admission.Admission;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpPortTest {

  private static final HttpLimits LIMITS = HttpLimits.DEFAULT.withMaxBodyBytes(3);

  private static HttpPort echo(HttpLimits limits) throws IOException {
    return HttpPort.openBlocking(
        new InetSocketAddress("127.0.0.1", 0),
        PortTls.NONE,
        limits,
        new Admission(MemoryAccount.forRoles()),
        exchange -> exchange.respond(200, "text/plain", exchange.body()));
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  @Test
  void truncatesALongBodyAndAnswersPipelinedRequestsInOrder() throws IOException {
    try (HttpPort port = echo(LIMITS);
        var socket = new Socket("127.0.0.1", port.address().getPort())) {
      send(
          socket,
          "POST / HTTP/1.1\r\nContent-Length: 8\r\n\r\nabcdefgh"
              + "POST / HTTP/1.0\r\nContent-Length: 2\r\n\r\nxy");
      assertThat(socket.getInputStream())
          .asString(UTF_8)
          .contains("\nabcdHTTP/1.1 200")
          .endsWith("\nxy");
    }
  }

  @Test
  void drainingFreesTheAddressAndFinishesOpenRequests() throws IOException {
    HttpPort port = echo(LIMITS);
    InetSocketAddress address = port.address();
    try (var socket = new Socket("127.0.0.1", address.getPort());
        var successor = new ServerSocket()) {
      send(socket, "POST / HTTP/1.1\r\nConnection: close\r\nExpect: 100-continue\r\n");
      send(socket, "Content-Length: 2\r\n\r\n");
      assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).endsWith("100");
      port.drain();
      successor.bind(address);
      send(socket, "xy");
      assertThat(socket.getInputStream()).asString(UTF_8).endsWith("\nxy");
    }
  }

  @Test
  void anEndlessRequestDoesNotExtendTheTimeout() throws IOException {
    try (HttpPort port = echo(LIMITS.withIdle(Duration.ofMillis(300)));
        var socket = new Socket("127.0.0.1", port.address().getPort())) {
      assertThatThrownBy(
              () -> {
                send(socket, "POST / HTTP/1.1\r\nContent-Length: 1000000000000\r\n\r\n");
                while (true) {
                  send(socket, "x");
                }
              })
          .isInstanceOf(SocketException.class);
    }
  }
}
