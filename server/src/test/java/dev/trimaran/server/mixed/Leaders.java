package dev.trimaran.server.mixed;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MoveLeaderRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Transfers leadership with calls that every release supports. */
final class Leaders {

  private Leaders() {}

  /** Makes a node the leader of the key-value store and of the event store. */
  static void moveTo(ClusterUnderTest cluster, int node) throws Exception {
    try (Clients n1 = new Clients(cluster, 1);
        Clients n2 = new Clients(cluster, 2);
        Clients n3 = new Clients(cluster, 3)) {
      List<Clients> all = List.of(n1, n2, n3);
      Clients target = all.get(node - 1);
      for (Clients each : all) {
        var priority = SetNodePriorityReq.newBuilder().setPriority(each == target ? 1 : -1);
        OperationsGrpc.newBlockingStub(each.events()).setNodePriority(priority.build());
      }
      cluster.await("n" + node + " leads the key-value store", () -> leadsStore(target, all));
      cluster.await(
          "n" + node + " leads the event store", () -> leadsEvents(cluster.layout(), node, all));
    }
  }

  private static boolean leadsStore(Clients target, List<Clients> all) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(target.store()).status(StatusRequest.getDefaultInstance());
    long id = status.getHeader().getMemberId();
    if (status.getLeader() == id) {
      return true;
    }
    var move = MoveLeaderRequest.newBuilder().setTargetID(id).build();
    for (Clients each : all) {
      attempt(() -> MaintenanceGrpc.newBlockingStub(each.store()).moveLeader(move));
    }
    return false;
  }

  /** Returns whether every node's gossip names this leader, because clients may query any node. */
  private static boolean leadsEvents(ClusterLayout layout, int node, List<Clients> all) {
    boolean agreed = true;
    for (int other : layout.founders()) {
      Clients each = all.get(other - 1);
      List<Integer> leaders =
          GossipGrpc.newBlockingStub(each.events())
              .read(Empty.getDefaultInstance())
              .getMembersList()
              .stream()
              .filter(member -> member.getState() == MemberInfo.VNodeState.Leader)
              .map(member -> member.getHttpEndPoint().getPort())
              .toList();
      agreed &= leaders.equals(List.of(layout.port(node, Port.EVENTS)));
      if (other != node && leaders.contains(layout.port(other, Port.EVENTS))) {
        attempt(() ->
            OperationsGrpc.newBlockingStub(each.events()).resignNode(Empty.getDefaultInstance()));
      }
    }
    return agreed;
  }

  private static void attempt(Runnable transfer) {
    try {
      transfer.run();
    } catch (StatusRuntimeException e) {
      // That node is not the leader, or a transfer is in progress. The caller retries.
    }
  }
}
