package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.benchmarks.machine.CpuReading;

/**
 * One throughput measurement.
 *
 * @param shape the workload, value size and pipeline depth
 * @param server the server's name
 * @param round the number of the repetition, starting at 1
 * @param requests the number of requests sent
 * @param perSecond the throughput in requests per second
 * @param p50Ms the median latency in milliseconds, as reported by the load generator
 * @param p99Ms the 99th percentile latency in milliseconds
 * @param cpuSecondsPerMillion the server's CPU seconds per million requests
 * @param resident the server's resident memory after the measurement, in bytes
 * @param foreignPercent the CPU use of all processes except the server and the load generator, in
 *     percent of one core
 */
public record ThroughputCell(
    Shape shape,
    String server,
    int round,
    long requests,
    double perSecond,
    double p50Ms,
    double p99Ms,
    double cpuSecondsPerMillion,
    long resident,
    double foreignPercent) {

  /**
   * One combination of settings to measure, which is a row of the result table.
   *
   * @param valueBytes the value size, or 0 if the workload has no values
   */
  public record Shape(ThroughputRow row, int valueBytes, int pipeline) {}

  /** The raw result of one redis-benchmark run. */
  record Run(long requests, RedisBenchmark.Result result, CpuReading cpu) {}

  static ThroughputCell of(Shape shape, String server, int round, Run run, long resident) {
    return new ThroughputCell(
        shape,
        server,
        round,
        run.requests(),
        run.result().perSecond(),
        run.result().p50Ms(),
        run.result().p99Ms(),
        1e6 * run.cpu().servers() / run.requests(),
        resident,
        run.cpu().foreignPercent());
  }
}
