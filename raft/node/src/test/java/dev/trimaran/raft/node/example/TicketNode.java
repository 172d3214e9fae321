package dev.trimaran.raft.node.example;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.example.Tickets.Ticket;
import java.io.IOException;
import java.util.Set;

/** One node that hands out tickets, on real files and sockets. */
final class TicketNode implements AutoCloseable {

  private final Tickets tickets = new Tickets();
  private final RealWorld world;
  private final RaftNode node;

  TicketNode(RealWorldConfig where, Set<NodeId> voters) throws IOException {
    world = RealWorld.open(where);
    var config = RaftNodeConfig.of(where.self(), where.clusterId(), voters);
    node = RaftNode.start(world.world(), config, tickets);
  }

  /** Takes the next ticket. Works on any node. */
  long take() {
    return ((Ticket) node.propose(new byte[0]).join()).number();
  }

  /** Returns the last ticket issued by any node. The read is linearizable. */
  long last() {
    node.readIndex().join();
    return tickets.last();
  }

  @Override
  public void close() {
    node.close();
    world.close();
  }
}
