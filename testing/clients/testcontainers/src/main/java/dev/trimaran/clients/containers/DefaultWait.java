package dev.trimaran.clients.containers;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.testcontainers.containers.GenericContainer;

/** Starts the image that the argument names as a cache, and sends it one command. */
final class DefaultWait {

  private DefaultWait() {}

  public static void main(String[] args) throws IOException {
    try (var cache = new GenericContainer<>(args[0])) {
      cache.withEnv("ALLOW_EMPTY_PASSWORD", "yes").withExposedPorts(6379).start();
      try (var socket = new Socket(cache.getHost(), cache.getFirstMappedPort())) {
        socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
        String reply = new String(socket.getInputStream().readNBytes(5), StandardCharsets.UTF_8);
        if (!reply.equals("+PONG")) {
          throw new AssertionError("expected +PONG, got " + reply);
        }
      }
    }
  }
}
