package dev.trimaran.client.kv;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import io.grpc.Channel;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Sends requests to the key-value store or to etcd, and converts their failures. An instance holds
 * no socket, and is thread-safe.
 */
public final class KvConnection {

  private final ServiceConfig config;

  public KvConnection(ServiceConfig config) {
    this.config = config;
  }

  public ServiceConfig config() {
    return config;
  }

  /**
   * Sends one request and returns the response. A failure is thrown as a {@link TrimaranException}.
   */
  public EtcdMessage execute(EtcdCall call, EtcdMessage request) {
    try {
      return client().call(call, request);
    } catch (KvException e) {
      if (e.kind() != KvException.Kind.NO_ANSWER) {
        throw error(e);
      }
      throw LeaderCheck.reason(config.addresses(), config.credentials())
          .map(reason -> RequestErrors.leaderless(e, reason))
          .orElseGet(() -> error(e));
    }
  }

  /**
   * Returns a client that can send several requests. Pass any exception from the client to {@link
   * #error} to obtain the error to show the user.
   */
  public EtcdClient client() {
    return new EtcdClient(clientConfig(), config.credentials());
  }

  /** Returns the client configuration with the endpoints and the config.timeout(). */
  public KvClientConfig clientConfig() {
    return KvClientConfig.of(config.addresses()).withTimeout(config.timeout()).withoutWaiting();
  }

  /** Converts the exception from a failed request to the error to show the user. */
  public TrimaranException error(KvException failure) {
    return error(failure, config.addresses());
  }

  /** Like {@link #error(KvException)}, for a request that was sent to the given addresses. */
  public TrimaranException error(KvException failure, List<String> addresses) {
    boolean isConnectionFailure =
        failure.kind() == KvException.Kind.UNREACHABLE
            || failure.kind() == KvException.Kind.NO_ANSWER && failure.definite();
    return config.advise(
        (isConnectionFailure
                ? TransportErrors.of(addresses, config.credentials(), failure)
                : Optional.<TrimaranException>empty())
            .orElseGet(() -> RequestErrors.of(failure, addresses)));
  }

  /**
   * Opens a gRPC client, for watches and for many requests. Pass its failures to {@link #error}.
   */
  public KvClient open() {
    return ClientConfigs.kvClient(clientConfig(), config.credentials());
  }

  /** Work with gRPC stubs on a channel that is logged in to one node. */
  @FunctionalInterface
  public interface NodeWork<T> {
    T run(Channel channel) throws StatusException, IOException, InterruptedException;
  }

  /**
   * Runs idempotent work on each node in turn, until it succeeds. All requests of an attempt go to
   * the same node.
   *
   * @throws KvException if the work failed on all nodes; see {@link #error}
   */
  public <T> T onOneNode(NodeWork<T> work) throws IOException, InterruptedException {
    return GrpcLogin.onOneNode(config, work);
  }
}
