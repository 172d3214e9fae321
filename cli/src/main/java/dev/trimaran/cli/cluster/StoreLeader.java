package dev.trimaran.cli.cluster;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.kv.EndpointStatus;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/** Determines whether a node of a local cluster leads the key-value store. */
final class StoreLeader {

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
          answer.isLeader()
              ? OptionalLong.of(answer.status().number("raftTerm"))
              : OptionalLong.empty();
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
}
