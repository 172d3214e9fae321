package dev.trimaran.client.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A reply to the cache's {@code RING} command, or a nested part of a reply.
 *
 * @param data the fields; hyphens in their names are replaced by underscores, as in JSON output
 */
public record RingReply(Map<String, Object> data) {

  /** Parses a list of alternating names and values. */
  public static RingReply of(@Nullable Object reply) {
    Map<String, Object> data = new LinkedHashMap<>();
    List<?> flat = reply instanceof List<?> list ? list : List.of();
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      data.put(String.valueOf(flat.get(i)).replace('-', '_'), value(flat.get(i + 1)));
    }
    return new RingReply(data);
  }

  /**
   * Converts a value. If the value is a list of lists, each inner list is parsed as alternating
   * names and values.
   */
  private static Object value(Object value) {
    return value instanceof List<?> list
        ? list.stream().map(each -> each instanceof List<?> ? of(each).data() : each).toList()
        : value;
  }

  public long number(String name) {
    return data.get(name) instanceof Number number ? number.longValue() : 0;
  }

  public String text(String name) {
    return String.valueOf(data.getOrDefault(name, ""));
  }

  public List<String> texts(String name) {
    return list(name).stream().map(String::valueOf).toList();
  }

  @SuppressWarnings("unchecked") // value() creates these maps.
  public List<RingReply> parts(String name) {
    return list(name).stream().map(each -> new RingReply((Map<String, Object>) each)).toList();
  }

  public List<?> list(String name) {
    return data.get(name) instanceof List<?> list ? list : List.of();
  }
}
