package dev.trimaran.events.node.api;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * One or several messages of a call in wire form. gRPC frames each message and passes it to the
 * event loop, which with small events costs more than everything else. So where the transport knows
 * a {@link PackMark}, gRPC receives many messages as one: the mark, then messages that already have
 * their prefixes.
 *
 * @param bytes the array, which can be reused once the pack is sent
 */
record PackedMessages(byte[] bytes, int from, int to) {

  /**
   * The length of the prefix of each message: whether it is compressed, u8, and its length, u32.
   */
  static final int PREFIX = 5;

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

  /** Copies the bytes once, to the buffer of the transport. */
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
