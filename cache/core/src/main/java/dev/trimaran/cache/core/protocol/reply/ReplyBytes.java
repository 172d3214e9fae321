package dev.trimaran.cache.core.protocol.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads complete replies that a {@link Reply} has encoded, on this node or on another node. */
public final class ReplyBytes {

  private ReplyBytes() {}

  public static boolean isError(byte[] reply) {
    return reply[0] == '-';
  }

  public static boolean isNull(byte[] reply) {
    return reply[0] == '_' || ((reply[0] == '*' || reply[0] == '$') && reply[1] == '-');
  }

  /** Returns the value of an integer reply. */
  public static long integer(byte[] reply) {
    return number(reply, 0);
  }

  /** Returns the elements of an array, or the keys and values of a map, each as a reply. */
  public static List<byte[]> elements(byte[] array) {
    List<byte[]> elements = new ArrayList<>();
    for (int at = afterLine(array, 0); at < array.length; ) {
      int end = after(array, at);
      elements.add(Arrays.copyOfRange(array, at, end));
      at = end;
    }
    return elements;
  }

  public static long sum(List<byte[]> integers) {
    return integers.stream().mapToLong(ReplyBytes::integer).sum();
  }

  public static void writeArray(List<byte[]> elements, Reply out) {
    out.array(elements.size());
    elements.forEach(out::raw);
  }

  /** Returns the value of a RESP3 double, or of the bulk string that replaces it in RESP2. */
  public static double decimal(byte[] reply) {
    return Double.parseDouble(reply[0] == ',' ? line(reply) : text(reply));
  }

  /** Returns the content of a bulk string or a verbatim string. */
  public static String text(byte[] reply) {
    int from = afterLine(reply, 0) + (reply[0] == '=' ? "txt:".length() : 0);
    return new String(reply, from, reply.length - 2 - from, UTF_8);
  }

  /**
   * Returns the first line without its type character, such as the text of a status or an error.
   */
  public static String line(byte[] reply) {
    return new String(reply, 1, afterLine(reply, 0) - 3, UTF_8);
  }

  /** Returns the content of a RESP2 bulk string, or empty for a null. */
  public static Optional<byte[]> bulk(byte[] reply) {
    return bulk(reply, 0);
  }

  private static Optional<byte[]> bulk(byte[] bytes, int at) {
    int size = (int) number(bytes, at);
    int from = afterLine(bytes, at);
    return size < 0 ? Optional.empty() : Optional.of(Arrays.copyOfRange(bytes, from, from + size));
  }

  /** Returns the contents of a RESP2 array of bulk strings and nulls. */
  public static List<Optional<byte[]>> bulks(byte[] array) {
    int count = (int) number(array, 0);
    List<Optional<byte[]>> elements = new ArrayList<>(count);
    for (int at = afterLine(array, 0); elements.size() < count; at = after(array, at)) {
      elements.add(bulk(array, at));
    }
    return elements;
  }

  private static int after(byte[] bytes, int at) {
    int end = afterLine(bytes, at);
    long size =
        switch (bytes[at]) {
          case '$', '*' -> number(bytes, at);
          case '%' -> 2 * number(bytes, at);
          default -> 0;
        };
    if (bytes[at] == '$') {
      return size < 0 ? end : end + (int) size + 2;
    }
    for (long left = size; left > 0; left--) {
      end = after(bytes, end);
    }
    return end;
  }

  private static long number(byte[] bytes, int at) {
    return Numbers.parse(bytes, at + 1, afterLine(bytes, at) - at - 3);
  }

  private static int afterLine(byte[] bytes, int from) {
    int at = from;
    while (bytes[at] != '\n') {
      at++;
    }
    return at + 1;
  }
}
