package dev.trimaran.benchmarks.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.benchmarks.load.Protobuf;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.SplittableRandom;

/** An event to append. It is encoded once, and only its ID changes each time it is sent. */
final class ProposedEvent {

  /**
   * The number of bytes in a negative number encoded as a protobuf varint. Both 64-bit halves of
   * each event ID are made negative, so that every encoded ID has the same size.
   */
  private static final int NEGATIVE_VARINT_BYTES = 10;

  private final SplittableRandom random = new SplittableRandom(44);

  /** The encoded event, which ends with the two halves of its ID. */
  private final ByteBuf message = Unpooled.buffer();

  ProposedEvent(int dataBytes) {
    byte[] data = new byte[dataBytes];
    random.nextBytes(data);
    Protobuf.bytes(message, 2, metadata("type", "benchmark"));
    Protobuf.bytes(message, 2, metadata("content-type", "application/octet-stream"));
    Protobuf.bytes(message, 4, data);
    ByteBuf id = Unpooled.buffer();
    id(id, -1, -1);
    Protobuf.bytes(message, 1, id);
  }

  private static ByteBuf metadata(String key, String value) {
    ByteBuf entry = Unpooled.buffer();
    Protobuf.bytes(entry, 1, key.getBytes(UTF_8));
    Protobuf.bytes(entry, 2, value.getBytes(UTF_8));
    return entry;
  }

  /** Writes a UUID in its structured form, as two numbers. */
  static void id(ByteBuf out, long high, long low) {
    ByteBuf numbers = Unpooled.buffer();
    Protobuf.number(numbers, 1, high);
    Protobuf.number(numbers, 2, low);
    Protobuf.bytes(out, 1, numbers);
  }

  /**
   * Writes the event with a new ID.
   *
   * @param field the field number in the enclosing message
   */
  void writeTo(ByteBuf out, int field) {
    int end = message.writerIndex();
    Protobuf.writeVarint(
        message.writerIndex(end - 2 * NEGATIVE_VARINT_BYTES - 1), randomNegativeLong());
    Protobuf.writeVarint(message.writerIndex(end - NEGATIVE_VARINT_BYTES), randomNegativeLong());
    Protobuf.bytes(out, field, message);
  }

  private long randomNegativeLong() {
    return random.nextLong() | Long.MIN_VALUE;
  }
}
