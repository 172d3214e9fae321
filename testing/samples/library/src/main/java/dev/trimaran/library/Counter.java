package dev.trimaran.library;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Counts commands on a Raft node without peers. */
final class Counter implements StateMachine {

  record Count(int number) implements Result {
    @Override
    public byte[] encode() {
      return new byte[] {(byte) number};
    }
  }

  private int last;

  @Override
  public Count apply(long index, long term, byte[] command) {
    return new Count(++last);
  }

  @Override
  public Count decodeResult(byte[] encoded) {
    return new Count(encoded[0]);
  }

  @Override
  public Snapshot snapshot() {
    throw new IllegalStateException("three commands are not worth a snapshot");
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    last = snapshot.read();
  }

  public static void main(String[] args) throws Exception {
    NodeId self = new NodeId(1);
    var nowhere = new InetSocketAddress("127.0.0.1", 0);
    var where = new RealWorldConfig(self, 7, Path.of(args[0]), nowhere, Map.of());
    try (RealWorld world = RealWorld.open(where)) {
      var config = RaftNodeConfig.of(self, where.clusterId(), Set.of(self));
      try (RaftNode node = RaftNode.start(world.world(), config, new Counter())) {
        node.propose(new byte[0]).join();
        System.out.println("count " + ((Count) node.propose(new byte[0]).join()).number());
      }
    }
  }
}
