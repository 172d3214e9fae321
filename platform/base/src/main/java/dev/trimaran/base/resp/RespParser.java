package dev.trimaran.base.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the values of RESP2 and RESP3. A subclass supplies the bytes, and either waits for missing
 * bytes or reports that the value is incomplete.
 *
 * <p>A value is the result of {@link #string}, the {@code byte[]} of any other text, a {@link
 * Long}, a {@link List}, {@link #NIL}, a {@link Failure} or a {@link Push}. A map becomes a list of
 * alternating names and values.
 */
public abstract class RespParser {

  /** The characters with which a value can start. */
  protected static final String TYPES = "$+:_-*%>~=!,#(|";

  public static final Object NIL = new Object();

  /** Keeps the recursion well within a thread's stack. */
  private static final int MAX_DEPTH = 128;

  public record Failure(String text) {}

  public record Push(List<?> elements) {}

  protected RespParser() {}

  /** Consumes one byte. Returns -1 if it has not arrived. */
  protected abstract int next() throws IOException;

  /** Consumes the rest of a line, and returns it without the line break, or null if incomplete. */
  protected abstract byte @Nullable [] line() throws IOException;

  /** Consumes a string of {@code size} bytes and its line break. Returns null if incomplete. */
  protected abstract @Nullable Object string(int size) throws IOException;

  /** Receives a push that Redis up to 6.2.6 sends inside another reply. */
  protected void nestedPush(Push push) {}

  /**
   * Consumes one value. Returns null if it is incomplete, after consuming a part of it.
   *
   * @throws StreamCorruptedException if the value is malformed
   */
  protected final @Nullable Object parse() throws IOException {
    try {
      return value(0);
    } catch (NumberFormatException _) {
      throw corrupt();
    }
  }

  private @Nullable Object value(int depth) throws IOException {
    int type = next();
    if (type < 0) {
      return null;
    }
    if (TYPES.indexOf(type) < 0 || depth > MAX_DEPTH) {
      throw corrupt();
    }
    byte[] line = line();
    if (line == null) {
      return null;
    }
    return switch (type) {
      case '+', ',', '#', '(' -> line;
      case '_' -> NIL;
      case '-' -> new Failure(new String(line, UTF_8));
      case ':' -> Long.valueOf(new String(line, UTF_8));
      default -> sized(type, Integer.parseInt(new String(line, UTF_8)), depth);
    };
  }

  private @Nullable Object sized(int type, int size, int depth) throws IOException {
    if (type == '$' || type == '=' || type == '!') {
      return size < 0 ? NIL : string(size);
    }
    // Attributes are a map, which the actual value follows.
    long count = type == '%' ? 2L * size : type == '|' ? 2L * Math.max(0, size) + 1 : size;
    List<Object> elements = new ArrayList<>();
    while (elements.size() < count) {
      Object element = value(depth + 1);
      if (element == null) {
        return null;
      }
      if (element instanceof Push push) {
        nestedPush(push);
      } else {
        elements.add(element);
      }
    }
    return type == '>' ? new Push(elements) : type == '|' ? elements.getLast() : elements;
  }

  private static StreamCorruptedException corrupt() {
    return new StreamCorruptedException("the reply is not valid RESP");
  }
}
