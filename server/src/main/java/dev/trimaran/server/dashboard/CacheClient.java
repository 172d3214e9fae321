package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Failure;
import dev.trimaran.server.cache.CacheServer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * The dashboard's client for this node's cache. Its connections are local, so they need no
 * certificate if the cache uses TLS, and they are reused. The cache forwards commands within its
 * cluster, so the client can also access keys that are stored on other nodes.
 */
final class CacheClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(6);
  private static final int MAX_IDLE_CONNECTIONS = 4;

  private final CacheServer cache;
  private final Optional<String> password;
  private final Queue<CacheConnection> idle = new ArrayBlockingQueue<>(MAX_IDLE_CONNECTIONS);

  CacheClient(CacheServer cache, Optional<String> password) {
    this.cache = cache;
    this.password = password;
    var _ = cache.stopped().whenComplete((result, failure) -> idle.forEach(CacheConnection::close));
  }

  /**
   * Borrows a connection. The connection is reset and authenticated again, so it has only the
   * access that a new connection would have, even after the cache's password has changed. The reset
   * also detects a closed connection before a write is sent on it.
   */
  Session open() throws RejectedRequestException {
    List<List<?>> greeting = new ArrayList<>();
    greeting.add(List.of("RESET"));
    password.ifPresent(secret -> greeting.add(List.of("AUTH", secret)));
    while (true) {
      CacheConnection reused = idle.poll();
      var session = new Session(reused == null ? connect() : reused);
      try {
        for (Reply reply : session.pipeline(greeting, 0)) {
          checked(reply);
        }
        return session;
      } catch (RejectedRequestException e) {
        session.connection.close();
        if (reused == null) {
          throw e;
        }
      }
    }
  }

  private CacheConnection connect() throws RejectedRequestException {
    try {
      Socket socket = cache.connectLocally(TIMEOUT);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.setTcpNoDelay(true);
      return new CacheConnection(socket);
    } catch (IOException e) {
      throw new RejectedRequestException(503, "cannot connect to the cache: " + e.getMessage());
    }
  }

  /** Returns the reply, or throws if the reply is an error. */
  static Reply checked(Reply reply) throws RejectedRequestException {
    if (reply instanceof Failure(String message)) {
      throw new RejectedRequestException(503, message);
    }
    return reply;
  }

  /** The use of a connection by one request. */
  final class Session implements AutoCloseable {

    private final CacheConnection connection;

    /** Whether replies are outstanding, which the next user would mistake for its own. */
    private boolean isBroken;

    private Session(CacheConnection connection) {
      this.connection = connection;
    }

    /** Runs a command, and keeps {@link Request#MAX_DISPLAYED_BYTES} of each string. */
    Reply call(Object... words) throws RejectedRequestException {
      return checked(pipeline(List.of(List.of(words)), Request.MAX_DISPLAYED_BYTES).getFirst());
    }

    /** Runs commands in one round trip. Errors are returned as replies. */
    List<Reply> pipeline(List<? extends List<?>> commands, int maxBytes)
        throws RejectedRequestException {
      try {
        isBroken = true;
        List<Reply> replies = connection.pipeline(commands, maxBytes);
        isBroken = false;
        return replies;
      } catch (IOException e) {
        throw new RejectedRequestException(
            503,
            "the cache did not reply (%s); if this was a write, it may or may not have been applied"
                .formatted(e.getMessage()));
      }
    }

    @Override
    public void close() {
      if (isBroken || !idle.offer(connection)) {
        connection.close();
      }
    }
  }
}
