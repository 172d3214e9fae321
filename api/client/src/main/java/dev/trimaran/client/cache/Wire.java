package dev.trimaran.client.cache;

import dev.trimaran.base.codec.Address;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.ClientConfigs;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking socket, with optional TLS. A blocking socket could not be shared, because an
 * interrupt of the virtual thread that uses it would close it. Only {@link #close} and {@link
 * #awaitInput} are thread-safe.
 */
final class Wire {
  /** At least the size of a TLS record. */
  private static final int BUFFER_BYTES = 32 * 1024;

  private final SocketChannel channel;
  private final Selector selector;
  private final SelectionKey key;
  private final @Nullable SSLEngine tls;
  private final ByteBuffer nothing = ByteBuffer.allocate(0);

  // Between calls, each buffer's contents end at its position.
  private final ByteBuffer toSocket = ByteBuffer.allocate(BUFFER_BYTES);
  private final ByteBuffer encrypted;
  private ByteBuffer received = ByteBuffer.allocate(2 * BUFFER_BYTES);

  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();

  /** Starts to connect. */
  Wire(String address, Credentials credentials) throws IOException {
    Address node = Address.parse(address);
    String host = node.host();
    var target = new InetSocketAddress(host, node.port());
    if (target.isUnresolved()) {
      throw new UnknownHostException(host);
    }
    // Without a port, no session is resumed. The JDK would keep each resumed session for as long as
    // the connection of the original session is open.
    tls =
        credentials.usesTls()
            ? ClientConfigs.sslContext(credentials).createSSLEngine(host, -1)
            : null;
    if (tls != null) {
      tls.setUseClientMode(true); // The context itself verifies the host name.
      tls.beginHandshake();
    }
    encrypted = ByteBuffer.allocate(tls == null ? 0 : BUFFER_BYTES);
    channel = SocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      channel.configureBlocking(false);
      channel.connect(target);
      selector = Selector.open();
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    key = channel.register(selector, SelectionKey.OP_CONNECT);
  }

  void add(byte[] bytes) {
    unsent.add(ByteBuffer.wrap(bytes));
  }

  /** Sends as much as the socket accepts. Returns whether it sent anything. */
  boolean flush() throws IOException {
    boolean sent = false;
    while (channel.isConnected() || channel.finishConnect()) {
      fill();
      if (toSocket.position() == 0) {
        break;
      }
      sent |= channel.write(toSocket.flip()) > 0;
      if (toSocket.compact().position() > 0) {
        break;
      }
    }
    return sent;
  }

  private void fill() throws IOException {
    if (tls != null) {
      // Small commands share a record. The limit keeps the cost of a long queue linear.
      ByteBuffer[] parts =
          Stream.concat(unsent.stream().limit(256), Stream.of(nothing)).toArray(ByteBuffer[]::new);
      finish(tls, tls.wrap(parts, toSocket));
    }
    for (ByteBuffer next = unsent.peek(); next != null; next = unsent.peek()) {
      int count = tls == null ? Math.min(next.remaining(), toSocket.remaining()) : 0;
      toSocket.put(next.array(), next.position(), count);
      if (next.position(next.position() + count).hasRemaining()) {
        return;
      }
      unsent.remove();
    }
  }

  /** Passes on the complete replies that have arrived. Returns whether any bytes have arrived. */
  boolean read(Consumer<Object> replies) throws IOException {
    if (!channel.isConnected()) {
      return false;
    }
    int count = channel.read(tls == null ? room() : encrypted);
    if (count < 0) {
      throw new EOFException("the connection was closed");
    }
    parse(replies);
    while (tls != null && encrypted.position() > 0) {
      SSLEngineResult result = tls.unwrap(encrypted.flip(), room());
      encrypted.compact();
      parse(replies);
      finish(tls, result);
      boolean sent =
          tls.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP && flush();
      if (result.bytesConsumed() == 0 && !sent) {
        break;
      }
    }
    return count > 0;
  }

  /**
   * Offers only a part of a large buffer, because the JDK allocates native memory of the offered
   * size.
   */
  private ByteBuffer room() {
    if (received.capacity() - received.position() < BUFFER_BYTES) {
      received = ByteBuffer.allocate(2 * received.capacity()).put(received.flip());
    } else if (received.position() == 0 && received.capacity() > 8 * BUFFER_BYTES) {
      received = ByteBuffer.allocate(2 * BUFFER_BYTES);
    }
    return received.limit(received.position() + BUFFER_BYTES);
  }

  private void parse(Consumer<Object> replies) throws IOException {
    Resp.readAll(received.flip(), replies);
    if (received.position() == 0) {
      received.position(
          received.limit()); // Do not copy a large, incomplete reply after every read.
    } else {
      received.compact();
    }
  }

  private static void finish(SSLEngine engine, SSLEngineResult result) throws EOFException {
    if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
      throw new EOFException("the connection was closed");
    }
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }

  /**
   * After {@link #flush}, waits until the socket is ready, the time has passed or the thread is
   * interrupted.
   */
  void await(long nanos) throws IOException {
    int transfer = SelectionKey.OP_READ | (toSocket.position() > 0 ? SelectionKey.OP_WRITE : 0);
    key.interestOps(channel.isConnected() ? transfer : SelectionKey.OP_CONNECT);
    selector.select(ready -> {}, Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
  }

  /** Waits until input arrives or the thread is interrupted, without reading. */
  void awaitInput(Selector own) throws IOException {
    channel.register(own, SelectionKey.OP_READ);
    own.select(ready -> {});
  }

  void close() {
    try (selector) {
      channel.close();
    } catch (IOException _) {
      // The requests of this socket have already failed.
    }
  }
}
