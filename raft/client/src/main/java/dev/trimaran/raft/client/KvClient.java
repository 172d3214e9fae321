package dev.trimaran.raft.client;

import com.google.protobuf.ByteString;
import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.reflect.ProtobufVersion;
import dev.trimaran.raft.client.NodeConnection.Method;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.CompactionResponse;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantResponse;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.LeaseLeasesResponse;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeResponse;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.etcd.MemberListResponse;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client for a cluster that uses the etcd v3 protocol. It is thread-safe.
 *
 * <pre>{@code
 * try (KvClient client = KvClient.connect(List.of("localhost:2379"))) {
 *   KvClient.join(client.put("greeting", "hello"));
 *   RangeResponse response = KvClient.join(client.get("greeting"));
 * }
 * }</pre>
 *
 * <p>Futures fail with {@link KvException}. They complete on network threads, so callbacks attached
 * to them must not block. Use {@link #join} to wait on your own thread.
 *
 * <p>If an endpoint does not respond, a read is retried at the next endpoint. A write is retried
 * only if the failed attempt definitely had no effect.
 *
 * <p>For TLS, client certificates and logins, see {@link KvSecurity}. If the TLS handshake fails at
 * every endpoint, a call fails immediately with {@link KvException.Kind#UNREACHABLE} and a message
 * that names the cause.
 */
public final class KvClient implements AutoCloseable {

  private final KvClientConfig config;
  private final Endpoints endpoints;
  private final Tokens tokens;
  private final Duration timeout;
  private final @Nullable Consumer<CompletableFuture<?>> repetitions;

  private KvClient(
      KvClient shared, Duration timeout, @Nullable Consumer<CompletableFuture<?>> repetitions) {
    this.config = shared.config;
    this.endpoints = shared.endpoints;
    this.tokens = shared.tokens;
    this.timeout = timeout;
    this.repetitions = repetitions;
  }

  private KvClient(
      KvClientConfig config,
      KvSecurity security,
      boolean requiresLeader,
      Map<String, DirectPort> local) {
    ProtobufVersion.check();
    this.config = config;
    this.timeout = config.timeout();
    this.repetitions = null;
    this.endpoints = new Endpoints(config, security, requiresLeader, local);
    this.tokens =
        new Tokens(
            endpoints,
            security.login,
            endpoints.size() > 1 ? config.attemptTimeout() : config.timeout());
  }

  /**
   * Creates a client with default settings for the given {@code host:port} endpoints. It connects
   * on first use.
   */
  public static KvClient connect(List<String> endpoints) {
    return connect(KvClientConfig.of(endpoints));
  }

  /** Creates a client with the given settings. It connects on first use. */
  public static KvClient connect(KvClientConfig config) {
    return connect(config, KvSecurity.none());
  }

  /**
   * Creates a client for a cluster that requires TLS or authentication. It connects and logs in on
   * first use.
   *
   * @throws java.io.UncheckedIOException if a certificate, key or revocation list cannot be used
   */
  public static KvClient connect(KvClientConfig config, KvSecurity security) {
    return new KvClient(config, security, false, Map.of());
  }

  /**
   * Creates a client that uses only nodes which are in contact with the leader. Calls and watches
   * leave a node that is partitioned or silent, and a silent connection is replaced. Without a
   * leader, even serializable reads fail.
   *
   * <p>Under load, the client moves to the leader. It uses plain frames instead of gRPC where a
   * node accepts them.
   */
  public static KvClient connectRequiringLeader(KvClientConfig config, KvSecurity security) {
    return connectRequiringLeader(config, security, Map.of());
  }

  /**
   * Also calls the servers in this JVM directly, which are given by their addresses.
   *
   * @hidden for Trimaran's own modules
   */
  public static KvClient connectRequiringLeader(
      KvClientConfig config, KvSecurity security, Map<String, DirectPort> local) {
    return new KvClient(config, security, true, local);
  }

  /**
   * Replaces the endpoints after a membership change. Running calls and watches switch when their
   * node fails.
   */
  public void setEndpoints(List<String> addresses) {
    endpoints.use(KvClientConfig.of(addresses));
  }

  /**
   * Returns a view of this client whose calls have another timeout. Closing the view closes the
   * client.
   */
  public KvClient withTimeout(Duration newTimeout) {
    return new KvClient(this, newTimeout, repetitions);
  }

  /**
   * Returns a view of this client for writes that may safely be applied several times, and late. It
   * repeats them after a lost reply, and on another node if their node is silent. The first
   * response counts.
   *
   * @param attempts receives the future result of each attempt before it is sent, and must not
   *     block
   */
  public KvClient repeatingWrites(Consumer<CompletableFuture<?>> attempts) {
    return new KvClient(this, timeout, Objects.requireNonNull(attempts, "attempts"));
  }

  /** Waits for a call and returns its result, or throws its {@link KvException}. */
  public static <T> T join(CompletableFuture<T> call) {
    try {
      return call.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof KvException failure) {
        throw failure;
      }
      throw e;
    }
  }

  /** Returns the UTF-8 encoding of {@code text}. */
  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /** Sets a key to a value, both encoded as UTF-8. */
  public CompletableFuture<PutResponse> put(String key, String value) {
    return put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
  }

  /** Sets a key with the options in the request. */
  public CompletableFuture<PutResponse> put(PutRequest request) {
    return call(KVGrpc.getPutMethod(), false, request);
  }

  /**
   * Performs a linearizable read of one key. The response has no {@code kvs} if the key does not
   * exist.
   */
  public CompletableFuture<RangeResponse> get(String key) {
    return range(RangeRequest.newBuilder().setKey(bytes(key)).build());
  }

  /** Reads a key or a range of keys. */
  public CompletableFuture<RangeResponse> range(RangeRequest request) {
    return call(KVGrpc.getRangeMethod(), true, request);
  }

  /** Deletes a key or a range of keys. */
  public CompletableFuture<DeleteRangeResponse> delete(DeleteRangeRequest request) {
    return call(KVGrpc.getDeleteRangeMethod(), false, request);
  }

  /** Executes a transaction atomically. */
  public CompletableFuture<TxnResponse> txn(TxnRequest request) {
    boolean onlyReads =
        request.getCompareCount() == 0
            && request.getSuccessCount() > 0
            && request.getSuccessList().stream().allMatch(RequestOp::hasRequestRange);
    return call(KVGrpc.getTxnMethod(), onlyReads, request);
  }

  /** Discards the history of all keys before the revision given in the request. */
  public CompletableFuture<CompactionResponse> compact(CompactionRequest request) {
    return call(KVGrpc.getCompactMethod(), false, request);
  }

  /**
   * Starts a watch. If its endpoint fails, the watch resumes at another endpoint without losing or
   * repeating events. The only exception is a watch that requests fragmented responses, which may
   * repeat events; see {@link Watch}.
   *
   * @return the watch; closing it stops the delivery of events
   */
  public Watch watch(WatchCreateRequest request, WatchListener listener) {
    Watch watch = new Watch(endpoints, tokens, request, listener);
    watch.open();
    return watch;
  }

  /** Creates a lease. */
  public CompletableFuture<LeaseGrantResponse> leaseGrant(LeaseGrantRequest request) {
    return call(LeaseGrpc.getLeaseGrantMethod(), false, request);
  }

  /** Revokes a lease and deletes the keys attached to it. */
  public CompletableFuture<LeaseRevokeResponse> leaseRevoke(LeaseRevokeRequest request) {
    return call(LeaseGrpc.getLeaseRevokeMethod(), false, request);
  }

  /** Returns the remaining TTL of a lease and, if requested, its keys. */
  public CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
      LeaseTimeToLiveRequest request) {
    return call(LeaseGrpc.getLeaseTimeToLiveMethod(), true, request);
  }

  /** Lists all leases. */
  public CompletableFuture<LeaseLeasesResponse> leases() {
    return call(LeaseGrpc.getLeaseLeasesMethod(), true, LeaseLeasesRequest.getDefaultInstance());
  }

  /** Renews a lease once. The TTL in the response is 0 if the lease does not exist. */
  public CompletableFuture<LeaseKeepAliveResponse> keepAlive(long lease) {
    return call(
        LeaseGrpc.getLeaseKeepAliveMethod(),
        true,
        LeaseKeepAliveRequest.newBuilder().setID(lease).build());
  }

  /** Lists the members of the cluster. */
  public CompletableFuture<MemberListResponse> members() {
    return call(ClusterGrpc.getMemberListMethod(), true, MemberListRequest.getDefaultInstance());
  }

  /**
   * Returns the status of one node. If the client has several endpoints, any of them may respond.
   */
  public CompletableFuture<StatusResponse> status() {
    return call(MaintenanceGrpc.getStatusMethod(), true, StatusRequest.getDefaultInstance());
  }

  private <Q, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> descriptor, boolean idempotent, Q request) {
    var method = new Method<>(descriptor, idempotent);
    return new UnaryCall<>(endpoints, tokens, config, method, request, timeout, repetitions)
        .start();
  }

  /** Cancels pending calls and closes the connections. */
  @Override
  public void close() {
    endpoints.close();
  }
}
