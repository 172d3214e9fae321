package dev.trimaran.benchmarks.load;

import java.io.IOException;
import java.util.List;

/**
 * A gRPC load that follows a fixed schedule, whether or not the server keeps up. A latency counts
 * from the time at which the request was due. Each workload has one connection to each endpoint,
 * and all connections get the same share of the requests.
 */
public final class OpenLoop {

  /** Further requests of a connection wait in the generator, which counts toward their latency. */
  public static final int MAX_CALLS_PER_CONNECTION = 500;

  private final LoadGenerator generator;
  private final List<Workload> workloads;
  private final LoadShape shape;
  private final int connections;
  private final long intervalNanos;
  private LoadRun run;

  public OpenLoop(
      LoadGenerator generator, List<Workload> workloads, List<String> endpoints, int perSecond) {
    this.generator = generator;
    this.workloads = workloads;
    this.shape =
        new LoadShape(endpoints, endpoints.size(), endpoints.size() * MAX_CALLS_PER_CONNECTION);
    this.connections = workloads.size() * endpoints.size();
    this.intervalNanos = 1_000_000_000L * connections / perSecond;
    this.run = LoadRun.scheduled(connections, intervalNanos);
  }

  /** Runs the load until the work has ended and all requests that were due have completed. */
  public LoadResult during(Work work) throws IOException, InterruptedException {
    run = LoadRun.scheduled(connections, intervalNanos);
    long from = System.nanoTime();
    try {
      for (Workload workload : workloads) {
        generator.start(run, workload, shape);
      }
      work.run();
    } finally {
      generator.loop().execute(run::stop);
    }
    LoadGenerator.await(run, LoadGenerator.DRAIN_TIMEOUT);
    return run.result(System.nanoTime() - from);
  }

  /** Discards the latencies that the running load has recorded so far, but not its errors. */
  public void discardLatencies() {
    generator.loop().execute(run::discardLatencies);
  }
}
