package dev.trimaran.operations.demo;

import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.text.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the results of the demo's clients into the cluster's directory, where the dashboard of
 * every node finds them.
 *
 * @param loads the workloads by system: {@code kv}, {@code cache} or {@code events}
 */
record DemoReport(Path cluster, Map<String, RecordedLoad> loads) {

  static final String FILE = "demo.json";

  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Rewrites the report until the thread is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      write();
      Thread.sleep(INTERVAL);
    }
  }

  void write() {
    Map<String, Object> systems = new TreeMap<>();
    loads.forEach((system, load) -> systems.put(system, results(load)));
    var report = Map.of("atMs", Instant.now().toEpochMilli(), "systems", systems);
    try {
      WritableDirectory.writeReport(cluster.resolve(FILE), Json.write(report));
    } catch (IOException _) {
      // The dashboard labels the previous report with its age.
    }
  }

  private static Map<String, Object> results(RecordedLoad load) {
    Map<String, Object> results = new TreeMap<>();
    load.latestCheck()
        .ifPresent(check ->
            results.putAll(
                Map.of(
                    "checked", check.writes(), "lost", check.lost(), "checkedAtMs", check.atMs())));
    results.putAll(Map.of("acknowledged", load.writes(), "failed", load.errors()));
    return results;
  }
}
