package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.cache.node.shell.EngineLoop;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/**
 * Moves the wall clocks of healthy nodes while timers run. Durations must keep their length, and
 * keys must expire by the new time. All times are virtual.
 */
@Tag("seeded")
final class ClockJumpSimulationTest {

  private static final Durability SAVES =
      new Durability(false, SyncPolicy.EVERYSEC, List.of(new SavePoint(1, 1)));

  /** How much a timer may deviate from its duration. */
  private static final long TOLERANCE_MS = 100;

  @Test
  void aSingleNodeKeepsItsTimers() {
    SeedRunner.run(
        Seeds.first(),
        Seeds.count(10),
        simulation -> new Run(simulation, List.of(new SingleNode(simulation))).play());
  }

  @Test
  @Tag("slow")
  void aClusterKeepsItsTimers() {
    SeedRunner.run(
        Seeds.first(),
        Seeds.count(2),
        simulation -> {
          var cluster =
              new SimulatedCluster(simulation, SimulatedCluster.Shape.defaults(4).with(SAVES), 3);
          List<Node> nodes = new ArrayList<>();
          cluster.running.values().forEach(cache -> nodes.add(member(cache)));
          new Run(simulation, nodes).play();
          cluster.settle();
        });
  }

  @Test
  void aCleanStopDuringARewriteLogsNoError() {
    var story =
        new Scenario(SimulatedCluster.Shape.defaults(1).with(SimulatedCluster.Shape.FSYNC_ALWAYS));
    String node = story.other("k");
    story.cluster.disk(node).settings(DiskSettings.HEALTHY.slower(1000));
    story.ask(new SimulatedClient(story.cluster.cache(node), Session.Port.CLUSTER), "BGREWRITEAOF");
    story.cluster.stop(node);
    assertThat(story.cluster.log).noneMatch(line -> line.level() == Level.ERROR);
    assertThat(story.cluster.logLines()).anyMatch(line -> line.contains("snapshot was canceled"));
  }

  /** Sends an inline request on a new connection, and passes on the bytes of its replies. */
  private interface Node {
    void send(String request, Consumer<String> onReply);
  }

  private static Node member(SimulatedCache cache) {
    return (request, onReply) ->
        cache.run(() -> {
          // On the cluster port, INFO describes only this node.
          Session.Port port =
              request.startsWith("INFO") ? Session.Port.CLUSTER : Session.Port.PLAIN;
          requireNonNull(cache.accept(new SimulatedClient(cache, port), port, onReply, () -> {}))
              .receive(request + "\r\n");
        });
  }

  private static final class SingleNode implements Node {
    private final SimulatedEventLoop loop;
    private final CacheListener listener;
    private int nextPort = 1024;

    SingleNode(Simulation simulation) {
      World world = simulation.world(new NodeId(1));
      Loops.Loop scheduled = world.loops().start("cache", this::poll, SingleNode::failed);
      loop = new SimulatedEventLoop(world.clock(), scheduled::wake);
      var heap = new HeapShare(1L << 30);
      var config =
          new CacheConfig(
              new CacheConfig.Listeners(List.of(), "nio", Optional.empty(), 10_000, 0),
              new CacheConfig.Memory(0, "noeviction", 1),
              SAVES,
              Optional.empty(),
              "",
              "yes",
              false);
      var context =
          new EngineLoop.ProcessContext(
              world.clock(), world.randomness(), heap, SingleNode::failed, () -> {});
      EngineLoop engine = EngineLoop.standalone(loop, config, context);
      listener = new CacheListener(loop, Transport.NIO, heap, engine, SingleNode::failed);
      loop.execute(() -> {
        try {
          engine.start(world.disk(), listener).join();
          engine.load(world.disk());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    }

    private long poll(long nowNanos) {
      return loop.poll(nowNanos);
    }

    private static void failed(Throwable cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void send(String request, Consumer<String> onReply) {
      loop.execute(() -> {
        var socket = new SimulatedSocket(1, nextPort++, onReply, () -> {});
        listener.accept(socket, null);
        loop.register(socket);
        socket.receive(request + "\r\n");
      });
    }
  }

  private record Run(Simulation simulation, List<Node> nodes) {

    void play() {
      for (int round = 0; round < 3; round++) {
        // The alarm of a distant expiry time must not hide earlier timers.
        ask("SET distant" + round + " x EX 14400");
        keepsDuration("BLPOP queue 1", "*-1");
        keepsDuration("XREAD BLOCK 1000 STREAMS stream 0", "*-1");
        ask("GETLEASE loading" + round + " 1000");
        keepsDuration("GETLEASE loading" + round + " 1 WAIT 0", "*3");
        if (nodes.size() == 1) {
          ask("CLIENT PAUSE 1000");
          keepsDuration("PING", "+PONG");
          assertThat(ask("CLIENT LIST")).doesNotContainPattern("(age|idle)=\\d{3}");
        }
        expiresKeysWithoutRequests();
        takesSnapshots();
      }
    }

    private void keepsDuration(String request, String expected) {
      long startMs = nowMs();
      List<String> reply = send(any(), request);
      for (int jumps = 1 + random(2); jumps > 0; jumps--) {
        run(10 + random(400));
        simulation
            .faults()
            .inject(() -> simulation.randomClockJump(new NodeId(1 + random(nodes.size()))));
      }
      assertThat(await(request, reply)).startsWith(expected);
      assertThat(nowMs() - startMs).as(request).isCloseTo(1000, within(TOLERANCE_MS));
    }

    private void expiresKeysWithoutRequests() {
      ask("FLUSHALL");
      long before = sum("stats", "expired_keys");
      ask("SET short x PX 200");
      ask("SET long x EX 3600");
      run(1000);
      assertThat(sum("stats", "expired_keys"))
          .as("a TTL that starts after a jump")
          .isEqualTo(before + 1);
      jumpAll(Duration.ofHours(2));
      run(1000);
      assertThat(sum("stats", "expired_keys"))
          .as("a TTL that a jump has passed")
          .isEqualTo(before + 2);
    }

    private void takesSnapshots() {
      jumpAll(Duration.ofHours(-3));
      ask("INCR unsaved");
      run(3000);
      assertThat(sum("persistence", "rdb_changes_since_last_save")).isZero();
      assertThat(sum("server", "uptime_in_seconds")).isBetween(1L, 600L);
    }

    private void jumpAll(Duration by) {
      for (int number = 1; number <= nodes.size(); number++) {
        simulation.clockJump(new NodeId(number), by);
      }
    }

    private long sum(String section, String field) {
      long sum = 0;
      for (Node node : nodes) {
        Matcher value =
            Pattern.compile("\n" + field + ":(\\d+)")
                .matcher(await("INFO", send(node, "INFO " + section)));
        assertThat(value.find()).as(field).isTrue();
        sum += Long.parseLong(value.group(1));
      }
      return sum;
    }

    private String ask(String request) {
      String reply = await(request, send(any(), request));
      assertThat(reply).as(request).doesNotStartWith("-");
      return reply;
    }

    private static List<String> send(Node node, String request) {
      List<String> reply = new ArrayList<>();
      node.send(request, reply::add);
      return reply;
    }

    private String await(String request, List<String> reply) {
      boolean isAnswered = simulation.runUntil(() -> !reply.isEmpty(), Duration.ofSeconds(5));
      assertThat(simulation.failures().all()).isEmpty();
      assertThat(isAnswered).as("%s is answered", request).isTrue();
      return String.join("", reply);
    }

    private Node any() {
      return nodes.get(random(nodes.size()));
    }

    private int random(int bound) {
      return simulation.randomness().nextInt(bound);
    }

    private void run(long ms) {
      simulation.run(Duration.ofMillis(ms));
    }

    private long nowMs() {
      return simulation.nowNanos() / 1_000_000;
    }
  }
}
