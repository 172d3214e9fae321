package dev.trimaran.events.node.api.reply;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One or more response messages in wire format. Normally, gRPC frames each message separately and
 * hands it to the event loop. For small events, that overhead dominates the cost of a read. If the
 * transport supports it, many messages are therefore passed to gRPC as a single message. That
 * message consists of a marker ({@link PackMark}), followed by the original messages, each already
 * framed.
 *
 * @param bytes the backing array, which can be reused after the messages have been sent
 * @param inserts large arrays that belong between the bytes, in ascending order of their offsets
 */
public record PackedMessages(byte[] bytes, int from, int to, List<Insert> inserts) {

  /** An array that is sent before the byte at an offset, without being copied on the heap. */
  record Insert(int offset, byte[] content) {}

  public int size() {
    int size = to - from;
    for (Insert insert : inserts) {
      size += insert.content.length;
    }
    return size;
  }

  /** The length of each message's gRPC frame prefix: a compression flag (u8) and a length (u32). */
  static final int FRAME_PREFIX_BYTES = 5;

  public static final MethodDescriptor.Marshaller<PackedMessages> MARSHALLER = new Marshaller();

  private static final class Marshaller implements MethodDescriptor.Marshaller<PackedMessages> {
    @Override
    public InputStream stream(PackedMessages pack) {
      return new Content(pack);
    }

    @Override
    public PackedMessages parse(InputStream stream) {
      throw new UnsupportedOperationException(
          "packed messages can only be sent; the client receives them as individual messages");
    }
  }

  /** An input stream that copies the bytes directly to the transport's buffer. */
  private static final class Content extends InputStream implements KnownLength, Drainable {
    private final List<ByteBuffer> parts = new ArrayList<>(1);

    Content(PackedMessages pack) {
      int at = pack.from;
      for (Insert insert : pack.inserts) {
        parts.add(ByteBuffer.wrap(pack.bytes, at, insert.offset - at));
        parts.add(ByteBuffer.wrap(insert.content));
        at = insert.offset;
      }
      parts.add(ByteBuffer.wrap(pack.bytes, at, pack.to - at));
    }

    @Override
    public int available() {
      int length = 0;
      for (ByteBuffer part : parts) {
        length += part.remaining();
      }
      return length;
    }

    @Override
    public int read() {
      for (ByteBuffer part : parts) {
        if (part.hasRemaining()) {
          return Byte.toUnsignedInt(part.get());
        }
      }
      return -1;
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      int length = available();
      for (ByteBuffer part : parts) {
        target.write(part.array(), part.position(), part.remaining());
      }
      parts.clear();
      return length;
    }
  }
}
