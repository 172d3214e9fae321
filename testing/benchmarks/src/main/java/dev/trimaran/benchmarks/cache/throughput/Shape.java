package dev.trimaran.benchmarks.cache.throughput;

import static dev.trimaran.benchmarks.cache.throughput.ThroughputRow.GET;
import static dev.trimaran.benchmarks.cache.throughput.ThroughputRow.SET;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One combination of a command, a value size, a pipeline depth and a way to connect.
 *
 * @param valueBytes the value size, or 0 if the command has no values
 * @param pipeline the number of requests that a client sends before it waits for replies
 */
public record Shape(ThroughputRow row, int valueBytes, int pipeline, Connections connections) {

  /** How the clients connect. */
  public enum Connections {
    /** The suite's number of connections. */
    USUAL(""),
    MANY(", " + Row.count(MANY_CONNECTIONS, "connection")),
    ONE_PER_REQUEST(", new connections");

    private final String label;

    Connections(String label) {
      this.label = label;
    }
  }

  static final int MANY_CONNECTIONS = 4_000;

  /** Each of these shapes depends on a different part of a server. */
  static final List<Shape> STANDARD =
      List.of(
          new Shape(SET, 64, 1),
          new Shape(GET, 64, 1),
          new Shape(GET, 64, 1, Connections.MANY),
          new Shape(GET, 64, 1, Connections.ONE_PER_REQUEST),
          new Shape(SET, 65_536, 1),
          new Shape(GET, 65_536, 1),
          new Shape(ThroughputRow.SCRIPT, 0, 1),
          new Shape(ThroughputRow.CJSON, 0, 1),
          new Shape(ThroughputRow.LPUSH, 64, 16),
          new Shape(ThroughputRow.XADD, 0, 16),
          new Shape(ThroughputRow.HASHES, 0, 16),
          new Shape(SET, 64, 128),
          new Shape(GET, 64, 128));

  public Shape(ThroughputRow row, int valueBytes, int pipeline) {
    this(row, valueBytes, pipeline, Connections.USUAL);
  }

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
            + (pipeline == 1 ? ", no pipelining" : ", pipeline " + pipeline)
            + connections.label;
    Map<String, Object> shape =
        new TreeMap<>(Map.of("row", row.name(), "valueBytes", valueBytes, "pipeline", pipeline));
    return Row.of(name + suffix, Metric.PER_SECOND, Metric.SERVER_CPU).with(Map.of("shape", shape));
  }
}
