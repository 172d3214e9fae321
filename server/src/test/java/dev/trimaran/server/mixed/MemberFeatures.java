package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.client.members.MembersGrpc;
import io.grpc.Channel;
import java.util.List;

/** Membership changes, which must wait until the upgrade is complete. */
final class MemberFeatures {

  static final List<Feature> ALL =
      List.of(new Feature("membership changes are rejected", MemberFeatures::rejected));

  private MemberFeatures() {}

  private static Feature.Check rejected(Clients node, String name) {
    var add = AddMemberRequest.newBuilder().setName(name).addPeerAddresses("127.0.0.1:1").build();
    for (Channel port : List.of(node.store(), node.events())) {
      assertThatThrownBy(() -> MembersGrpc.newBlockingStub(port).add(add))
          .hasMessageContainingAll("FAILED_PRECONDITION", "release 0.3.0");
    }
    var etcdAdd = MemberAddRequest.newBuilder().addPeerURLs("http://127.0.0.1:1").build();
    assertThatThrownBy(() -> ClusterGrpc.newBlockingStub(node.store()).memberAdd(etcdAdd))
        .hasMessageContainingAll("FAILED_PRECONDITION", "release 0.3.0");
    assertHasFounders(node);
    return MemberFeatures::assertHasFounders;
  }

  private static void assertHasFounders(Clients node) {
    var request = MemberListRequest.newBuilder().setLinearizable(true).build();
    assertThat(ClusterGrpc.newBlockingStub(node.store()).memberList(request).getMembersList())
        .extracting(Member::getName)
        .containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  /** Replaces n3 with n4 in a cluster whose nodes have all been upgraded. */
  static void replaceThirdNode(MixedCluster cluster) throws Exception {
    try (Clients node = new Clients(cluster, 1)) {
      var members = MembersGrpc.newBlockingStub(node.store());
      var list = ListMembersRequest.getDefaultInstance();
      cluster.await(
          "all members have reported this release",
          () ->
              members.list(list).getMembersList().stream()
                  .noneMatch(member -> member.getRelease().isEmpty()));
      members.add(
          AddMemberRequest.newBuilder()
              .setName("n" + MixedCluster.JOINER)
              .addPeerAddresses(cluster.address(MixedCluster.JOINER, Port.PEER))
              .setReplaces("n3")
              .build());
      cluster.startJoiner();
      cluster.awaitRemoval(3);
      cluster.awaitReady();
      assertThat(members.list(list.toBuilder().setLinearizable(true).build()).getMembersList())
          .allMatch(member -> member.getState() == MemberState.VOTER)
          .extracting(ClusterMember::getName)
          .containsExactlyInAnyOrder("n1", "n2", "n4");
    }
  }
}
