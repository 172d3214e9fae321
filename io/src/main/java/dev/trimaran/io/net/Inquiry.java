package dev.trimaran.io.net;

import dev.trimaran.base.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * One question to the peer port of a node, from a process that does not yet know its own ID or the
 * cluster's ID and therefore cannot complete a handshake.
 *
 * <p>The question is a {@link Hello} with a reserved version number, and its text takes the place
 * of the rejection reason. The node responds with its own {@code Hello}, sends the answer as a
 * second frame, and closes the connection. A release up to 0.2.0 rejects the version number, which
 * lets the caller distinguish an old node from a wrong address.
 */
public final class Inquiry {

  /** The version number that marks a {@link Hello} as an inquiry. */
  static final int VERSION = 0x8001;

  /** The maximum size of an answer. */
  static final int MAX_ANSWER_BYTES = 4 << 20;

  /** Stands for both node IDs, which the caller does not know and which must not be zero. */
  private static final NodeId ANYONE = new NodeId(-1);

  private final InputStream input;
  private final FrameReader reader = new FrameReader(Hello.MAX_BYTES);
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;

  private Inquiry(InputStream input) {
    this.input = input;
  }

  /**
   * Sends a question and blocks until the answer arrives.
   *
   * @param question the text of the question, which is truncated after about 1,000 bytes
   * @param timeout the timeout for connecting and for each read
   * @return the answer, or empty if the node does not answer inquiries
   * @throws IOException if the address cannot be reached or is not the peer port of a node
   */
  public static Optional<ByteBuffer> ask(
      InetSocketAddress address, String question, Duration timeout) throws IOException {
    int timeoutMs = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    try (Socket socket = new Socket()) {
      socket.connect(address, timeoutMs);
      socket.setSoTimeout(timeoutMs);
      ByteBuffer payload = new Hello(VERSION, 0, ANYONE, ANYONE, question).encode();
      ByteBuf bytes = Unpooled.wrappedBuffer(new byte[Hello.MAX_BYTES + FrameReader.HEADER_BYTES]);
      new FrameWriter().write(bytes.clear(), payload.remaining(), payload);
      bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
      return new Inquiry(socket.getInputStream()).readAnswer();
    }
  }

  private Optional<ByteBuffer> readAnswer() throws IOException {
    if (!Hello.decode(readFrame()).refusal().isEmpty()) {
      return Optional.empty();
    }
    reader.maxBytes(MAX_ANSWER_BYTES);
    return Optional.of(readFrame());
  }

  private ByteBuffer readFrame() throws IOException {
    while (true) {
      ByteBuffer frame = reader.next(unread);
      if (frame != null) {
        return frame;
      }
      byte[] chunk = new byte[8192];
      int length = input.read(chunk);
      if (length < 0) {
        throw new EOFException("the connection was closed without an answer");
      }
      unread = Unpooled.wrappedBuffer(chunk, 0, length);
    }
  }
}
