package dev.trimaran.benchmarks.cache.throughput;

import java.util.List;

/**
 * The settings of the throughput benchmark.
 *
 * @param rounds the number of rounds. Each round repeats all measurements on two fresh servers
 * @param seconds the minimum duration of each measurement
 * @param startSeconds the duration of the initial warm-up of a fresh server, which is divided among
 *     all workloads
 * @param warmUpSeconds the duration of the warm-up before each measurement
 * @param rows the workloads
 * @param pipelines the pipeline depths, that is, how many requests a client sends before it waits
 *     for replies
 * @param sizes the value sizes in bytes, for workloads that have values
 * @param connections the number of client connections
 * @param keys the number of distinct keys, hash fields or sorted set members
 */
public record ThroughputPlan(
    int rounds,
    double seconds,
    double startSeconds,
    double warmUpSeconds,
    List<ThroughputRow> rows,
    List<Integer> pipelines,
    List<Integer> sizes,
    int connections,
    int keys) {

  private static final int MIN_VALUE_BYTES = 12;

  public ThroughputPlan {
    rows = List.copyOf(rows);
    pipelines = List.copyOf(pipelines);
    sizes = List.copyOf(sizes);
    if (rounds < 1 || seconds <= 0 || connections < 1 || keys < 1) {
      throw new IllegalArgumentException(
          "rounds, seconds, connections and keys must be positive; got rounds "
              + rounds
              + ", seconds "
              + seconds
              + ", connections "
              + connections
              + ", keys "
              + keys);
    }
    if (rows.isEmpty() || pipelines.isEmpty() || sizes.isEmpty()) {
      throw new IllegalArgumentException(
          "specify at least one row, one pipeline depth and one value size");
    }
    for (int pipeline : pipelines) {
      if (pipeline < 1 || pipeline > 1_000) {
        throw new IllegalArgumentException(
            "--pipeline must be from 1 to 1000 requests, not " + pipeline);
      }
    }
    for (int size : sizes) {
      if (size < MIN_VALUE_BYTES || size > 1 << 20) {
        throw new IllegalArgumentException("--value must be from 12 to 1048576 bytes, not " + size);
      }
    }
  }

  /**
   * Returns every combination of workload, value size and pipeline depth. The size is 0 for
   * workloads without values.
   */
  public List<ThroughputCell.Shape> shapes() {
    return rows.stream()
        .flatMap(row ->
            (row.usesValueSize() ? sizes : List.of(0))
                .stream()
                    .flatMap(size ->
                        pipelines.stream()
                            .map(pipeline -> new ThroughputCell.Shape(row, size, pipeline))))
        .toList();
  }
}
