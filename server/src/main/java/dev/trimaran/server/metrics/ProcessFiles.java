package dev.trimaran.server.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers in Linux's {@code /proc}, see proc(5). Other systems have none. */
final class ProcessFiles {

  private static final Pattern FIELD = Pattern.compile("(\\w+):\\s+(\\d{1,18})( kB)?");

  private ProcessFiles() {}

  /** The lines {@code name: number} of a file; sizes are in bytes. */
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

  /** The lines of a file; none when it cannot be read. */
  static List<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of("/proc", file));
    } catch (IOException _) {
      return List.of();
    }
  }
}
