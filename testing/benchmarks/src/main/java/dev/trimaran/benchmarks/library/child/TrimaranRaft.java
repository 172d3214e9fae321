package dev.trimaran.benchmarks.library.child;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Three nodes of the Raft library, with its default settings. */
public final class TrimaranRaft implements Function<byte[], CompletableFuture<?>> {

  private static final long CLUSTER_ID = 1;

  private final RaftNode leader;

  public TrimaranRaft(Path directory, List<Integer> ports)
      throws IOException, InterruptedException {
    Map<NodeId, InetSocketAddress> addresses = new HashMap<>();
    for (int i = 0; i < ports.size(); i++) {
      addresses.put(
          new NodeId(i + 1), new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(i)));
    }
    List<RaftNode> nodes = new ArrayList<>();
    for (var node : addresses.entrySet()) {
      Map<NodeId, InetSocketAddress> peers = new HashMap<>(addresses);
      peers.remove(node.getKey());
      Path data = directory.resolve("node-" + node.getValue().getPort());
      RealWorld world =
          RealWorld.open(
              new RealWorldConfig(node.getKey(), CLUSTER_ID, data, node.getValue(), peers));
      nodes.add(
          RaftNode.start(
              world.world(),
              RaftNodeConfig.of(node.getKey(), CLUSTER_ID, addresses.keySet()),
              new Stateless()));
    }
    int candidate = 0;
    while (!nodes.get(candidate).view().self().equals(nodes.get(candidate).view().leader())) {
      candidate = (candidate + 1) % nodes.size();
      Thread.sleep(10);
    }
    leader = nodes.get(candidate);
  }

  @Override
  public CompletableFuture<?> apply(byte[] command) {
    return leader.propose(command);
  }

  private static final class Stateless implements StateMachine {

    private static final byte[] EMPTY = {};
    private static final Result DONE = () -> EMPTY;

    @Override
    public Result apply(long index, long term, byte[] command) {
      return DONE;
    }

    @Override
    public Result decodeResult(byte[] encoded) {
      return DONE;
    }

    @Override
    public Snapshot snapshot() {
      return new Snapshot() {
        @Override
        public byte[] next() {
          return EMPTY;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void restore(InputStream snapshot) {}
  }
}
