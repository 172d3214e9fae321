package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Runs a cluster in this process, on free loopback ports, with an in-memory ownership table. */
public final class RunningCluster implements AutoCloseable {

  private static final int VOTERS = 3;

  /** A busy test machine must not cause failovers. */
  private static final ClusterRules RULES =
      new ClusterRules(1, 3000, 64L << 20, 8L << 20, Set.of());

  private record Running(CacheNode node, @Nullable FileDisk disk) {}

  private final int shards;
  private final @Nullable Path directory;
  private final CacheConfig.Durability durability;
  private final Map<Integer, Running> running = new TreeMap<>();
  private final Map<Integer, TableGroup.Listener> voters = new TreeMap<>();
  private final Map<String, InetSocketAddress> addresses = new HashMap<>();
  private OwnershipTable table = OwnershipTable.EMPTY;

  /** Creates a cluster without starting any node. */
  public RunningCluster(int shards, @Nullable Path directory, CacheConfig.Durability durability) {
    this.shards = shards;
    this.directory = directory;
    this.durability = durability;
  }

  /** Starts three nodes without persistence. */
  public static RunningCluster start(int shards) throws IOException {
    return new RunningCluster(shards, null, CacheConfig.Durability.NONE).start(1, 2, 3);
  }

  /** Starts nodes, and waits until all replicas are on their planned nodes. */
  public RunningCluster start(int... numbers) throws IOException {
    for (int number : numbers) {
      launch(number, "secret", false);
    }
    settle();
    return this;
  }

  CacheNode launch(int number, String secret, boolean discards) throws IOException {
    NodeFacts facts =
        new NodeFacts(
            "n" + number,
            text("plain", number),
            text("cluster", number),
            text("bus", number),
            "",
            1,
            number <= VOTERS,
            NodeFacts.RELEASE);
    NodeSettings settings =
        new NodeSettings(
            facts,
            new ClusterShape(new Slots(shards), 2, VOTERS),
            List.of(text("bus", 1), text("bus", 2)),
            RULES,
            Consistency.DEFAULT,
            discards);
    CacheConfig config =
        new CacheConfig(
            new CacheConfig.Listeners(List.of(plain(number)), "auto", Optional.empty(), 1000, 0),
            new CacheConfig.Memory(0, "noeviction", 16),
            durability,
            Optional.empty(),
            "",
            "yes",
            false);
    FileDisk disk =
        directory == null ? null : FileDisk.open(directory.resolve("n" + number), "test");
    ClusterSetup setup =
        new ClusterSetup(
            settings,
            address("cluster", number),
            address("bus", number),
            secret,
            number <= VOTERS ? new Group(number) : null,
            LinkFaults.NONE);
    CacheNode node =
        CacheNode.start(
            config,
            new CacheNode.Outside(new SystemClock(), new SystemRandomness(), disk),
            new MemoryAccount(
                MemoryPlan.of(Runtime.getRuntime().maxMemory(), Set.of(Purpose.CACHE_DATA))),
            setup,
            new CacheNode.Encryption(null, null));
    running.put(number, new Running(node, disk));
    return node;
  }

  private InetSocketAddress address(String kind, int number) {
    return addresses.computeIfAbsent(
        kind + number,
        _ -> new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()));
  }

  private String text(String kind, int number) {
    return "127.0.0.1:" + address(kind, number).getPort();
  }

  public InetSocketAddress plain(int number) {
    return address("plain", number);
  }

  public InetSocketAddress clusterPort(int number) {
    return address("cluster", number);
  }

  InetSocketAddress bus(int number) {
    return address("bus", number);
  }

  public synchronized Row row(String key) {
    byte[] bytes = key.getBytes(UTF_8);
    return table.row(table.shape().slots().shard(bytes, 0, bytes.length));
  }

  public static int number(Member member) {
    return Integer.parseInt(member.node().substring(1));
  }

  /** The sum of a field of {@code INFO ring} over all nodes. */
  public long sum(String field) throws IOException {
    long sum = 0;
    for (int number : running.keySet()) {
      try (PlainClient client = new PlainClient(plain(number))) {
        sum += Long.parseLong(client.text("INFO ring").split(field + ":")[1].split("\r")[0]);
      }
    }
    return sum;
  }

  public void settle() {
    Await.until(
        "the cluster settles",
        () -> sum("ring_ready") == running.size() && sum("ring_vnodes_moving") == 0);
  }

  /** Stops nodes concurrently and gracefully, as SIGTERM does. */
  public void stop(int... numbers) throws IOException {
    List<Running> some = Arrays.stream(numbers).mapToObj(running::remove).toList();
    try (ExecutorService side = Executors.newVirtualThreadPerTaskExecutor()) {
      some.stream()
          .map(each -> CompletableFuture.runAsync(each.node()::close, side))
          .toList()
          .forEach(CompletableFuture::join);
    }
    synchronized (this) {
      Arrays.stream(numbers).forEach(voters::remove);
      elect();
    }
    for (Running each : some) {
      if (each.disk() != null) {
        each.disk().close();
      }
    }
  }

  private void elect() {
    voters.forEach(
        (number, listener) -> listener.leads(number.equals(Collections.min(voters.keySet()))));
  }

  @Override
  public void close() throws IOException {
    stop(running.keySet().stream().mapToInt(Integer::intValue).toArray());
  }

  private final class Group implements TableGroup {

    private final int number;

    Group(int number) {
      this.number = number;
    }

    @Override
    public void listen(Listener listener) {
      synchronized (RunningCluster.this) {
        voters.put(number, listener);
        listener.changed(table);
        elect();
      }
    }

    @Override
    public void propose(byte[] command) {
      synchronized (RunningCluster.this) {
        try {
          table = table.apply(TableCodec.decodeCommand(command));
        } catch (DecodeException e) {
          throw new AssertionError(e);
        }
        voters.values().forEach(listener -> listener.changed(table));
      }
    }
  }
}
