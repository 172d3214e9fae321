package dev.trimaran.raft.client;

import dev.trimaran.base.Durations;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.AuthenticateResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Obtains and renews the token with which a client authenticates. A token is valid at all
 * endpoints. This class is thread-safe.
 *
 * <p>Checking a password is deliberately slow, so all calls that need a token from the same
 * endpoint share one login.
 */
final class Tokens {

  /** The token of a client without a login, or of a cluster whose authentication is disabled. */
  static final String NONE = "";

  private static final String AUTH_DISABLED = "etcdserver: authentication is not enabled";

  private final Endpoints endpoints;
  private final Optional<KvSecurity.Login> login;
  private final Duration timeout;

  /** The token to send, or null if the client must log in first. */
  private final AtomicReference<@Nullable String> current = new AtomicReference<>();

  /** The most recent login at each endpoint, by endpoint index. Guarded by this. */
  private final Map<Integer, CompletableFuture<String>> logins = new HashMap<>();

  /**
   * Creates a source of tokens.
   *
   * @param timeout the timeout of one login at one endpoint
   */
  Tokens(Endpoints endpoints, Optional<KvSecurity.Login> login, Duration timeout) {
    this.endpoints = endpoints;
    this.login = login;
    this.timeout = timeout;
    current.set(login.isEmpty() ? NONE : null);
  }

  /** Returns the token to send, or null if the caller must call {@link #logIn} first. */
  @Nullable String current() {
    return current.get();
  }

  /** Logs in at an endpoint. The future fails with a {@link KvException}. */
  CompletableFuture<String> logIn(int endpoint) {
    CompletableFuture<String> token = new CompletableFuture<>();
    synchronized (this) {
      CompletableFuture<String> pending = logins.get(endpoint);
      if (pending != null && !pending.isDone()) {
        return pending;
      }
      logins.put(endpoint, token);
    }
    KvSecurity.Login user = login.orElseThrow();
    var reply = new CompletableFuture<AuthenticateResponse>();
    var _ =
        reply.whenComplete((response, thrown) -> {
          if (thrown == null || AUTH_DISABLED.equals(thrown.getMessage())) {
            String value = thrown == null ? response.getToken() : NONE;
            current.set(value);
            token.complete(value);
          } else {
            token.completeExceptionally(thrown);
          }
        });
    var request =
        AuthenticateRequest.newBuilder().setName(user.user()).setPassword(user.password()).build();
    endpoints
        .node(endpoint)
        .send(
            new NodeConnection.Method<>(AuthGrpc.getAuthenticateMethod(), true),
            request,
            NONE,
            Durations.nanos(timeout),
            reply);
    return token;
  }

  /**
   * Discards a token with which a request was denied, so that the next request logs in again. Has
   * no effect if another call has already replaced the token.
   *
   * @return false if the client has no login, so that it cannot obtain another token
   */
  boolean discard(String token) {
    if (login.isPresent()) {
      current.compareAndSet(token, null);
    }
    return login.isPresent();
  }
}
