package dev.trimaran.benchmarks.cache.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/**
 * A stub server that replies {@code +PONG} to every request. It does no real work, so its
 * throughput is the highest that the load generator can measure on this machine. The server has one
 * thread, which busy-polls while a client is connected.
 */
public final class PongServer {

  private static final int READ_BYTES = 1 << 16;

  /**
   * The byte that starts every request in the Redis protocol. Benchmark keys and values never
   * contain this byte, so the number of occurrences is the number of requests.
   */
  private static final byte REQUEST_START_BYTE = '*';

  private static final byte[] REPLY = "+PONG\r\n".getBytes(US_ASCII);

  private final ByteBuffer in = ByteBuffer.allocateDirect(READ_BYTES);
  private final ByteBuffer out = ByteBuffer.allocateDirect(READ_BYTES * REPLY.length);
  private final Selector selector;
  private final ServerSocketChannel listener;

  private PongServer(int port) throws IOException {
    this.selector = Selector.open();
    this.listener = ServerSocketChannel.open();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    listener.configureBlocking(false);
    listener.register(selector, SelectionKey.OP_ACCEPT);
  }

  /** Serves on the port given as the only argument until the process is stopped. */
  public static void main(String[] args) throws IOException {
    new PongServer(Integer.parseInt(args[0])).serve();
  }

  private void serve() throws IOException {
    while (true) {
      if (selector.keys().size() > 1) {
        selector.selectNow(this::handleReadyKey);
      } else {
        selector.select(this::handleReadyKey);
      }
    }
  }

  private void handleReadyKey(SelectionKey key) {
    try {
      if (key.isAcceptable()) {
        accept();
      } else if (!answer((SocketChannel) key.channel())) {
        key.channel().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() throws IOException {
    SocketChannel client = listener.accept();
    client.configureBlocking(false);
    client.setOption(StandardSocketOptions.TCP_NODELAY, true);
    client.register(selector, SelectionKey.OP_READ);
  }

  /** Replies to the available requests. Returns false if the client has disconnected. */
  private boolean answer(SocketChannel client) {
    in.clear();
    out.clear();
    try {
      if (client.read(in) < 0) {
        return false;
      }
      in.flip();
      boolean line = in.hasRemaining() && in.get(0) == 'P';
      for (int requests = line ? 1 : count(in); requests > 0; requests--) {
        out.put(REPLY);
      }
      out.flip();
      while (out.hasRemaining()) {
        client.write(out);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static int count(ByteBuffer requests) {
    int count = 0;
    while (requests.hasRemaining()) {
      count += requests.get() == REQUEST_START_BYTE ? 1 : 0;
    }
    return count;
  }
}
