package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * A RESP2 connection to the cache that keeps only the beginning of each string in a reply. An
 * element of a collection may have hundreds of megabytes, and Redis has no command that returns a
 * part of an element.
 */
final class CacheConnection implements AutoCloseable {

  /** A reply of the cache. The accessors return an empty value for a reply of another kind. */
  sealed interface Reply {

    default String text() {
      return this instanceof Bulk bulk ? new String(bulk.head(), UTF_8) : "";
    }

    default List<Reply> elements() {
      return List.of();
    }
  }

  /** A string of {@code size} bytes that starts with {@code head}. A null reply is empty. */
  record Bulk(byte[] head, long size) implements Reply {}

  record Int(long value) implements Reply {}

  record Array(List<Reply> elements) implements Reply {}

  record Failure(String message) implements Reply {}

  private final Socket socket;
  private final RedisInputStream in;
  private final RedisOutputStream out;

  CacheConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new RedisInputStream(socket.getInputStream());
    this.out = new RedisOutputStream(socket.getOutputStream());
  }

  /**
   * Sends commands in one batch and returns their replies.
   *
   * @param commands the words of each command; a word is a byte array or is sent as its string form
   * @param maxBytes the number of bytes to keep of each string
   */
  List<Reply> pipeline(List<? extends List<?>> commands, int maxBytes) throws IOException {
    for (List<?> command : commands) {
      out.write((byte) '*');
      out.writeIntCrLf(command.size());
      for (Object word : command) {
        byte[] bytes = word instanceof byte[] raw ? raw : ByteText.utf8(word.toString());
        out.write((byte) '$');
        out.writeIntCrLf(bytes.length);
        out.write(bytes);
        out.writeCrLf();
      }
    }
    out.flush();
    try {
      return readReplies(commands.size(), maxBytes);
    } catch (JedisConnectionException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private List<Reply> readReplies(long count, int maxBytes) throws IOException {
    List<Reply> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(
          switch (in.readByte()) {
            case '+' -> {
              byte[] status = in.readLineBytes();
              yield new Bulk(status, status.length);
            }
            case '-' -> new Failure(in.readLine());
            case ':' -> new Int(in.readLongCrLf());
            case '*' -> new Array(readReplies(in.readLongCrLf(), maxBytes));
            case '$' -> readBulk(in.readLongCrLf(), maxBytes);
            default -> throw new IOException("the reply is not valid RESP2");
          });
    }
    return replies;
  }

  private Bulk readBulk(long size, int maxBytes) throws IOException {
    if (size < 0) {
      return new Bulk(new byte[0], 0);
    }
    // RedisInputStream blocks in the empty read of readNBytes(int), and its skip() bypasses its
    // buffer.
    byte[] head = new byte[(int) Math.min(size, maxBytes)];
    in.readNBytes(head, 0, head.length);
    long rest = size - head.length + "\r\n".length();
    byte[] discarded = new byte[(int) Math.min(rest, 64 << 10)];
    while (rest > 0) {
      rest -= in.readNBytes(discarded, 0, (int) Math.min(rest, discarded.length));
    }
    return new Bulk(head, size);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is unusable either way.
    }
  }
}
