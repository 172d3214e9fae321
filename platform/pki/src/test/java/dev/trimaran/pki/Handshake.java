package dev.trimaran.pki;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Tls;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A handshake between two engines in memory, including the alerts and session tickets. */
final class Handshake {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int ROUNDS = 6;

  final End client;
  final End server;

  /** One side of the connection. */
  static final class End {
    final SSLEngine engine;
    private final ByteBuffer inbox = ByteBuffer.allocate(BUFFER_BYTES);
    private @Nullable SSLException failure;

    End(SSLEngine engine) {
      this.engine = engine;
    }

    SSLException failure() {
      return Objects.requireNonNull(failure, "the handshake succeeded");
    }

    private void exchange(End other) {
      ByteBuffer scratch = ByteBuffer.allocate(BUFFER_BYTES);
      for (boolean progress = true; progress; ) {
        try {
          progress = engine.wrap(ByteBuffer.allocate(0), other.inbox).bytesProduced() > 0;
          inbox.flip();
          try {
            progress |= failure == null && engine.unwrap(inbox, scratch).bytesConsumed() > 0;
          } finally {
            inbox.compact();
          }
          for (Runnable task; (task = engine.getDelegatedTask()) != null; progress = true) {
            task.run();
          }
        } catch (SSLException e) {
          progress = failure == null; // The next wrap sends the alert.
          failure = failure == null ? e : failure;
        }
      }
    }
  }

  Handshake(SSLEngine clientEngine, SSLEngine serverEngine) {
    client = new End(clientEngine);
    server = new End(serverEngine);
    for (int i = 0; i < ROUNDS; i++) {
      client.exchange(server);
      server.exchange(client);
    }
  }

  static Handshake mutual(Tls client, Tls server) {
    return new Handshake(
        client.clientEngine("localhost", 1), server.serverEngine(ClientAuth.REQUIRED));
  }

  boolean succeeded() {
    return Stream.of(client, server)
        .allMatch(
            end -> end.failure == null && !end.engine.getSession().getProtocol().equals("NONE"));
  }
}
