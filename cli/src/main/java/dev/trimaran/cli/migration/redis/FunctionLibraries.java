package dev.trimaran.cli.migration.redis;

import dev.trimaran.cli.migration.job.ImportReport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Copies and compares function libraries by their source code. */
final class FunctionLibraries {

  private final SourceNodes source;
  private final Server target;

  /** The target's error for each library that it could not load. */
  private final Map<String, String> rejected = new TreeMap<>();

  FunctionLibraries(SourceNodes source, Server target) {
    this.source = source;
    this.target = target;
  }

  /** Returns the code of each library by its name. */
  static Map<String, ByteBuffer> of(Server server) {
    Map<String, ByteBuffer> libraries = new TreeMap<>();
    for (Object library : (List<?>) server.call("FUNCTION", "LIST", "WITHCODE")) {
      libraries.put(
          Server.text(field(library, "library_name")),
          ByteBuffer.wrap(field(library, "library_code")));
    }
    return libraries;
  }

  private static byte[] field(Object library, String name) {
    List<?> fields = (List<?>) library;
    int at = 0;
    while (!Server.text(fields.get(at)).equals(name)) {
      at += 2;
    }
    return (byte[]) fields.get(at + 1);
  }

  /** Each primary of a Redis Cluster has its own libraries, so this returns their union. */
  private Map<String, ByteBuffer> ofSource() {
    Map<String, ByteBuffer> all = new TreeMap<>();
    source.primaries().forEach(primary -> all.putAll(of(primary)));
    return all;
  }

  /**
   * Makes the target's libraries equal to the source's, except for the {@link #unsupported} ones.
   */
  void copy() {
    Map<String, ByteBuffer> wanted = ofSource();
    Map<String, ByteBuffer> present = of(target);
    // Deleting first allows a function to move from one library to another.
    present.forEach((name, code) -> {
      if (!code.equals(wanted.get(name))) {
        target.call("FUNCTION", "DELETE", name);
      }
    });
    rejected.clear();
    wanted.forEach((name, code) -> {
      if (!code.equals(present.get(name))
          && target.attempt("FUNCTION", "LOAD", "REPLACE", code.array())
              instanceof Server.Rejection rejection) {
        if (!rejection.text().startsWith("ERR")) {
          throw target.error(describe(name), rejection);
        }
        rejected.put(describe(name), rejection.text());
      }
    });
  }

  /** Returns the error for each library that the target rejected in the last {@link #copy}. */
  Map<String, String> unsupported() {
    return rejected;
  }

  void compare(ImportReport report) {
    Map<String, ByteBuffer> expected = ofSource();
    expected.keySet().removeIf(name -> rejected.containsKey(describe(name)));
    Map<String, ByteBuffer> actual = of(target);
    Set<String> names = new TreeSet<>(expected.keySet());
    names.addAll(actual.keySet());
    for (String name : names) {
      if (!Objects.equals(expected.get(name), actual.get(name))) {
        report.difference(describe(name), "different or missing code");
      }
    }
    report.compared("libraries", names.size());
    rejected.forEach(report::skipped);
  }

  private static String describe(String name) {
    return "function library " + name;
  }
}
