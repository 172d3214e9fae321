package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One combination of a command, a value size and a pipeline depth.
 *
 * @param valueBytes the value size, or 0 if the command has no values
 * @param pipeline the number of requests that a client sends before it waits for replies
 */
public record Shape(ThroughputRow row, int valueBytes, int pipeline) {

  /** Returns every combination, ordered by pipeline depth. */
  public static List<Shape> all(
      List<ThroughputRow> rows, List<Integer> sizes, List<Integer> pipelines) {
    List<Shape> shapes = new ArrayList<>();
    for (int pipeline : pipelines) {
      for (ThroughputRow row : rows) {
        (row.usesValueSize() ? sizes : List.of(0))
            .forEach(size -> shapes.add(new Shape(row, size, pipeline)));
      }
    }
    return shapes;
  }

  /** Returns the report's row, with a suffix after its name. */
  public Row reportRow(String suffix) {
    String name =
        row
            + (valueBytes == 0 ? "" : " " + valueBytes + " B")
            + (pipeline == 1 ? ", no pipelining" : ", pipeline " + pipeline);
    Map<String, Object> shape =
        new TreeMap<>(Map.of("row", row.name(), "valueBytes", valueBytes, "pipeline", pipeline));
    return Row.of(name + suffix, Metric.PER_SECOND).with(Map.of("shape", shape));
  }
}
