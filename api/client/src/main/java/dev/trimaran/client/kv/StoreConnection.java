package dev.trimaran.client.kv;

import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects on first use, and follows changes of the addresses. This class is thread-safe. */
final class StoreConnection {
  private static final Duration MAX_ATTEMPT = Duration.ofSeconds(2);

  private record Connection(ServiceConfig config, KvClient client) {}

  final Supplier<ServiceConfig> location;
  final Duration timeout;
  final Map<String, DirectPort> local;
  final RequestCounts counts = new RequestCounts();
  final StoreHistory history = new StoreHistory();
  private final Duration attemptTimeout;
  private final Object connecting = new Object();
  private volatile @Nullable Connection connection;
  private volatile boolean isClosed;

  StoreConnection(
      Supplier<ServiceConfig> location, Duration timeout, Map<String, DirectPort> local) {
    this.local = local;
    this.location = location;
    this.timeout = timeout;
    Duration half = timeout.dividedBy(2);
    this.attemptTimeout = half.compareTo(MAX_ATTEMPT) < 0 ? half : MAX_ATTEMPT;
    if (!local.isEmpty()) {
      // Loads the first lock's classes now, while the caller would otherwise wait for its member.
      var _ = List.of(LeaseGrpc.getServiceDescriptor(), KVGrpc.getServiceDescriptor());
    }
  }

  KvClient client() {
    Connection known = connection;
    return !isClosed && known != null && known.config.equals(location.get())
        ? known.client
        : connect();
  }

  private KvClient connect() {
    ServiceConfig config = location.get();
    synchronized (connecting) {
      if (isClosed) {
        throw Store.closed();
      }
      Connection known = connection;
      KvClient client;
      if (known == null) {
        client =
            KvClient.connectRequiringLeader(
                KvClientConfig.of(config.addresses())
                    .withTimeout(timeout)
                    .withAttemptTimeout(attemptTimeout),
                ClientConfigs.kvSecurity(config.credentials()),
                local);
      } else {
        client = known.client;
        client.setEndpoints(config.addresses());
      }
      connection = new Connection(config, client);
      return client;
    }
  }

  /** Applies changed addresses now, for the sake of watches. Calls apply them anyway. */
  void refresh() {
    if (connection != null && !isClosed) {
      connect();
    }
  }

  /** Returns the settings of a connection that has been used. */
  ServiceConfig config() {
    return Objects.requireNonNull(connection).config;
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() {
    synchronized (connecting) {
      isClosed = true;
      Connection known = connection;
      if (known != null) {
        known.client.close();
      }
    }
  }
}
