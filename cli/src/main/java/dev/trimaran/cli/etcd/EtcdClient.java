package dev.trimaran.cli.etcd;

import dev.trimaran.cli.etcd.GatewayRequest.NoGatewayException;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An etcd client that sends one request at a time. It first uses the JSON gateway (etcd's HTTP
 * interface), trying each endpoint once, in order, until one responds. A write is retried on the
 * next endpoint only if the failed attempt was certainly not applied.
 *
 * <p>The client falls back to gRPC if an endpoint has no gateway. It also falls back if the
 * endpoints are reachable but temporarily unable to serve the request, because the gRPC client
 * keeps retrying until the timeout.
 */
public final class EtcdClient {

  private final KvClientConfig config;
  private int endpointIndex;

  public EtcdClient(KvClientConfig config) {
    this.config = config;
  }

  /**
   * Sends a request and returns the response. The next call starts with the endpoint that
   * responded.
   *
   * @throws KvException if the call failed or its outcome is unknown
   */
  public EtcdMessage call(EtcdCall call, EtcdMessage request) {
    List<String> endpoints = config.endpoints();
    byte[] body = request.write();
    long deadline = System.nanoTime() + config.timeout().toNanos();
    @Nullable KvException failure = null;
    for (int i = 0; i < endpoints.size(); i++) {
      try {
        return GatewayRequest.send(
            endpoints.get(endpointIndex), call, body, timeout(call, deadline));
      } catch (NoGatewayException _) {
        failure = null;
        break;
      } catch (KvException e) {
        if (!e.mayRetry()) {
          throw e;
        }
        boolean isReached = e.kind() != KvException.Kind.UNREACHABLE;
        failure = isReached || failure == null ? e : failure;
        endpointIndex = (endpointIndex + 1) % endpoints.size();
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
    return GrpcFallback.call(config.withTimeout(rest), call, request);
  }

  /** Returns the timeout for the next attempt, in milliseconds. */
  private int timeout(EtcdCall call, long deadline) {
    long remaining = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    boolean canTryAnotherEndpoint = call.isSafeToRetry() && config.endpoints().size() > 1;
    long max = canTryAnotherEndpoint ? config.attemptTimeout().toMillis() : Integer.MAX_VALUE;
    return (int) Math.clamp(remaining, 1, max);
  }
}
