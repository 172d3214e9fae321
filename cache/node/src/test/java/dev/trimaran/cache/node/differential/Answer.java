package dev.trimaran.cache.node.differential;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One complete reply: its type byte, its raw bytes, the text of a scalar, the items of an aggregate
 * (keys and values alternate for a map). Types {@code 0} (closed) and {@code ?} (timed out) are
 * markers of this test, not RESP types.
 */
record Answer(char type, byte[] raw, byte[] text, List<Answer> items) {

  private static final byte[] NONE = {};
  private static final Pattern REPEATED = Pattern.compile("(([a-z])\\2{9})\\2{90,}");

  static final Answer CLOSED = failure('0', "(connection closed)");
  static final Answer SILENT = failure('?', "(no reply in time)");

  private static Answer failure(char type, String what) {
    byte[] text = what.getBytes(StandardCharsets.UTF_8);
    return new Answer(type, text, text, List.of());
  }

  static Answer scalar(char type, byte[] raw, byte[] text) {
    return new Answer(type, raw, text, List.of());
  }

  static Answer aggregate(char type, byte[] raw, List<Answer> items) {
    return new Answer(type, raw, NONE, List.copyOf(items));
  }

  /** Combines consecutive replies, such as the messages of a subscriber, into one. */
  static Answer row(List<Answer> items) {
    StringBuilder raw = new StringBuilder();
    items.forEach(item -> raw.append(item.rawText()));
    return new Answer('*', latin(raw.toString()), NONE, List.copyOf(items));
  }

  static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  boolean error() {
    return type == '-' || lost();
  }

  /** Whether the connection closed or timed out before the reply was complete. */
  boolean lost() {
    return this == CLOSED || this == SILENT || items.stream().anyMatch(Answer::lost);
  }

  boolean aggregate() {
    return type == '*' || type == '%' || type == '~' || type == '>';
  }

  String rawText() {
    return new String(raw, StandardCharsets.ISO_8859_1);
  }

  String string() {
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /** The raw bytes of every scalar within. */
  List<String> leaves() {
    if (!aggregate()) {
      return List.of(string());
    }
    List<String> leaves = new ArrayList<>();
    items.forEach(item -> leaves.addAll(item.leaves()));
    return leaves;
  }

  /** Formats the reply for a report, escaping control characters and abbreviating repetitions. */
  String readable() {
    String shown = REPEATED.matcher(Words.quoted(raw)).replaceAll("$1...");
    return shown.length() <= 1500 ? shown : shown.substring(0, 1500) + "... " + raw.length + " B";
  }
}
