package dev.trimaran.server.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.util.JsonFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The JSON text of one message, produced piece by piece. The text is that of protobuf's {@link
 * JsonFormat}, which cannot pause, and is therefore given only the small parts of a message. Maps
 * and well-known types are not supported, because etcd's responses have none.
 */
final class JsonText {

  /** The size of a part that is printed in one step. Base64 pads unless it is a multiple of 3. */
  private static final int STEP_BYTES = 1536;

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  /** A stack of the remaining work. A step appends a little text, and may push further steps. */
  private final Deque<Runnable> steps = new ArrayDeque<>();

  private StringBuilder piece = new StringBuilder();

  JsonText(String prefix, Message message, String suffix) {
    enclose(prefix, suffix);
    steps.push(() -> value(message));
  }

  boolean hasNext() {
    return !steps.isEmpty();
  }

  /** Returns the next piece, which ends with the step that reaches {@code length} characters. */
  byte[] next(int length) {
    while (hasNext() && piece.length() < length) {
      steps.pop().run();
    }
    String text = piece.toString();
    piece = new StringBuilder();
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void enclose(String start, String end) {
    piece.append(start);
    steps.push(() -> piece.append(end));
  }

  private void value(Object value) {
    switch (value) {
      case Message small when small.getSerializedSize() <= STEP_BYTES -> piece.append(print(small));
      case Message large -> {
        enclose("{", "}");
        each(
            large.getAllFields().entrySet().iterator(),
            "",
            field -> field(field.getKey(), field.getValue()));
      }
      case List<?> elements -> {
        enclose("[", "]");
        each(elements.iterator(), "", this::value);
      }
      case ByteString bytes -> {
        enclose("\"", "\"");
        base64(bytes, 0);
      }
      case String text -> {
        enclose("\"", "\"");
        escape(text, 0);
      }
      default -> throw new IllegalArgumentException("cannot divide a " + value.getClass());
    }
  }

  private <T> void each(Iterator<T> items, String separator, Consumer<T> printer) {
    if (items.hasNext()) {
      piece.append(separator);
      steps.push(() -> each(items, ",", printer));
      printer.accept(items.next());
    }
  }

  private void field(FieldDescriptor field, Object value) {
    switch (field.getJavaType()) {
      case MESSAGE, BYTE_STRING, STRING -> {
        piece.append('"').append(field.getName()).append("\":");
        value(value);
      }
      case INT, LONG, FLOAT, DOUBLE, BOOLEAN, ENUM ->
          appendUnwrapped(
              DynamicMessage.newBuilder(field.getContainingType()).setField(field, value).build());
    }
  }

  private void base64(ByteString bytes, int from) {
    int to = Math.min(bytes.size(), from + STEP_BYTES);
    piece.append(Base64.getEncoder().encodeToString(bytes.substring(from, to).toByteArray()));
    if (to < bytes.size()) {
      steps.push(() -> base64(bytes, to));
    }
  }

  private void escape(String text, int from) {
    int limit = Math.min(text.length(), from + STEP_BYTES);
    boolean splitsPair = limit < text.length() && Character.isLowSurrogate(text.charAt(limit));
    int to = splitsPair ? limit - 1 : limit;
    appendUnwrapped(StringValue.of(text.substring(from, to)));
    if (to < text.length()) {
      steps.push(() -> escape(text, to));
    }
  }

  /** Appends a message without its enclosing braces or quotes. */
  private void appendUnwrapped(Message message) {
    String json = print(message);
    piece.append(json, 1, json.length() - 1);
  }

  private static String print(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot convert the response to JSON", e);
    }
  }
}
