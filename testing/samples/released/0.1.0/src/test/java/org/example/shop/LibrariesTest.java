package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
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
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The embedded cache and the Raft library. */
class LibrariesTest {

  record Ticket(int number) implements StateMachine.Result {
    @Override
    public byte[] encode() {
      return new byte[] {(byte) number};
    }
  }

  static final class Tickets implements StateMachine {
    private int last;

    @Override
    public Ticket apply(long index, long term, byte[] command) {
      return new Ticket(++last);
    }

    @Override
    public Ticket decodeResult(byte[] encoded) {
      return new Ticket(encoded[0]);
    }

    @Override
    public Snapshot snapshot() {
      throw new IllegalStateException("two commands do not trigger a snapshot");
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      last = snapshot.read();
    }
  }

  @Test
  void theCacheKeepsAValue() throws Exception {
    try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings())) {
      cache.put("greeting", "hello");
      assertEquals(Optional.of("hello"), cache.get("greeting"));
    }
  }

  @Test
  void aRaftNodeAppliesCommands(@TempDir Path directory) throws Exception {
    NodeId self = new NodeId(1);
    var anyPort = new InetSocketAddress("127.0.0.1", 0);
    var where = new RealWorldConfig(self, 7, directory, anyPort, Map.of());
    var config = RaftNodeConfig.of(self, where.clusterId(), Set.of(self));
    try (RealWorld world = RealWorld.open(where);
        RaftNode node = RaftNode.start(world.world(), config, new Tickets())) {
      node.propose(new byte[0]).join();
      assertEquals(new Ticket(2), node.propose(new byte[0]).join());
    }
  }
}
