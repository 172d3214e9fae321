package dev.trimaran.io.net;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.base.tls.TlsProblem.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

  /** The minimum timeout of a read over TLS. The first handshake in a JVM is slow. */
  public static final Duration TLS_TIMEOUT = Duration.ofSeconds(5);

  /** The maximum size of an answer. */
  static final int MAX_ANSWER_BYTES = 4 << 20;

  /** Thrown if a process listens at the address, but TLS prevents an answer. */
  public static final class TlsFailure extends IOException {

    private static final long serialVersionUID = 1;

    /** Whether the other side is known to use TLS. */
    private final boolean hasPeerTls;

    TlsFailure(String message, boolean hasPeerTls, @Nullable Throwable cause) {
      super(message, cause);
      this.hasPeerTls = hasPeerTls;
    }
  }

  private final InputStream input;
  private final FrameReader reader = new FrameReader(Hello.MAX_BYTES);
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;

  private Inquiry(InputStream input) {
    this.input = input;
  }

  /** Sends a question in clear text. See {@link #ask(InetSocketAddress, String, Duration, Tls)}. */
  public static Optional<ByteBuffer> ask(
      InetSocketAddress address, String question, Duration timeout) throws IOException {
    return ask(address, question, timeout, null);
  }

  /**
   * Sends a question and blocks until the answer arrives. If TLS is optional and fails, the
   * question is sent again in clear text.
   *
   * @param question the text of the question, which is truncated after about 1,000 bytes
   * @param timeout the timeout for connecting and for each read. A read over TLS may take at least
   *     {@link #TLS_TIMEOUT}.
   * @param tls the caller's certificate and the CAs of the nodes, or null for clear text
   * @return the answer, or empty if the node runs a release up to 0.2.0
   * @throws TlsFailure if either side rejects the other's certificate, or only one side uses TLS
   * @throws ProtocolException if the process at the address does not answer inquiries
   * @throws IOException if the address cannot be reached
   */
  public static Optional<ByteBuffer> ask(
      InetSocketAddress address, String question, Duration timeout, @Nullable Tls tls)
      throws IOException {
    if (tls == null) {
      return askInClearText(address, question, timeout);
    }
    try {
      return askOverTls(address, question, timeout, tls);
    } catch (TlsFailure failure) {
      boolean mayFallBack = tls.mode() == TlsMode.OPTIONAL;
      if (!mayFallBack && failure.hasPeerTls) {
        throw failure;
      }
      // Without a fallback, an empty question distinguishes a node without TLS from a proxy that
      // accepts connections for a node that is down. The answer is not trusted.
      Optional<ByteBuffer> answer;
      try {
        answer = askInClearText(address, mayFallBack ? question : "", timeout);
      } catch (TlsFailure e) {
        throw failure; // The node requires TLS, and the first failure names the cause.
      }
      if (mayFallBack) {
        return answer;
      }
      throw new TlsFailure("it has no TLS between nodes, which this node requires", false, failure);
    }
  }

  private static Optional<ByteBuffer> askInClearText(
      InetSocketAddress address, String question, Duration timeout) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(address, millis(timeout));
      socket.setSoTimeout(millis(timeout));
      return exchange(socket, question);
    }
  }

  private static Optional<ByteBuffer> askOverTls(
      InetSocketAddress address, String question, Duration timeout, Tls tls) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(address, millis(timeout));
      socket.setSoTimeout(Math.max(millis(timeout), millis(TLS_TIMEOUT)));
      socket.setTcpNoDelay(true);
      try {
        Socket secure =
            tls.context()
                .getSocketFactory()
                .createSocket(socket, address.getHostString(), address.getPort(), true);
        return exchange(secure, question);
      } catch (ProtocolException | SocketTimeoutException e) {
        throw e; // Neither says anything about certificates.
      } catch (IOException e) {
        TlsProblem problem = tls.explainAsClient(e);
        boolean hasPeerTls = problem.kind() != Kind.CLOSED && problem.kind() != Kind.CLEAR_TEXT;
        throw new TlsFailure("the TLS handshake failed: " + problem, hasPeerTls, e);
      }
    }
  }

  private static int millis(Duration timeout) {
    return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
  }

  private static Optional<ByteBuffer> exchange(Socket socket, String question) throws IOException {
    ByteBuffer payload = new Hello(VERSION, 0, Hello.ANYONE, Hello.ANYONE, question).encode();
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[Hello.MAX_BYTES + FrameReader.HEADER_BYTES]);
    new FrameWriter().write(bytes.clear(), payload.remaining(), payload);
    bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
    return new Inquiry(socket.getInputStream()).readAnswer();
  }

  private Optional<ByteBuffer> readAnswer() throws IOException {
    String refusal = Hello.decode(readFrame()).refusal();
    if (refusal.equals(Hello.TLS_REQUIRED)) {
      throw new TlsFailure(refusal, true, null);
    }
    if (refusal.equals(Hello.NO_INQUIRIES)) {
      throw new ProtocolException(refusal);
    }
    if (!refusal.isEmpty()) {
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
