package dev.trimaran.base.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

/** Encodes commands, and reads RESP2 replies from a blocking stream. */
public final class RespStream extends RespParser {

  /** The heap that a reply takes in addition to its bytes. */
  private static final int REPLY_BYTES = 64;

  /** The type, the digits of an int, and two line breaks. */
  private static final int MAX_HEADER_BYTES = 16;

  private final DataInputStream in;
  private final LongConsumer meter;
  private int keptBytes;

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
    byte[][] encoded = new byte[words.size()][];
    int size = MAX_HEADER_BYTES;
    for (int i = 0; i < encoded.length; i++) {
      encoded[i] =
          words.get(i) instanceof byte[] raw ? raw : words.get(i).toString().getBytes(UTF_8);
      size += MAX_HEADER_BYTES + encoded[i].length;
    }
    ByteBuffer out = header(ByteBuffer.allocate(size), '*', encoded.length);
    for (byte[] word : encoded) {
      header(out, '$', word.length).put(word).put((byte) '\r').put((byte) '\n');
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private static ByteBuffer header(ByteBuffer out, char type, int size) {
    return out.put((byte) type)
        .put(Integer.toString(size).getBytes(UTF_8))
        .put((byte) '\r')
        .put((byte) '\n');
  }

  /**
   * Waits for {@code count} replies.
   *
   * @param maxBytes the number of bytes to keep of each bulk string
   * @throws EOFException if the stream ends first
   * @throws StreamCorruptedException if a reply is malformed
   */
  public List<Reply> read(int count, int maxBytes) throws IOException {
    keptBytes = maxBytes;
    List<Reply> replies = new ArrayList<>();
    try {
      while (replies.size() < count) {
        replies.add(toReply(Objects.requireNonNull(parse())));
      }
    } catch (EOFException _) {
      throw new EOFException("the cache closed the connection");
    }
    return replies;
  }

  private static Reply toReply(Object value) {
    return switch (value) {
      case Reply.Bulk bulk -> bulk;
      case byte[] text -> new Reply.Bulk(text, text.length);
      case Long number -> new Reply.Int(number);
      case Failure(String text) -> new Reply.Failure(text);
      case List<?> elements -> new Reply.Array(elements.stream().map(RespStream::toReply).toList());
      case Push(List<?> elements) -> toReply(elements);
      default -> new Reply.Bulk(new byte[0], 0);
    };
  }

  @Override
  protected int next() throws IOException {
    meter.accept(REPLY_BYTES);
    return in.readUnsignedByte();
  }

  @Override
  protected byte[] line() throws IOException {
    var line = new ByteArrayOutputStream();
    for (byte next = in.readByte(); next != '\r'; next = in.readByte()) {
      line.write(next);
    }
    in.skipNBytes(1);
    return line.toByteArray();
  }

  @Override
  protected Reply.Bulk string(int size) throws IOException {
    meter.accept(Math.min(size, keptBytes));
    byte[] head = new byte[Math.min(size, keptBytes)];
    in.readFully(head);
    in.skipNBytes((long) size - head.length + "\r\n".length());
    return new Reply.Bulk(head, size);
  }
}
