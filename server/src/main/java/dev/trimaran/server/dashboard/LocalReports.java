package dev.trimaran.server.dashboard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;

/**
 * Reads the reports that the CLI writes into a local cluster's directory: the faults that {@code
 * trimaran fault} has injected, and the results of the clients of {@code trimaran demo}. They are
 * files because they must survive the crash of any node.
 */
record LocalReports(Path cluster) {

  private static final Map<String, String> FILES =
      Map.of("faults", "faults.json", "demo", "demo.json");

  /** Returns the reports as one event of the feed. */
  String event() {
    Map<String, Object> reports = new TreeMap<>();
    FILES.forEach((name, file) -> {
      try {
        reports.put(
            name, Request.JSON.readValue(Files.readString(cluster.resolve(file)), Object.class));
      } catch (IOException | JacksonException e) {
        // The report is omitted. A file does not exist until there is something to report.
      }
    });
    return Request.JSON.writeValueAsString(Map.of("local", reports));
  }
}
