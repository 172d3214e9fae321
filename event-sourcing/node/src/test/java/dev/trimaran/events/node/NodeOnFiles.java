package dev.trimaran.events.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.io.net.NetworkLimits;
import dev.trimaran.raft.node.RaftGroups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** An event store node in the test's JVM, with real files and sockets. Its cluster ID is 9. */
public record NodeOnFiles(RealWorld real, RaftGroups groups, EventNode node)
    implements AutoCloseable {

  /** A frame has room for only one event of the maximum size. */
  private static final NetworkLimits NETWORK = NetworkLimits.DEFAULT.withSizes(20 << 20, 64 << 20);

  /** Starts the only member of a cluster. */
  public static NodeOnFiles start(Path directory, EventNodeConfig config) throws IOException {
    return start(directory, config, addresses(config.raft().self()));
  }

  /** Starts the only member of a cluster, on a decorated disk. */
  public static NodeOnFiles start(Path directory, EventNodeConfig config, UnaryOperator<Disk> disk)
      throws IOException {
    NodeId self = config.raft().self();
    RealWorld real = openWorld(directory, self, addresses(self));
    World own = real.world();
    var world =
        new World(
            own.clock(), own.randomness(), disk.apply(own.disk()), own.network(), own.loops());
    RaftGroups groups = RaftGroups.open(world);
    return new NodeOnFiles(real, groups, EventNode.start(groups, world, config));
  }

  /** Starts one of the given members. */
  public static NodeOnFiles start(
      Path directory, EventNodeConfig config, Map<NodeId, InetSocketAddress> members)
      throws IOException {
    return start(directory, config, members, MemoryAccount.forRoles(Purpose.EVENT_DATA));
  }

  public static NodeOnFiles start(
      Path directory,
      EventNodeConfig config,
      Map<NodeId, InetSocketAddress> members,
      MemoryAccount memory)
      throws IOException {
    RealWorld real = openWorld(directory, config.raft().self(), members);
    RaftGroups groups = RaftGroups.open(real.world());
    return new NodeOnFiles(real, groups, EventNode.start(groups, real.world(), config, memory));
  }

  /** Picks an address for each member, on which the member can be restarted. */
  public static Map<NodeId, InetSocketAddress> addresses(NodeId... members) {
    Map<NodeId, InetSocketAddress> addresses = new TreeMap<>();
    for (NodeId id : members) {
      addresses.put(id, new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()));
    }
    return addresses;
  }

  /** Opens the files and sockets of a member without starting an event store. */
  public static RealWorld openWorld(
      Path directory, NodeId id, Map<NodeId, InetSocketAddress> members) throws IOException {
    Map<NodeId, InetSocketAddress> peers = new TreeMap<>(members);
    InetSocketAddress listen = Objects.requireNonNull(peers.remove(id));
    return RealWorld.open(new RealWorldConfig(id, 9, directory, listen, peers, NETWORK));
  }

  @Override
  public void close() {
    node.close();
    groups.close();
    real.close();
  }
}
