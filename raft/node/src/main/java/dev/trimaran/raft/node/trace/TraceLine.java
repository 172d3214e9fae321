package dev.trimaran.raft.node.trace;

import java.util.Collection;
import java.util.HexFormat;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * Builds a single-line JSON object. This class exists so that the Raft library does not need a JSON
 * library as a dependency.
 */
public final class TraceLine {

  private final StringBuilder text = new StringBuilder(160).append('{');

  TraceLine() {}

  /** Starts a line with the fields that are common to all lines. */
  public static TraceLine of(long micros, String node, String kind) {
    return new TraceLine()
        .with("v", Trace.VERSION)
        .with("t", micros)
        .with("node", node)
        .with("kind", kind);
  }

  private StringBuilder field(String name) {
    return text.append(text.length() > 1 ? ",\"" : "\"").append(name).append("\":");
  }

  public TraceLine with(String name, long value) {
    field(name).append(value);
    return this;
  }

  public TraceLine with(String name, boolean value) {
    field(name).append(value);
    return this;
  }

  public TraceLine with(String name, String value) {
    field(name);
    quote(value);
    return this;
  }

  TraceLine withStrings(String name, Collection<String> values) {
    field(name).append('[');
    String separator = "";
    for (String value : values) {
      text.append(separator);
      quote(value);
      separator = ",";
    }
    text.append(']');
    return this;
  }

  private void quote(String value) {
    text.append('"');
    for (int i = 0; i < value.length(); i++) {
      char letter = value.charAt(i);
      if (letter < ' ' || letter == '"' || letter == '\\') {
        text.append("\\u").append(HexFormat.of().toHexDigits(letter));
      } else {
        text.append(letter);
      }
    }
    text.append('"');
  }

  <T> TraceLine with(String name, Collection<T> values, Function<T, TraceLine> object) {
    StringJoiner all = new StringJoiner(",", "[", "]");
    values.forEach(value -> all.add(object.apply(value).toString()));
    field(name).append(all);
    return this;
  }

  @Override
  public String toString() {
    return text + "}";
  }
}
