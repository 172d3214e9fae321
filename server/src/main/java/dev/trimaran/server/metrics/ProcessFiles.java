package dev.trimaran.server.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads statistics from Linux's {@code /proc}; see proc(5). On other systems, the results are
 * empty.
 */
final class ProcessFiles {

  private static final Pattern FIELD = Pattern.compile("(\\w+):\\s+(\\d{1,18})( kB)?");

  private ProcessFiles() {}

  /** Parses the {@code name: number} lines of a file. Sizes are converted to bytes. */
  static Map<String, Long> fields(String file) {
    Map<String, Long> fields = new HashMap<>();
    for (String line : lines(file)) {
      Matcher field = FIELD.matcher(line);
      if (field.matches()) {
        long unit = field.group(3) == null ? 1 : 1024;
        fields.put(field.group(1), Long.parseLong(field.group(2)) * unit);
      }
    }
    return fields;
  }

  /** Returns the lines of a file, or an empty list if it cannot be read. */
  static List<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of("/proc", file));
    } catch (IOException e) {
      return List.of();
    }
  }
}
