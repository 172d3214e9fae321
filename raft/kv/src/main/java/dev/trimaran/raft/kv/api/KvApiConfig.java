package dev.trimaran.raft.kv.api;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.Member;
import java.util.List;

/**
 * The configuration of one node's API.
 *
 * @param clusterId the cluster ID reported in response headers
 * @param self the member ID reported in response headers
 * @param members the IDs and peer URLs of the initial cluster's members
 * @param version the etcd version whose behavior the API implements
 * @param limits the request and storage limits
 * @param retention how much history to keep
 */
public record KvApiConfig(
    long clusterId,
    NodeId self,
    List<Member> members,
    String version,
    ApiLimits limits,
    HistoryRetention retention) {

  public KvApiConfig {
    members = List.copyOf(members);
  }
}
