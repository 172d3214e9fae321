package dev.trimaran.benchmarks.cache.latency;

import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_EVICTION;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_RESTART;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_REWRITE;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_SATURATED;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_SNAPSHOT;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_SORTED_SET;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CACHE_STEADY;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CLUSTER_ADD;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CLUSTER_KILL;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CLUSTER_RETURN;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CLUSTER_SNAPSHOT;
import static dev.trimaran.benchmarks.latency.LatencyPhase.CLUSTER_STOP;

import dev.trimaran.benchmarks.cache.cluster.RunningCluster;
import dev.trimaran.benchmarks.cache.latency.Request.Kind;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.latency.LatencyPhase;
import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.benchmarks.latency.LatencyRun.Load;
import dev.trimaran.benchmarks.load.Work;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** The phases of one cache node, and of a sharded cluster with a replication factor of 2. */
public final class CacheLatency {

  public static final int HASHES = 3_000_000;
  public static final int MEMBERS = 2_000_000;

  /** A cluster shares the processors of one node, so it gets half of the data and of the load. */
  private static final int CLUSTER_DIVISOR = 2;

  private static final int REQUESTS_PER_SECOND = 10_000;
  private static final int NODES = 3;

  private final LatencyRun run;
  private final CacheProgram program;
  private final ServerGroup group;
  private final CacheNodes nodes;
  private int hashes;
  private int perSecond = REQUESTS_PER_SECOND;
  private final SplittableRandom random = new SplittableRandom(1);
  private InetSocketAddress[] primaries = new InetSocketAddress[Slots.COUNT];
  private int nextNewHash;

  public CacheLatency(LatencyRun run, CacheProgram program) throws IOException {
    this.run = run;
    this.program = program.withDefaultPersistence();
    this.group = run.turn().newGroup();
    this.nodes = new CacheNodes(group, program.isRedis());
    this.hashes = run.scaled(HASHES);
    this.nextNewHash = hashes;
  }

  public void measureNode() throws IOException, InterruptedException {
    RunningCache server = RunningCache.start(program, group);
    nodes.use(List.of(server.address()));
    Arrays.fill(primaries, server.address());
    fill(Kind.WRITE, hashes);
    long residentLoaded = server.residentBytes();
    Load load = openLoop(this::readOrWrite);
    run.warmUp(load);
    measure(CACHE_STEADY, load, run::waitSteadily, 0);
    measure(CACHE_SNAPSHOT, load, nodes::snapshot, 1);
    if (run.includes(CACHE_SATURATED)) {
      measureSaturated();
    }
    if (run.includes(CACHE_REWRITE)) {
      nodes.save("CONFIG", "SET", "appendonly", "yes");
      measure(CACHE_REWRITE, load, () -> nodes.save("BGREWRITEAOF"), 1);
      nodes.call("CONFIG", "SET", "appendonly", "no");
    }
    if (run.includes(CACHE_SORTED_SET)) {
      fill(Kind.RANK, run.scaled(MEMBERS));
      measure(CACHE_SORTED_SET, openLoop(this::readWriteOrRank), nodes::snapshot, 1);
      nodes.call("DEL", Request.SORTED_SET);
    }
    if (run.includes(CACHE_RESTART)) {
      nodes.awaitIdle();
      double seconds = server.restart(program, group) / 1e9;
      Map<Metric, Number> values = new EnumMap<>(Metric.class);
      values.put(Metric.RESTART_SECONDS, seconds);
      values.put(Metric.RESIDENT_LOADED, residentLoaded);
      values.put(Metric.RESIDENT_RESTARTED, server.residentBytes());
      run.record(CACHE_RESTART, values);
    }
    if (run.includes(CACHE_EVICTION)) {
      measureEviction();
    }
  }

  public void measureCluster() throws IOException, InterruptedException {
    hashes /= CLUSTER_DIVISOR;
    perSecond /= CLUSTER_DIVISOR;
    RunningCluster cluster = RunningCluster.start(program, group, NODES, 2);
    connect(cluster);
    fill(Kind.WRITE, hashes);
    Load load = openLoop(this::readOrWrite);
    run.warmUp(load);
    measure(CLUSTER_SNAPSHOT, load, nodes::snapshot, cluster.addresses().size());
    if (run.includes(CLUSTER_STOP) || run.includes(CLUSTER_RETURN)) {
      remove(CLUSTER_STOP, cluster, NODES, load, () -> cluster.stop(NODES));
      load.during(run::waitSteadily); // The node misses these writes.
      perform(CLUSTER_RETURN, load, () -> join(cluster, NODES));
    }
    measure(CLUSTER_ADD, load, () -> join(cluster, NODES + 1), 0);
    if (run.includes(CLUSTER_KILL)) {
      Work kill =
          () -> {
            cluster.kill(2);
            run.waitSteadily();
          };
      remove(CLUSTER_KILL, cluster, 2, load, kill);
    }
  }

  private void remove(LatencyPhase phase, RunningCluster cluster, int node, Load load, Work removal)
      throws IOException, InterruptedException {
    nodes.postponeAutomaticSnapshots();
    nodes.use(
        cluster.addresses().stream().filter(at -> !at.equals(cluster.address(node))).toList());
    perform(phase, load, removal);
    connect(cluster);
  }

  /** Runs the work even if its phase is not selected. */
  private void perform(LatencyPhase phase, Load load, Work work)
      throws IOException, InterruptedException {
    if (run.includes(phase)) {
      measure(phase, load, work, 0);
    } else {
      work.run();
    }
  }

  private void connect(RunningCluster cluster) throws IOException {
    nodes.use(cluster.addresses());
    primaries = cluster.primaries();
  }

  /** The client learns of the node from redirections, as it would in production. */
  private void join(RunningCluster cluster, int node) throws InterruptedException {
    cluster.join(node);
    nodes.use(cluster.addresses());
  }

  private void fill(Kind kind, int count) throws IOException, InterruptedException {
    var numbers = IntStream.range(0, count).iterator();
    CacheLoad client = client(due -> new Request(kind, numbers.nextInt(), due));
    LatencyRun.requireSuccess("loading the cache", client.runRequests(count));
  }

  private void measure(LatencyPhase phase, Load load, Work work, int requestedSnapshots)
      throws IOException, InterruptedException {
    if (run.includes(phase)) {
      long before = nodes.postponeAutomaticSnapshots();
      Map<Metric, Number> values = run.measure(phase, load, work);
      run.record(phase, values, nodes.awaitIdle() - before, requestedSnapshots);
    }
  }

  private void measureSaturated() throws IOException, InterruptedException {
    long before = nodes.postponeAutomaticSnapshots();
    CacheLoad client = client(this::readOrWrite);
    Map<Metric, Number> throughput = new EnumMap<>(Metric.class);
    Work halfOfSteady = () -> Thread.sleep(run.steady().dividedBy(2));
    Load load =
        work ->
            client.saturate(() -> {
              halfOfSteady.run(); // Deep pipelines run code that the JIT compiler has not seen.
              throughput.put(Metric.PER_SECOND, perSecond(client, halfOfSteady));
              work.run();
            });
    double[] during = new double[1];
    Map<Metric, Number> values =
        run.measure(CACHE_SATURATED, load, () -> during[0] = perSecond(client, nodes::snapshot));
    values.putAll(throughput);
    double usual = throughput.getOrDefault(Metric.PER_SECOND, Double.NaN).doubleValue();
    values.put(Metric.THROUGHPUT_SHARE, 100 * during[0] / usual);
    run.record(CACHE_SATURATED, values, nodes.awaitIdle() - before, 1);
  }

  private static double perSecond(CacheLoad client, Work work)
      throws IOException, InterruptedException {
    long fromNanos = System.nanoTime();
    long before = client.completed();
    work.run();
    return (client.completed() - before) * 1e9 / (System.nanoTime() - fromNanos);
  }

  private void measureEviction() throws IOException, InterruptedException {
    String limit = Long.toString(nodes.sum("memory", "used_memory") * 99 / 100);
    // Trimaran selects S3-FIFO if it starts with a limit. Valkey evicts nothing by default.
    String policy = program.isRedis() ? "allkeys-lru" : "allkeys-s3fifo";
    nodes.call("CONFIG", "SET", "maxmemory-policy", policy, "maxmemory", limit);
    Load load = openLoop(this::readOrInsert);
    run.warmUp(load);
    Work evict =
        () -> {
          long before = nodes.sum("stats", "evicted_keys");
          run.waitSteadily();
          if (nodes.sum("stats", "evicted_keys") == before) {
            throw new IOException("the cache evicted nothing with a limit of " + limit + " bytes");
          }
        };
    measure(CACHE_EVICTION, load, evict, 0);
  }

  private CacheLoad client(LongFunction<Request> requests) {
    return new CacheLoad(run.generator(), primaries, requests);
  }

  private Load openLoop(LongFunction<Request> requests) {
    return work -> client(requests).runOpenLoop(perSecond, work);
  }

  private Request readOrWrite(long dueNanos) {
    Kind kind = random.nextInt(10) < 3 ? Kind.WRITE : Kind.READ;
    return new Request(kind, random.nextInt(hashes), dueNanos);
  }

  private Request readWriteOrRank(long dueNanos) {
    return random.nextInt(10) == 0
        ? new Request(Kind.RANK, random.nextInt(run.scaled(MEMBERS)), dueNanos)
        : readOrWrite(dueNanos);
  }

  private Request readOrInsert(long dueNanos) {
    Request request = readOrWrite(dueNanos);
    return request.kind() == Kind.READ ? request : new Request(Kind.WRITE, nextNewHash++, dueNanos);
  }
}
