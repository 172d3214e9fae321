package dev.trimaran.events.node.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.PlantedEventNode;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A single simulated node with tiny files and buffers, which counts its reads and writes. */
final class SimulatedStore {

  static final NodeId ID = new NodeId(1);
  static final int RECENT_IDS = 50;

  final Simulation simulation;
  private final EventNodeConfig config;
  private final Set<PlantedBug> bugs;
  EventNode node;

  /** The reads from the files of the table and the index. */
  long reads;

  /** The bytes written to all files other than the log. */
  long writtenBytes;

  SimulatedStore(
      Simulation simulation, IndexConfig index, int checkpointEntries, Set<PlantedBug> bugs) {
    this.simulation = simulation;
    this.bugs = bugs;
    var limits = new EventLimits(1000, 20_000, RECENT_IDS, 100, 8, RECENT_IDS);
    RaftNodeConfig raft =
        EventNodeConfig.of(RaftNodeConfig.of(ID, 7, Set.of(ID)), limits)
            .raft()
            .withWal(new WalConfig(64 << 10, 16 << 10, 1, 0))
            .withSnapshots(new SnapshotPolicy(checkpointEntries, Long.MAX_VALUE, 5));
    config =
        new EventNodeConfig(
            raft,
            limits,
            () -> new SipHash(simulation.seed(), 4),
            index,
            new ScavengeConfig(0, Duration.ofMillis(200), ""));
    node = start();
  }

  private EventNode start() {
    World own = simulation.world(ID);
    var world =
        new World(
            own.clock(),
            own.randomness(),
            counting(Disk.class, own.disk()),
            own.network(),
            own.loops());
    try {
      return PlantedEventNode.start(RaftGroups.open(world), world, config, bugs);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> T counting(Class<T> port, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (target instanceof DiskFile file) {
            if (method.getName().equals("read") && file.path().startsWith("events/")) {
              reads++;
            } else if (method.getName().equals("write") && !file.path().contains("/wal/")) {
              writtenBytes += ((ByteBuffer) arguments[1]).remaining();
            }
          }
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof DiskFile opened ? counting(DiskFile.class, opened) : result;
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  void restart() {
    simulation.crash(ID);
    node = start();
  }

  DiskFaults disk() {
    return simulation.disk(ID);
  }

  List<String> files(String suffix) {
    return disk().paths().stream().filter(path -> path.endsWith(suffix)).toList();
  }

  void fillDisk(int room) {
    long used = disk().paths().stream().mapToLong(disk()::size).sum();
    disk().settings(DiskSettings.HEALTHY.withCapacity(used + room));
  }

  long nowMillis() {
    return simulation.world(ID).clock().currentTimeMillis();
  }

  void run(Duration duration) {
    simulation.run(duration);
    assertThat(simulation.failures().all()).isEmpty();
    assertThat(node.raft().stopped()).isNotDone();
  }

  <T> T get(CompletableFuture<T> future) {
    assertThat(simulation.runUntil(future::isDone, Duration.ofMinutes(1))).isTrue();
    return future.join();
  }
}
