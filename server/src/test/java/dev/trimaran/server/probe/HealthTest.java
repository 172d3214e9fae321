package dev.trimaran.server.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.server.http.HttpRoute;
import dev.trimaran.testsupport.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthTest {

  private static final NodeId SELF = new NodeId(1);

  @Test
  void aNodeWithoutSpaceOnItsDiskIsNotHealthy(@TempDir Path directory) throws Exception {
    var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    // No disk has as much free space as this configuration requires.
    WalConfig wal = new WalConfig(64 << 20, 4 << 20, 1, Long.MAX_VALUE);
    KvMachine machine = new KvMachine(KvLimits.DEFAULT);
    try (RealWorld world =
            RealWorld.open(new RealWorldConfig(SELF, 7, directory, listen, Map.of()));
        RaftNode node =
            RaftNode.start(
                world.world(), RaftNodeConfig.of(SELF, 7, Set.of(SELF)).withWal(wal), machine)) {
      Await.until("the node has noticed the full disk", node::isDiskFull);
      var routes = new Health(node, machine.reader(), Map.of(), () -> "", () -> "").routes();
      HttpRoute health = Objects.requireNonNull(routes.get("/health"));
      var reply =
          health.handle("").toCompletableFuture().get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(reply.status()).isEqualTo(503);
      assertThat(new String(reply.body(), UTF_8))
          .isEqualTo("{\"health\":\"false\",\"reason\":\"DISK FULL\"}");
    }
  }
}
