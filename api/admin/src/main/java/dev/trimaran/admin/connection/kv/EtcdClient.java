package dev.trimaran.admin.connection.kv;

import dev.trimaran.admin.connection.kv.GatewayRequest.NoGatewayException;
import dev.trimaran.base.retry.NodeSelector;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An etcd client that sends one request at a time. It first uses the JSON gateway (etcd's HTTP
 * interface), trying each endpoint once, in order, until one responds. A write is retried on the
 * next endpoint only if the failed attempt was certainly not applied.
 *
 * <p>The client falls back to gRPC if an endpoint has no gateway. It also falls back if the
 * endpoints are reachable but temporarily unable to serve the request, because the gRPC client
 * keeps retrying until the timeout.
 *
 * <p>If the credentials include a login, the client obtains a token before its first request, and
 * again if a later request is denied.
 */
public final class EtcdClient {

  private final KvClientConfig config;
  private final Credentials credentials;
  private final NodeSelector<String> nodes;

  /** The token to send, which may be empty, or null if the client must log in first. */
  private @Nullable String token;

  /** Creates a client that uses neither TLS nor a login. */
  public EtcdClient(KvClientConfig config) {
    this(config, Credentials.NONE);
  }

  /**
   * Creates a client for the {@code host:port} endpoints in the configuration.
   *
   * @throws dev.trimaran.client.failure.TrimaranException if a certificate file cannot be used
   */
  public EtcdClient(KvClientConfig config, Credentials credentials) {
    this.config = config;
    this.nodes = new NodeSelector<>(config::endpoints);
    this.credentials = credentials;
    if (credentials.usesTls()) {
      ClientConfigs.sslContext(credentials); // Reports an unusable file before the first request.
    }
    this.token = credentials.hasLogin() ? null : "";
  }

  /**
   * Sends a request and returns the response. The next call starts with the endpoint that
   * responded.
   *
   * @throws KvException if the call failed or its outcome is unknown
   */
  public EtcdMessage call(EtcdCall call, EtcdMessage request) {
    byte[] body = request.write();
    long deadline = System.nanoTime() + config.timeout().toNanos();
    @Nullable KvException failure = null;
    for (int i = 0; i < config.endpoints().size(); i++) {
      String endpoint = nodes.current().orElseThrow();
      try {
        return send(endpoint, call, body, deadline);
      } catch (NoGatewayException e) {
        if (e.isBadRequest && !credentials.usesTls() && TransportErrors.acceptsTls(endpoint)) {
          // The gRPC client would only see closed connections, and retry until the timeout.
          throw KvException.of(Status.UNAVAILABLE.withDescription("the port requires TLS"), true);
        }
        failure = null;
        break;
      } catch (KvException e) {
        if (!e.mayRetry()) {
          throw e;
        }
        boolean isReached = e.kind() != KvException.Kind.UNREACHABLE;
        failure = isReached || failure == null ? e : failure;
        nodes.markFailed(endpoint);
      }
    }
    Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
    boolean shouldGiveUp =
        !remaining.isPositive()
            || failure != null && failure.kind() == KvException.Kind.UNREACHABLE;
    if (failure != null && shouldGiveUp) {
      throw failure;
    }
    Duration rest = remaining.isPositive() ? remaining : Duration.ofMillis(1);
    return GrpcFallback.call(config.withTimeout(rest), credentials, call, request);
  }

  private EtcdMessage send(String endpoint, EtcdCall call, byte[] body, long deadline)
      throws NoGatewayException {
    if (token != null) {
      try {
        return post(endpoint, token, call, body, deadline);
      } catch (KvException e) {
        // A denied request had no effect, and the cause may be an expired token.
        if (e.kind() != KvException.Kind.DENIED || !credentials.hasLogin()) {
          throw e;
        }
      }
    }
    token = logIn(endpoint, deadline);
    return post(endpoint, token, call, body, deadline);
  }

  private String logIn(String endpoint, long deadline) throws NoGatewayException {
    EtcdMessage login =
        new EtcdMessage().with("name", credentials.user()).with("password", credentials.password());
    try {
      return post(endpoint, "", EtcdCall.AUTHENTICATE, login.write(), deadline).text("token");
    } catch (KvException e) {
      if (EtcdError.AUTH_DISABLED.matches(e)) {
        return "";
      }
      throw e;
    }
  }

  private EtcdMessage post(
      String endpoint, String authorization, EtcdCall call, byte[] body, long deadline)
      throws NoGatewayException {
    var gateway = new GatewayRequest.Gateway(endpoint, credentials, authorization);
    return GatewayRequest.send(gateway, call, body, timeout(call, deadline));
  }

  /** Returns the timeout for the next attempt, in milliseconds. */
  private int timeout(EtcdCall call, long deadline) {
    long remaining = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    boolean canTryAnotherEndpoint = call.isSafeToRetry() && config.endpoints().size() > 1;
    long max = canTryAnotherEndpoint ? config.attemptTimeout().toMillis() : Integer.MAX_VALUE;
    return (int) Math.clamp(remaining, 1, max);
  }
}
