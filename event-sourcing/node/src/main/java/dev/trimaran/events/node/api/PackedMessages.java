package dev.trimaran.events.node.api;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * One or more response messages in wire format. Normally, gRPC frames each message separately and
 * hands it to the event loop. For small events, that overhead dominates the cost of a read. If the
 * transport supports it, many messages are therefore passed to gRPC as a single message. That
 * message consists of a marker ({@link PackMark}), followed by the original messages, each already
 * framed.
 *
 * @param bytes the backing array, which can be reused after the messages have been sent
 */
record PackedMessages(byte[] bytes, int from, int to) {

  /** The length of each message's gRPC frame prefix: a compression flag (u8) and a length (u32). */
  static final int FRAME_PREFIX_BYTES = 5;

  static final MethodDescriptor.Marshaller<PackedMessages> MARSHALLER = new Marshaller();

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
  private static final class Content extends ByteArrayInputStream
      implements KnownLength, Drainable {

    Content(PackedMessages pack) {
      super(pack.bytes, pack.from, pack.to - pack.from);
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      int length = count - pos;
      target.write(buf, pos, length);
      pos = count;
      return length;
    }
  }
}
