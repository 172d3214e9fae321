package dev.trimaran.operations.connection.cache;

import java.util.LinkedHashMap;
import java.util.Map;

/** Parses the fields of an {@code INFO} reply. */
public final class InfoFields {

  private InfoFields() {}

  public static Map<String, String> of(String text) {
    Map<String, String> fields = new LinkedHashMap<>();
    text.lines()
        .filter(line -> !line.startsWith("#") && line.contains(":"))
        .forEach(line -> {
          int colon = line.indexOf(':');
          fields.put(line.substring(0, colon), line.substring(colon + 1));
        });
    return fields;
  }

  /** Returns whether the fields of the section {@code server} are from a Trimaran cache. */
  public static boolean isTrimaran(Map<String, String> fields) {
    return "trimaran".equals(fields.get("redis_build_id"));
  }
}
