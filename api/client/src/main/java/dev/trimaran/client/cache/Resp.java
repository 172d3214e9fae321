package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.base.resp.RespStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads replies from a buffer, in which the last reply may have arrived only in part. */
final class Resp extends RespParser {

  private final ByteBuffer in;
  private final Consumer<Object> replies;

  private Resp(ByteBuffer in, Consumer<Object> replies) {
    this.in = in;
    this.replies = replies;
  }

  /** Encodes a command. A word is a byte array or is sent as its string form. */
  static byte[] command(Object... words) {
    return RespStream.encode(Arrays.asList(words));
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
   * Consumes the complete replies, whose strings are byte arrays. A push inside another reply is
   * passed on first, and again for each call that finds the other reply incomplete.
   */
  static void readAll(ByteBuffer in, Consumer<Object> replies) throws IOException {
    var parser = new Resp(in, replies);
    int consumed = in.position();
    for (Object reply = parser.parse(); reply != null; reply = parser.parse()) {
      consumed = in.position();
      replies.accept(reply);
    }
    in.position(consumed);
  }

  @Override
  protected int next() {
    return in.hasRemaining() ? in.get() & 0xff : -1;
  }

  @Override
  protected byte @Nullable [] line() {
    int end = in.position();
    while (end < in.limit() && in.get(end) != '\r') {
      end++;
    }
    return string(end - in.position());
  }

  @Override
  protected byte @Nullable [] string(int size) {
    if (in.remaining() - 2 < size) {
      return null;
    }
    byte[] bytes = new byte[size];
    in.get(bytes).position(in.position() + 2);
    return bytes;
  }

  @Override
  protected void nestedPush(Push push) {
    replies.accept(push);
  }
}
