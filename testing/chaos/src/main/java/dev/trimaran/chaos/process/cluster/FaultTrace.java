package dev.trimaran.chaos.process.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Writes the injected faults as {@code health} lines of the trace format. A node cannot record its
 * own crash, so without these lines the trace viewer would show it in its last state.
 */
final class FaultTrace {

  private final Path file;

  FaultTrace(Path directory) {
    this.file = directory.resolve("faults.ndjson");
  }

  /**
   * Records a node's health.
   *
   * @param health {@code alive}, {@code starting}, {@code paused} or {@code dead}. The viewer shows
   *     a node as alive again once the node has traced its state
   * @param cutOff the nodes from which the node is partitioned
   */
  void record(Node node, String health, List<Node> cutOff) throws IOException {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    String links = cutOff.stream().map(other -> other.name() + "=cut").collect(joining(","));
    String line =
        """
        {"v":1,"t":%s,"node":"%s","kind":"health","health":"%s","links":"%s"}
        """;
    Files.writeString(file, line.formatted(micros, node.name(), health, links), CREATE, APPEND);
  }
}
