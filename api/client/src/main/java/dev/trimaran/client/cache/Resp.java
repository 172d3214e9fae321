package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes commands, and parses RESP3 replies that may have arrived only in part. A reply is a
 * {@code byte[]}, a {@link Long}, a {@link List}, {@link #NIL}, a {@link Failure} or a {@link
 * Push}. A map becomes a list of alternating names and values.
 */
final class Resp {
  static final Object NIL = new Object();

  private static final int MAX_DEPTH = 16;
  private static final int MAX_HEADER_BYTES = 16;

  record Failure(String text) {}

  record Push(List<?> elements) {}

  private Resp() {}

  /** Encodes a command. A word is a byte array or is sent as its string form. */
  static byte[] command(Object... words) {
    byte[][] encoded = new byte[words.length][];
    int size = MAX_HEADER_BYTES;
    for (int i = 0; i < words.length; i++) {
      encoded[i] = words[i] instanceof byte[] raw ? raw : words[i].toString().getBytes(UTF_8);
      size += MAX_HEADER_BYTES + encoded[i].length;
    }
    ByteBuffer out = header(ByteBuffer.allocate(size), '*', words.length);
    for (byte[] word : encoded) {
      header(out, '$', word.length).put(word).put((byte) '\r').put((byte) '\n');
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private static ByteBuffer header(ByteBuffer out, char type, int size) {
    return out.put((byte) type)
        .put(Integer.toString(size).getBytes(UTF_8))
        .put((byte) '\r')
        .put((byte) '\n');
  }

  /** Converts the strings of a reply to text. */
  static Object toText(Object reply) {
    return switch (reply) {
      case byte[] bytes -> new String(bytes, UTF_8);
      case List<?> list -> list.stream().map(Resp::toText).toList();
      default -> reply;
    };
  }

  /**
   * Consumes one reply. If it is incomplete, consumes nothing and returns null.
   *
   * @param nested receives the pushes that Redis up to 6.2.6 sends inside another reply, possibly
   *     several times
   */
  static @Nullable Object parse(ByteBuffer in, Consumer<Object> nested)
      throws StreamCorruptedException {
    int start = in.position();
    try {
      Object reply = value(in, 0, nested);
      if (reply == null) {
        in.position(start);
      }
      return reply;
    } catch (NumberFormatException e) {
      throw corrupt();
    }
  }

  private static @Nullable Object value(ByteBuffer in, int depth, Consumer<Object> nested)
      throws StreamCorruptedException {
    if (!in.hasRemaining()) {
      return null;
    }
    byte type = in.get();
    if ("$+:_-*%>".indexOf(type) < 0 || depth > MAX_DEPTH) {
      throw corrupt();
    }
    int end = in.position();
    while (end < in.limit() && in.get(end) != '\r') {
      end++;
    }
    byte[] line = take(in, end - in.position());
    if (line == null || type == '+') {
      return line;
    }
    String text = new String(line, UTF_8);
    return switch (type) {
      case '_' -> NIL;
      case '-' -> new Failure(text);
      case ':' -> Long.valueOf(text);
      default -> sized(in, type, Integer.parseInt(text), depth, nested);
    };
  }

  private static @Nullable Object sized(
      ByteBuffer in, byte type, int size, int depth, Consumer<Object> nested)
      throws StreamCorruptedException {
    if (size < 0) {
      return NIL;
    }
    if (type == '$') {
      return take(in, size);
    }
    List<Object> elements = new ArrayList<>();
    while (elements.size() < (type == '%' ? 2L * size : size)) {
      Object element = value(in, depth + 1, nested);
      if (element == null) {
        return null;
      }
      if (element instanceof Push) {
        nested.accept(element);
      } else {
        elements.add(element);
      }
    }
    return type == '>' ? new Push(elements) : elements;
  }

  /** Consumes bytes and the line break after them. */
  private static byte @Nullable [] take(ByteBuffer in, int size) {
    if (in.remaining() - 2 < size) {
      return null;
    }
    byte[] bytes = new byte[size];
    in.get(bytes).position(in.position() + 2);
    return bytes;
  }

  private static StreamCorruptedException corrupt() {
    return new StreamCorruptedException("the reply is not valid RESP3");
  }
}
