package dev.trimaran.raft.node.example;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.example.Tickets.Ticket;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NewMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts three nodes, adds a fourth and removes the first. */
public final class TicketCluster {

  private static final long CLUSTER_ID = 7;
  private static final String HOST = "127.0.0.1";

  private TicketCluster() {}

  /** Takes an empty directory and four free TCP ports. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    List<ClusterMember> first = new ArrayList<>();
    for (int n = 1; n <= 3; n++) {
      first.add(ClusterMember.founder(new NodeId(n), "n" + n, List.of(HOST + ":" + args[n])));
    }
    MemberList founders = MemberList.founding(first);

    try (Node n1 = Node.start(new NodeId(1), args[1], directory, founders);
        Node n2 = Node.start(new NodeId(2), args[2], directory, founders);
        Node n3 = Node.start(new NodeId(3), args[3], directory, founders)) {
      n1.members().await(list -> list.active().stream().allMatch(ClusterMember::hasStarted)).join();
      System.out.println("n1 took number " + n1.take());

      NodeId added = n2.members().add(NewMember.of("n4", HOST + ":" + args[4])).join().id();
      try (Node n4 = Node.start(added, args[4], directory, founders)) {
        n4.members().await(list -> list.voters().contains(added) && list.isSettled()).join();

        MemberList list = n3.members().remove(new NodeId(1)).join();
        System.out.println("members: " + list.active().stream().map(ClusterMember::name).toList());
        System.out.println("n4 took number " + n4.take());
      }
    }
  }

  /** One node. A real deployment runs each node in its own process. */
  private record Node(RealWorld world, RaftGroups groups, Membership members, RaftNode raft)
      implements AutoCloseable {

    static Node start(NodeId id, String port, Path parent, MemberList founders) throws IOException {
      var listen = new InetSocketAddress(HOST, Integer.parseInt(port));
      Path directory = parent.resolve(id.toString());
      var world = RealWorld.open(new RealWorldConfig(id, CLUSTER_ID, directory, listen, Map.of()));
      var groups = RaftGroups.open(world.world());
      try {
        var config = RaftNodeConfig.of(id, CLUSTER_ID, founders.voters());
        var members = Membership.start(groups, MembershipConfig.of(config, founders));
        return new Node(world, groups, members, groups.start(config, new Tickets()));
      } catch (IOException | RuntimeException e) {
        groups.close();
        world.close();
        throw e;
      }
    }

    long take() {
      return ((Ticket) raft.propose(new byte[0]).join()).number();
    }

    @Override
    public void close() {
      groups.close();
      world.close();
    }
  }
}
