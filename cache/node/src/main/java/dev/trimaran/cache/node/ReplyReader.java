package dev.trimaran.cache.node;

import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a RESP2 reply has the expected type, and returns its value. An error reply is thrown
 * as an exception with the error's message.
 */
final class ReplyReader {

  private ReplyReader() {}

  static void simple(byte[] reply) {
    expect(reply, '+');
  }

  static long integer(byte[] reply) {
    expect(reply, ':');
    return ReplyBytes.integer(reply);
  }

  static boolean isNull(byte[] reply) {
    throwIfError(reply);
    return ReplyBytes.isNull(reply);
  }

  static Optional<byte[]> bulk(byte[] reply) {
    expect(reply, '$');
    return ReplyBytes.bulk(reply);
  }

  /** Returns the elements of an array of bulk strings and nulls. */
  static List<Optional<byte[]>> bulks(byte[] reply) {
    expect(reply, '*');
    return ReplyBytes.bulks(reply);
  }

  private static void expect(byte[] reply, char kind) {
    throwIfError(reply);
    if (reply[0] != kind) {
      throw new IllegalStateException("unexpected reply type: " + ReplyBytes.line(reply));
    }
  }

  private static void throwIfError(byte[] reply) {
    if (ReplyBytes.isError(reply)) {
      String text = ReplyBytes.line(reply);
      throw text.startsWith("OOM ")
          ? new CacheFullException(text)
          : new IllegalStateException(text);
    }
  }
}
