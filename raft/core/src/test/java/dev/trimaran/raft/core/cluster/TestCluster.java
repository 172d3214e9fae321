package dev.trimaran.raft.core.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Nodes 1 to n and the network between them. */
public final class TestCluster {

  private final List<TestNode> nodes = new ArrayList<>();
  private final TestNetwork network = new TestNetwork();
  private final Observer observer;
  private final TestContext context;

  public TestCluster(int size, Settings settings, long seed, Observer observer) {
    this(size, settings, Retention.COMPACT, seed, observer);
  }

  public TestCluster(
      int size, Settings settings, Retention retention, long seed, Observer observer) {
    var ids = new TreeSet<NodeId>();
    for (int i = 1; i <= size; i++) {
      ids.add(new NodeId(i));
    }
    this.observer = observer;
    context = new TestContext(Configuration.of(ids), settings, retention, seed);
    for (int i = 1; i <= size; i++) {
      nodes.add(new TestNode(i, network, observer, context));
    }
  }

  /** Adds nodes that are not among the first voters. They enter through a barrier. */
  public void addEmptyNodes(int count) {
    for (int i = 0; i < count; i++) {
      var node = new TestNode(nodes.size() + 1, network, observer, context);
      nodes.add(node);
      node.wipe();
    }
  }

  /** Isolates a node. Packets that are already in flight still arrive. */
  public void isolate(TestNode node) {
    for (TestNode other : nodes) {
      network.cut(node.id(), other.id());
      network.cut(other.id(), node.id());
    }
  }

  public List<TestNode> nodes() {
    return nodes;
  }

  public TestNode node(long id) {
    return nodes.get((int) id - 1);
  }

  public TestNetwork network() {
    return network;
  }

  /** Delivers the packet at {@code position}, taking it off the network. */
  public void deliver(int position) {
    deliver(network.packets().remove(position));
  }

  public void deliver(TestNetwork.Packet packet) {
    if (packet.message() instanceof Message.RejoinRequest) {
      // In production, the new storage ID makes the receiver drop messages from the lost disk.
      network
          .packets()
          .removeIf(old -> old.from().equals(packet.from()) && old.to().equals(packet.to()));
    }
    node(packet.to().value()).step(new Input.Received(packet.from(), packet.message()));
  }

  /** Delivers, persists and applies until nothing is left to do. */
  public void settle() {
    boolean busy = true;
    for (int round = 0; busy && round < 100_000; round++) {
      busy = !network.packets().isEmpty();
      if (busy) {
        deliver(0);
      }
      for (TestNode node : nodes) {
        if (node.hasWrites()) {
          node.persist();
          busy = true;
        }
        if (node.hasApplies()) {
          node.apply();
          busy = true;
        }
      }
    }
  }

  public void tickAll() {
    nodes.forEach(node -> node.step(new Input.Tick()));
  }

  /** The leader of the latest term, or null. */
  public @Nullable TestNode leader() {
    TestNode latest = null;
    for (TestNode node : nodes) {
      boolean leads = node.view().role() == Role.LEADER;
      if (leads && (latest == null || node.view().term() > latest.view().term())) {
        latest = node;
      }
    }
    return latest;
  }
}
