package dev.trimaran.admin.connection.kv;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The status reported by one endpoint, or the reason why it did not respond. */
public sealed interface EndpointStatus {

  /** The endpoint's response to a status request. */
  record Answer(EtcdMessage status) implements EndpointStatus {

    /** Returns the ID of the leader known to this endpoint, or 0 if it knows none. */
    public long leader() {
      return status.number("leader");
    }

    public long member() {
      return status.message("header").number("member_id");
    }

    public boolean isLeader() {
      return leader() != 0 && leader() == member();
    }
  }

  /** A failed status request. */
  record NoAnswer(KvException reason) implements EndpointStatus {}

  /** Requests the status of all endpoints concurrently. */
  static Map<String, EndpointStatus> ofEach(KvClientConfig config, Credentials credentials) {
    Map<String, CompletableFuture<EndpointStatus>> pending = new LinkedHashMap<>();
    for (String endpoint : config.endpoints()) {
      KvClientConfig one =
          KvClientConfig.of(List.of(endpoint)).withTimeout(config.timeout()).withoutWaiting();
      // Created on this thread, so that an unusable certificate file is reported to the caller.
      EtcdClient client = new EtcdClient(one, credentials);
      pending.put(
          endpoint,
          CompletableFuture.supplyAsync(
              () -> of(client), task -> Thread.ofPlatform().daemon().start(task)));
    }
    Map<String, EndpointStatus> statuses = new LinkedHashMap<>();
    pending.forEach((endpoint, status) -> statuses.put(endpoint, status.join()));
    return statuses;
  }

  private static EndpointStatus of(EtcdClient client) {
    try {
      return new Answer(client.call(EtcdCall.STATUS, new EtcdMessage()));
    } catch (KvException e) {
      return new NoAnswer(e);
    }
  }
}
