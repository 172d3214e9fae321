package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the few forms of replies that a {@link Scatter} merges. */
final class ReplyBytes {

  private ReplyBytes() {}

  static boolean isError(byte[] reply) {
    return reply[0] == '-';
  }

  static boolean isNull(byte[] reply) {
    return reply[0] == '_' || ((reply[0] == '*' || reply[0] == '$') && reply[1] == '-');
  }

  /** An integer, or the length that an array or a string begins with. */
  static long integer(byte[] reply) {
    return number(reply, 0);
  }

  /** The elements of an array, each as a reply. */
  static List<byte[]> elements(byte[] array) {
    List<byte[]> elements = new ArrayList<>();
    for (int at = afterLine(array, 0); at < array.length; ) {
      int end = after(array, at);
      elements.add(Arrays.copyOfRange(array, at, end));
      at = end;
    }
    return elements;
  }

  /** A bulk string or a verbatim one. */
  static String text(byte[] reply) {
    int from = afterLine(reply, 0) + (reply[0] == '=' ? "txt:".length() : 0);
    return new String(reply, from, reply.length - 2 - from, UTF_8);
  }

  private static int after(byte[] bytes, int at) {
    int end = afterLine(bytes, at);
    long size = bytes[at] == '$' || bytes[at] == '*' ? number(bytes, at) : -1;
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
