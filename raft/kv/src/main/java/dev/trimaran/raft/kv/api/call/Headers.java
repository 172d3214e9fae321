package dev.trimaran.raft.kv.api.call;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.node.RaftNode;

/** Builds the header of a reply: cluster, member, revision and term. */
public final class Headers {

  private final long clusterId;
  private final NodeId self;
  private final RaftNode node;

  public Headers(long clusterId, NodeId self, RaftNode node) {
    this.clusterId = clusterId;
    this.self = self;
    this.node = node;
  }

  public ResponseHeader at(long revision) {
    return ResponseHeader.newBuilder()
        .setClusterId(clusterId)
        .setMemberId(self.value())
        .setRevision(revision)
        .setRaftTerm(node.view().term())
        .build();
  }

  public NodeId self() {
    return self;
  }
}
