package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import dev.trimaran.testsupport.Await;
import java.util.List;

/** Membership changes. */
final class MemberFeatures {

  static final List<Feature> ALL =
      List.of(new Feature("membership changes", MemberFeatures::addAndRemove));

  /** The node that joins after the upgrade. */
  static final int JOINER = 4;

  private MemberFeatures() {}

  private static String unusedAddress() {
    return "127.0.0.1:" + FreePorts.pick();
  }

  /** Adds a member that never starts, and removes it through the event store's port. */
  private static Feature.Check addAndRemove(Clients node, String name) throws Exception {
    var add = AddMemberRequest.newBuilder().setName(name).addPeerAddresses(unusedAddress()).build();
    MembersGrpc.newBlockingStub(node.store()).add(add);
    try (Clients old = node.at(3)) {
      assertThat(state(old, name)).isEqualTo(MemberState.JOINING);
    }
    MembersGrpc.newBlockingStub(node.events())
        .remove(RemoveMemberRequest.newBuilder().setMember(name).build());
    node.await(name + " is removed", () -> state(node, name) == MemberState.REMOVED);
    return old -> {
      assertThat(state(old, name)).isEqualTo(MemberState.REMOVED);
      assertHasFounders(old);
    };
  }

  private static MemberState state(Clients node, String name) {
    var request = ListMembersRequest.newBuilder().setLinearizable(true).setIncludeRemoved(true);
    return MembersGrpc.newBlockingStub(node.store()).list(request.build()).getMembersList().stream()
        .filter(member -> member.getName().equals(name))
        .findAny()
        .orElseThrow()
        .getState();
  }

  private static void assertHasFounders(Clients node) {
    var request = MemberListRequest.newBuilder().setLinearizable(true).build();
    assertThat(ClusterGrpc.newBlockingStub(node.store()).memberList(request).getMembersList())
        .extracting(Member::getName)
        .containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  /** Replaces n3 with n4 in a cluster whose nodes have all been upgraded. */
  static void replaceThirdNode(ClusterUnderTest cluster, Program thisBuild) throws Exception {
    ClusterLayout layout = cluster.layout();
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
              .setName("n" + JOINER)
              .addPeerAddresses(layout.address(JOINER, Port.PEER))
              .setReplaces("n3")
              .build());
      layout.server(JOINER).start(layout.joiner(JOINER, thisBuild, List.of(1)));
      assertThat(layout.server(3).awaitExit(Await.TIMEOUT)).isZero();
      MixedReleaseIT.awaitReady(cluster);
      assertThat(members.list(list.toBuilder().setLinearizable(true).build()).getMembersList())
          .allMatch(member -> member.getState() == MemberState.VOTER)
          .extracting(ClusterMember::getName)
          .containsExactlyInAnyOrder("n1", "n2", "n4");
    }
  }
}
