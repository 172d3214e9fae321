package dev.trimaran.operations.connection.kv;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.GrpcLogin;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.GrpcChannels;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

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
  public <R> R execute(Function<KvClient, CompletableFuture<R>> request) {
    return execute(true, request);
  }

  /**
   * Like {@link #execute(Function)}.
   *
   * @param needsLeader false if a node that knows no leader should respond too
   */
  public <R> R execute(boolean needsLeader, Function<KvClient, CompletableFuture<R>> request) {
    try (KvClient client = needsLeader ? openRequiringLeader() : open()) {
      return KvClient.join(request.apply(client));
    } catch (KvException e) {
      if (e.kind() == KvException.Kind.REFUSED && !e.definite()) {
        throw error(e)
            .withHint("the write that exceeds the quota is applied, so check whether this one was");
      }
      if (e.kind() != KvException.Kind.NO_ANSWER && e.kind() != KvException.Kind.UNAVAILABLE) {
        throw error(e);
      }
      throw LeaderCheck.reason(config.addresses(), config.credentials())
          .map(reason -> RequestErrors.leaderless(e, reason))
          .orElseGet(() -> error(e));
    }
  }

  /**
   * Opens a client that uses plain frames where it can, and only nodes that know a leader. Pass its
   * failures to {@link #error}.
   */
  public KvClient openRequiringLeader() {
    return KvClient.connectRequiringLeader(
        clientConfig(), ClientConfigs.kvSecurity(config.credentials()));
  }

  /** Returns the client configuration with the endpoints and the timeout. */
  public KvClientConfig clientConfig() {
    return KvClientConfig.of(config.addresses()).withTimeout(config.timeout()).withoutWaiting();
  }

  /** Converts the exception from a failed request to the error to show the user. */
  public TrimaranException error(KvException failure) {
    return error(failure, config.addresses());
  }

  /** Like {@link #error(KvException)}, for a request that was sent to the given addresses. */
  public TrimaranException error(KvException failure, List<String> addresses) {
    return RequestErrors.of(failure, config, addresses);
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

    KvException failure = null;
    for (String address : config.addresses()) {
      ManagedChannel channel = GrpcChannels.builder(address, config.credentials()).build();
      try {
        return work.run(
            GrpcLogin.authorized(
                channel, GrpcLogin.token(channel, config.credentials(), config.timeout())));
      } catch (StatusException | StatusRuntimeException e) {
        KvException next = KvException.of(Status.fromThrowable(e), true);
        // The answer of a running node explains more than a refused connection to another node.
        if (failure == null || next.kind() != KvException.Kind.UNREACHABLE) {
          failure = next;
        }
      } finally {
        channel.shutdownNow();
      }
    }
    throw Objects.requireNonNull(failure);
  }
}
