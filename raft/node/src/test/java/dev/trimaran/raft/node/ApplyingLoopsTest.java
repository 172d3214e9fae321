package dev.trimaran.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node without peers applies entries and runs client callbacks on two loops: the driver and the
 * applier. Neither loop may block on the other, and deferred work must still be done.
 */
class ApplyingLoopsTest {

  private static final NodeId ONE = new NodeId(1);
  private static final RaftNodeConfig CONFIG = RaftNodeConfig.of(ONE, 7, Set.of(ONE));

  /** The applier's loop. It polls only when the test runs it, and only if it has been woken. */
  private static final class ByHand implements Loops.Loop {

    private final Poller poller;
    private volatile boolean woken = true;

    ByHand(Poller poller) {
      this.poller = poller;
    }

    @Override
    public void wake() {
      woken = true;
    }

    @Override
    public void stop() {}

    void pollIfWoken() {
      if (woken) {
        woken = false;
        poller.poll(0);
      }
    }
  }

  private final Simulation simulation = new Simulation(21);
  private final CompletableFuture<ByHand> applier = new CompletableFuture<>();

  /** Starts a node. The simulation drives all of its loops except the applier. */
  private RaftNode start() throws IOException {
    World world = simulation.world(ONE);
    Loops loops =
        (name, poller, onFailure) -> {
          if (!name.equals("apply")) {
            return world.loops().start(name, poller, onFailure);
          }
          applier.complete(new ByHand(poller));
          return applier.join();
        };
    return RaftNode.start(
        new World(world.clock(), world.randomness(), world.disk(), world.network(), loops),
        CONFIG,
        new ListMachine());
  }

  private void await(CompletableFuture<?> done) {
    for (int i = 0; i < 1000 && !done.isDone(); i++) {
      applier.join().pollIfWoken();
      simulation.run(Duration.ofMillis(10));
    }
    assertThat(simulation.failures().all()).isEmpty();
    assertThat(done).isCompleted();
  }

  /** Runs the other loop's work now, and fails if that work blocks on the current loop. */
  private static void beside(Runnable other) {
    CompletableFuture.runAsync(other).orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void theApplierDefersASnapshotWhileTheDriverIsApplying() throws IOException {
    RaftNode node = start();
    CompletableFuture<Long> snapshot =
        node.propose("x".getBytes(UTF_8))
            .thenCompose(result -> {
              CompletableFuture<Long> asked = node.takeSnapshot();
              beside(applier.join()::pollIfWoken);
              assertThat(asked).isNotDone();
              return asked;
            });
    await(snapshot);
    assertThat(snapshot).isCompletedWithValue(node.applied());
  }

  @Test
  void theDriverLeavesCommittedEntriesToABusyApplier() throws IOException {
    RaftNode node = start();
    CompletableFuture<StateMachine.Result> written =
        node.takeSnapshot()
            .thenCompose(index -> {
              CompletableFuture<StateMachine.Result> asked = node.propose("x".getBytes(UTF_8));
              beside(() -> simulation.run(Duration.ofSeconds(5)));
              assertThat(node.view().committed()).isPositive();
              assertThat(node.applied()).isZero();
              return asked;
            });
    await(written);
  }

  @Test
  @Tag("slow")
  void aCallbackMayCloseItsOwnNode(@TempDir Path directory) throws Exception {
    NodeLimits usual = NodeLimits.DEFAULT;
    NodeLimits limits =
        new NodeLimits(
            usual.maxCommandBytes(),
            usual.maxInFlight(),
            usual.maxReads(),
            usual.inboxCapacity(),
            usual.maxApplyLag(),
            usual.maxAskBytes(),
            usual.proposalTimeout(),
            Duration.ofMillis(1));
    var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var real = RealWorld.open(new RealWorldConfig(ONE, 7, directory, listen, Map.of()))) {
      RaftNode node = RaftNode.start(real.world(), CONFIG.withLimits(limits), new ListMachine());
      CompletableFuture<Void> closed =
          node.propose("x".getBytes(UTF_8))
              .thenAccept(result -> {
                node.takeSnapshot(); // queues work for the applier's loop
                node.close();
              });
      closed.get(40, TimeUnit.SECONDS);
      assertThat(node.stopped()).isCompleted();
    }
  }
}
