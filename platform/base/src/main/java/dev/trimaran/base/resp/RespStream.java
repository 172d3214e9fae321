package dev.trimaran.base.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Encodes commands, and reads RESP2 replies from a stream. */
public final class RespStream {

  /** The heap that a reply takes in addition to its bytes. */
  private static final int REPLY_BYTES = 64;

  private final DataInputStream in;
  private final LongConsumer meter;

  public RespStream(InputStream in) {
    this(in, bytes -> {});
  }

  /**
   * Creates a stream that reports the heap for each part of a reply before it allocates that part.
   *
   * @param meter may throw an exception, after which this stream is unusable
   */
  public RespStream(InputStream in, LongConsumer meter) {
    this.meter = meter;
    this.in = new DataInputStream(new BufferedInputStream(in));
  }

  /** Encodes a command. A word is a byte array or is sent as its string form. */
  public static byte[] encode(List<?> words) {
    var out = new ByteArrayOutputStream();
    out.writeBytes(("*" + words.size() + "\r\n").getBytes(UTF_8));
    for (Object word : words) {
      byte[] bytes = word instanceof byte[] raw ? raw : word.toString().getBytes(UTF_8);
      out.writeBytes(("$" + bytes.length + "\r\n").getBytes(UTF_8));
      out.writeBytes(bytes);
      out.write('\r');
      out.write('\n');
    }
    return out.toByteArray();
  }

  /**
   * Waits for {@code count} replies.
   *
   * @param maxBytes the number of bytes to keep of each bulk string
   * @throws EOFException if the stream ends first
   * @throws StreamCorruptedException if a reply is malformed
   */
  public List<Reply> read(int count, int maxBytes) throws IOException {
    try {
      return readReplies(count, maxBytes);
    } catch (EOFException e) {
      throw new EOFException("the cache closed the connection");
    } catch (NumberFormatException e) {
      throw new StreamCorruptedException("the reply is not valid RESP2");
    }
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
      meter.accept(REPLY_BYTES);
      replies.add(
          switch (in.readByte()) {
            case '+' -> {
              byte[] status = readLine();
              yield new Reply.Bulk(status, status.length);
            }
            case '-' -> new Reply.Failure(new String(readLine(), UTF_8));
            case ':' -> new Reply.Int(readNumber());
            case '*' -> new Reply.Array(readReplies(readNumber(), maxBytes));
            case '$' -> readBulk(readNumber(), maxBytes);
            default -> throw new StreamCorruptedException("the reply is not valid RESP2");
          });
    }
    return replies;
  }

  private Reply.Bulk readBulk(long size, int maxBytes) throws IOException {
    if (size < 0) {
      return new Reply.Bulk(new byte[0], 0);
    }
    meter.accept(Math.min(size, maxBytes));
    byte[] head = new byte[(int) Math.min(size, maxBytes)];
    in.readFully(head);
    in.skipNBytes(size - head.length + "\r\n".length());
    return new Reply.Bulk(head, size);
  }
}
