package dev.trimaran.operations.local.fault;

import dev.trimaran.client.transport.JsonTrees;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The latest faults that were injected into a local cluster. The dashboard marks them on its charts
 * and counts down to their end. Callers must hold {@link WritableDirectory#lockFaults}.
 */
record FaultLog(Path directory) {

  static final String FILE = "faults.json";
  static final int MAX_ENTRIES = 100;

  /**
   * A fault, or the end of a fault.
   *
   * @param peer the other end of the affected link, or an empty string for all links of the node
   * @param seconds the duration, or 0 for {@code resume}, {@code restart} and {@code heal}
   */
  record Entry(long atMs, String fault, String node, String peer, long seconds) {}

  private static List<?> read(Path file) {
    try {
      return JsonTrees.array(Files.readString(file));
    } catch (IOException _) {
      return List.of(); // A missing or damaged log must not prevent a fault from being healed.
    }
  }

  /** Appends an entry, and drops the oldest entry if the log is full. */
  void add(Entry entry) {
    Path file = directory.resolve(FILE);
    List<?> earlier = read(file);
    int dropped = Math.max(0, earlier.size() + 1 - MAX_ENTRIES);
    List<Object> entries = new ArrayList<>(earlier.subList(dropped, earlier.size()));
    entries.add(
        Map.of(
            "atMs", entry.atMs(),
            "fault", entry.fault(),
            "node", entry.node(),
            "to", entry.peer(),
            "seconds", entry.seconds()));
    try {
      WritableDirectory.writeReport(file, Json.write(entries));
    } catch (IOException _) {
      // The log is only for display. A full disk must not prevent other nodes from being healed.
    }
  }
}
