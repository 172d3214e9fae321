package dev.trimaran.operations.local.process;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.operations.connection.kv.EndpointStatus;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Determines whether a node of a local cluster leads the key-value store. */
public final class StoreLeader {

  private StoreLeader() {}

  /**
   * Returns the node's term if it is the leader. If the store requires a login for its status, as
   * after {@code etcdctl auth enable}, the node's metrics are used, which need no login.
   *
   * @param status the node's response to a status request
   */
  static OptionalLong term(
      Member member, EndpointStatus status, Credentials credentials, Duration timeout) {
    return switch (status) {
      case EndpointStatus.Answer answer ->
          answer.isLeader() ? OptionalLong.of(answer.status().getRaftTerm()) : OptionalLong.empty();
      case EndpointStatus.NoAnswer(KvException reason) ->
          reason.kind() == KvException.Kind.DENIED
              ? fromMetrics(member, credentials, timeout)
              : OptionalLong.empty();
    };
  }

  private static OptionalLong fromMetrics(
      Member member, Credentials credentials, Duration timeout) {
    var http = new HttpConnection(member.client(), credentials.withoutLogin(), timeout);
    try {
      String metrics = http.get("/metrics").body();
      return gauge(metrics, "etcd_server_is_leader") == 1
          ? OptionalLong.of(gauge(metrics, "trimaran_raft_term"))
          : OptionalLong.empty();
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }

  private static long gauge(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the node that reports itself as leader of the key-value store. If several nodes claim
   * to be the leader, returns the node with the highest term.
   */
  public static Optional<String> find(ClusterDirectory cluster) {
    return find(cluster, Duration.ofMillis(500));
  }

  public static Optional<String> find(ClusterDirectory cluster, Duration timeout) {

    List<Member> raftMembers = cluster.requireMembers().raftMembers();
    Credentials credentials = cluster.credentials(Service.KV);
    KvClientConfig all = KvClientConfig.of(raftMembers.stream().map(Member::client).toList());
    Map<String, EndpointStatus> statuses =
        EndpointStatus.ofEach(
            all.withTimeout(timeout),
            one -> KvClient.connectRequiringLeader(one, ClientConfigs.kvSecurity(credentials)));
    TreeMap<Long, String> leaders = new TreeMap<>();
    for (Member member : raftMembers) {
      EndpointStatus status = Objects.requireNonNull(statuses.get(member.client()));
      term(member, status, credentials, timeout)
          .ifPresent(term -> leaders.put(term, member.name()));
    }
    return Optional.ofNullable(leaders.lastEntry()).map(Map.Entry::getValue);
  }
}
