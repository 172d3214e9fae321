package dev.trimaran.operations.importer.redis;

import dev.trimaran.operations.importer.model.ImportReport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copies and compares function libraries by their source code. */
final class FunctionLibraries {

  private final SourceNodes source;
  private final Server target;
  private final Guards guards;

  /** The target's error for each library that it could not load. */
  private final Map<String, String> rejected = new TreeMap<>();

  /** The reason why the source's libraries cannot be read, as with many managed services. */
  private @Nullable String unreadable;

  FunctionLibraries(SourceNodes source, Server target, Guards guards) {
    this.guards = guards;
    this.source = source;
    this.target = target;
  }

  /** Returns the code of each library by its name, or none if the server does not list them. */
  static Map<String, ByteBuffer> of(Server server) {
    return parse(server.attempt("FUNCTION", "LIST", "WITHCODE"));
  }

  private static Map<String, ByteBuffer> parse(@Nullable Object reply) {
    Map<String, ByteBuffer> libraries = new TreeMap<>();
    for (Object library : reply instanceof List<?> list ? list : List.of()) {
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
    for (Server primary : source.primaries()) {
      Object reply = primary.attempt("FUNCTION", "LIST", "WITHCODE");
      all.putAll(parse(reply));
      if (reply instanceof Server.Rejection rejection) {
        unreadable = primary.error("FUNCTION LIST", rejection).message();
        if (!primary.info("memory").getOrDefault("number_of_libraries", "0").equals("0")) {
          rejected.put("the function libraries", unreadable);
        }
      }
    }
    return all;
  }

  /**
   * Makes the target's libraries equal to the source's, except for the {@link #unsupported} ones.
   */
  void copy() {
    rejected.clear();
    Map<String, ByteBuffer> wanted = ofSource();
    if (unreadable != null) {
      return;
    }
    Map<String, ByteBuffer> present = of(target);
    // Deleting first allows a function to move from one library to another.
    present.forEach((name, code) -> {
      if (!code.equals(wanted.get(name))) {
        guards.requireLibrary(name);
        target.call("FUNCTION", "DELETE", name);
      }
    });
    wanted.forEach((name, code) -> {
      if (code.equals(present.get(name))) {
        return;
      }
      guards.claimLibrary(name);
      if (target.attempt("FUNCTION", "LOAD", code.array()) instanceof Server.Rejection rejection) {
        if (!rejection.isGeneral()) {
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
    rejected.forEach(report::skipped);
    if (unreadable != null) {
      report.note("function libraries were not copied or compared, because " + unreadable);
      return;
    }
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
  }

  static String describe(String name) {
    return "function library " + name;
  }
}
