package dev.trimaran.apichaos.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/** Follows the files of all {@link HistoryWriter}s in a directory. Only one thread may poll. */
public final class HistoryReader {

  private final Path directory;
  private final long startNanos = System.nanoTime();
  private final Map<Path, Long> offsets = new HashMap<>();
  private final Map<String, Map<Long, Operation>> processes = new TreeMap<>();

  /** Creates a reader. No operation may have been recorded yet. */
  public HistoryReader(Path directory) {
    this.directory = directory;
  }

  /** Passes each new line to a listener. An incomplete last line is left for the next call. */
  public void poll(Consumer<Operation> listener) throws IOException {
    try (var files = Files.newDirectoryStream(directory, "*" + HistoryWriter.SUFFIX)) {
      for (Path file : files) {
        for (String line : newLines(file)) {
          Operation operation = JsonMapper.shared().readValue(line, Operation.class);
          if (operation.invoked() < startNanos || operation.invoked() > System.nanoTime()) {
            throw new IOException(
                "the processes do not share a monotonic clock; run the test on Linux");
          }
          add(operation);
          listener.accept(operation);
        }
      }
    }
  }

  private List<String> newLines(Path file) throws IOException {
    try (InputStream input = Files.newInputStream(file)) {
      input.skipNBytes(offsets.getOrDefault(file, 0L));
      byte[] bytes = input.readAllBytes();
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] != '\n') {
        end--;
      }
      offsets.merge(file, (long) end, Long::sum);
      return new String(bytes, 0, end, UTF_8).lines().toList();
    }
  }

  private synchronized void add(Operation operation) {
    processes
        .computeIfAbsent(operation.process(), _ -> new TreeMap<>())
        .put(operation.id(), operation);
  }

  /** Returns the operations that have been read, each with its latest outcome. */
  public synchronized List<Operation> operations() {
    return processes.values().stream().flatMap(each -> each.values().stream()).toList();
  }
}
