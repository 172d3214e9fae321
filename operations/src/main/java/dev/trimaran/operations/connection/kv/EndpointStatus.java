package dev.trimaran.operations.connection.kv;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.StatusResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The status reported by one endpoint, or the reason why it did not respond. */
public sealed interface EndpointStatus {

  /** The endpoint's response to a status request. */
  record Answer(StatusResponse status) implements EndpointStatus {

    /** Returns the ID of the leader known to this endpoint, or 0 if it knows none. */
    public long leader() {
      return status.getLeader();
    }

    public long member() {
      return status.getHeader().getMemberId();
    }

    public boolean isLeader() {
      return leader() != 0 && leader() == member();
    }
  }

  /** A failed status request. */
  record NoAnswer(KvException reason) implements EndpointStatus {}

  /** Requests the status of all endpoints concurrently, even of those that know no leader. */
  static Map<String, EndpointStatus> ofEach(KvClientConfig config, Credentials credentials) {
    return ofEach(config, one -> ClientConfigs.kvClient(one, credentials));
  }

  /** Requests the status of all endpoints concurrently, each with a client of its own. */
  static Map<String, EndpointStatus> ofEach(
      KvClientConfig config, Function<KvClientConfig, KvClient> connect) {
    Map<String, KvClient> clients = new LinkedHashMap<>();
    try {
      // All clients exist before the first timeout starts, because loading gRPC is slow.
      for (String endpoint : config.endpoints()) {
        KvClientConfig one =
            KvClientConfig.of(List.of(endpoint)).withTimeout(config.timeout()).withoutWaiting();
        clients.computeIfAbsent(endpoint, _ -> connect.apply(one));
      }
      Map<String, CompletableFuture<StatusResponse>> pending = new LinkedHashMap<>();
      clients.forEach((endpoint, client) -> pending.put(endpoint, client.status()));
      Map<String, EndpointStatus> statuses = new LinkedHashMap<>();
      pending.forEach((endpoint, call) -> statuses.put(endpoint, of(call)));
      return statuses;
    } finally {
      clients.values().forEach(KvClient::close);
    }
  }

  /** Waits for the result of a status request. */
  static EndpointStatus of(CompletableFuture<StatusResponse> call) {
    try {
      return new Answer(KvClient.join(call));
    } catch (KvException e) {
      return new NoAnswer(e);
    }
  }
}
