package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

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
  private final DataInputStream in;
  private final OutputStream out;

  CacheConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /**
   * Sends commands in one batch and returns their replies.
   *
   * @param commands the words of each command; a word is a byte array or is sent as its string form
   * @param maxBytes the number of bytes to keep of each string
   */
  List<Reply> pipeline(List<? extends List<?>> commands, int maxBytes) throws IOException {
    for (List<?> command : commands) {
      writeLine(ByteText.utf8("*" + command.size()));
      for (Object word : command) {
        byte[] bytes = word instanceof byte[] raw ? raw : ByteText.utf8(word.toString());
        writeLine(ByteText.utf8("$" + bytes.length));
        writeLine(bytes);
      }
    }
    out.flush();
    try {
      return readReplies(commands.size(), maxBytes);
    } catch (EOFException e) {
      throw new IOException("the cache closed the connection", e);
    } catch (NumberFormatException e) {
      throw new IOException("the reply is not valid RESP2", e);
    }
  }

  private void writeLine(byte[] bytes) throws IOException {
    out.write(bytes);
    out.write('\r');
    out.write('\n');
  }

  private byte[] readLine() throws IOException {
    var line = new ByteArrayOutputStream();
    for (byte next = in.readByte(); next != '\r'; next = in.readByte()) {
      line.write(next);
    }
    in.skipNBytes(1);
    return line.toByteArray();
  }

  private long readNumber() throws IOException {
    return Long.parseLong(new String(readLine(), UTF_8));
  }

  private List<Reply> readReplies(long count, int maxBytes) throws IOException {
    List<Reply> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(
          switch (in.readByte()) {
            case '+' -> {
              byte[] status = readLine();
              yield new Bulk(status, status.length);
            }
            case '-' -> new Failure(new String(readLine(), UTF_8));
            case ':' -> new Int(readNumber());
            case '*' -> new Array(readReplies(readNumber(), maxBytes));
            case '$' -> readBulk(readNumber(), maxBytes);
            default -> throw new IOException("the reply is not valid RESP2");
          });
    }
    return replies;
  }

  private Bulk readBulk(long size, int maxBytes) throws IOException {
    if (size < 0) {
      return new Bulk(new byte[0], 0);
    }
    byte[] head = new byte[(int) Math.min(size, maxBytes)];
    in.readFully(head);
    in.skipNBytes(size - head.length + "\r\n".length());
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
