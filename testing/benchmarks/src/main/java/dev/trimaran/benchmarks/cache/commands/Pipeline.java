package dev.trimaran.benchmarks.cache.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A connection that sends batches of commands. Parsing a long reply would cost as much as producing
 * it, so each batch ends with an {@code ECHO}, and the connection only looks for that reply.
 */
final class Pipeline implements AutoCloseable {

  private static final String MARKER = "end-of-batch";
  private static final ByteBuffer END = ByteBuffer.wrap((MARKER + "\r\n").getBytes(ISO_8859_1));
  private static final int TIMEOUT_MILLIS = 60_000;

  private final ByteBuffer replies = ByteBuffer.allocateDirect(4 << 20);
  private final SocketChannel channel;
  private final Selector selector;
  private final SelectionKey key;

  Pipeline(InetSocketAddress server) throws IOException {
    channel = SocketChannel.open(server);
    selector = Selector.open();
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    key = channel.register(selector, 0);
  }

  /** Encodes a command in RESP, with one character for each byte. */
  static String command(Object... words) {
    var text = new StringBuilder("*").append(words.length).append("\r\n");
    for (Object each : words) {
      String word = each.toString();
      text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return text.toString();
  }

  /** Turns encoded commands into a batch, which can be sent repeatedly. */
  static ByteBuffer batch(String commands) {
    byte[] bytes = (commands + command("ECHO", MARKER)).getBytes(ISO_8859_1);
    return ByteBuffer.allocateDirect(bytes.length).put(bytes);
  }

  /** Sends a batch, and waits for its last reply. */
  void send(ByteBuffer batch) throws IOException {
    batch.rewind();
    replies.clear();
    while (true) {
      if (batch.hasRemaining()) {
        channel.write(batch);
      }
      key.interestOps(SelectionKey.OP_READ | (batch.hasRemaining() ? SelectionKey.OP_WRITE : 0));
      if (selector.select(_ -> {}, TIMEOUT_MILLIS) == 0 || channel.read(replies) < 0) {
        throw new IOException("the server closed the connection, or did not respond for a minute");
      }
      // Only the last bytes are kept, because the marker can arrive in two reads.
      replies.flip().position(Math.max(0, replies.limit() - END.limit()));
      if (replies.equals(END)) {
        return;
      }
      replies.compact();
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      selector.close();
    }
  }
}
