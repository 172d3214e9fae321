package dev.trimaran.benchmarks.restart;

import dev.trimaran.benchmarks.cluster.Cluster;
import dev.trimaran.benchmarks.cluster.KvProgram;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.machine.Memory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Loads a cluster with keys, restarts a follower, and measures its restart time and memory use. */
public final class RestartBenchmark {

  private static final int CLIENTS = 1_000;
  private static final int CONNECTIONS = 100;
  private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(30);

  private RestartBenchmark() {}

  /** Runs the benchmark for one system. */
  public static RestartResult run(KvProgram program, int nodes, long keys, int valueBytes)
      throws IOException, InterruptedException {
    try (Cluster cluster = Cluster.start(program, nodes, false);
        LoadGenerator generator = new LoadGenerator()) {
      int leader = cluster.leader();
      int node = (leader + 1) % nodes;
      long empty = Memory.resident(cluster.pids().get(node));
      LoadResult load =
          generator.runCalls(
              Puts.inOrder(new KeySpace(keys), valueBytes),
              new LoadShape(List.of(cluster.endpoint(leader)), CONNECTIONS, CLIENTS),
              keys,
              LOAD_TIMEOUT);
      if (load.errors() > 0) {
        throw new IOException(
            load.errors()
                + " puts failed; first error: "
                + load.firstError()
                + "; logs and data are kept in "
                + cluster.keepFiles());
      }
      long loaded = Memory.resident(cluster.pids().get(node));
      long disk = cluster.diskBytes(node);
      long nanos = cluster.restart(node);
      return new RestartResult(
          program.name(),
          keys,
          valueBytes,
          load.perSecond(),
          nanos / 1e9,
          empty,
          loaded,
          Memory.resident(cluster.pids().get(node)),
          disk);
    }
  }
}
