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
 * A stub server with one thread that replies {@code +PONG} to every request. It does no real work,
 * so it shows the highest throughput that the load generator can measure on this machine, and the
 * CPU time that the sockets alone need.
 */
public final class PongServer {

  private static final int READ_BYTES = 1 << 17;
  private static final int BACKLOG = 511;
  private static final byte[] REPLY = "+PONG\r\n".getBytes(US_ASCII);

  /** Counts the requests of one connection, and skips their arguments without reading them. */
  private static final class Requests {
    private int kind;
    private int number;
    private int arguments;
    private int skipped;

    /** Returns how many requests end in these bytes. */
    int count(ByteBuffer in) {
      int count = 0;
      while (in.hasRemaining()) {
        if (skipped > 0) {
          int step = Math.min(skipped, in.remaining());
          in.position(in.position() + step);
          skipped -= step;
          count += skipped == 0 && --arguments == 0 ? 1 : 0;
          continue;
        }
        byte next = in.get();
        if (kind == 0) {
          kind = next;
          number = 0;
        } else if (next == '\n') {
          switch (kind) {
            case '*' -> arguments = number;
            case '$' -> skipped = number + 2;
            default -> count++; // An inline command.
          }
          kind = 0;
        } else if (next != '\r') {
          number = 10 * number + next - '0';
        }
      }
      return count;
    }
  }

  private final ByteBuffer in = ByteBuffer.allocateDirect(READ_BYTES);
  private final ByteBuffer out = ByteBuffer.allocateDirect(READ_BYTES * REPLY.length);
  private final Selector selector;
  private final ServerSocketChannel listener;

  private PongServer(int port) throws IOException {
    this.selector = Selector.open();
    this.listener = ServerSocketChannel.open();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
    listener.configureBlocking(false);
    listener.register(selector, SelectionKey.OP_ACCEPT);
  }

  /** Serves on the port given as the only argument until the process is stopped. */
  public static void main(String[] args) throws IOException {
    new PongServer(Integer.parseInt(args[0])).serve();
  }

  private void serve() throws IOException {
    while (true) {
      selector.select(this::handleReadyKey);
    }
  }

  private void handleReadyKey(SelectionKey key) {
    try {
      if (key.isAcceptable()) {
        accept();
      } else if (!answer((SocketChannel) key.channel(), (Requests) key.attachment())) {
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
    client.register(selector, SelectionKey.OP_READ, new Requests());
  }

  /** Replies to the available requests. Returns false if the client has disconnected. */
  private boolean answer(SocketChannel client, Requests requests) {
    in.clear();
    out.clear();
    try {
      if (client.read(in) < 0) {
        return false;
      }
      in.flip();
      for (int count = requests.count(in); count > 0; count--) {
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
}
