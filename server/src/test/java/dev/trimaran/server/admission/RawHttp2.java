package dev.trimaran.server.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/** An HTTP/2 client that obeys flow control, and never reopens its own window of 64 KiB. */
public final class RawHttp2 implements AutoCloseable {
  private static final int MAX_FRAME_BYTES = 16 << 10;
  private static final int DEFAULT_WINDOW_BYTES = 65_535;

  /** The gRPC status or the reset of each stream that has ended. */
  public final Map<Integer, Status> ends = new HashMap<>();

  /** The streams that the server has reset, perhaps after their status. */
  public final Set<Integer> resets = new HashSet<>();

  public final RawClient socket;
  private final DefaultHttp2HeadersDecoder headers = new DefaultHttp2HeadersDecoder(false);

  /** The window updates minus the data sent, for each stream and for the connection (0). */
  private final Map<Integer, Integer> credit = new HashMap<>();

  private int initialWindowBytes = DEFAULT_WINDOW_BYTES;
  private int lastId = -1;

  public RawHttp2(int port) throws IOException {
    socket = new RawClient(port);
    try {
      socket.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
      sync();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  public static byte[] frame(int type, int flags, int id, byte[] body) {
    return ByteBuffer.allocate(9 + body.length)
        .putInt(body.length << 8 | type)
        .put((byte) flags)
        .putInt(id)
        .put(body)
        .array();
  }

  /** Adds gRPC's prefix. */
  public static byte[] message(byte[] body) {
    return ByteBuffer.allocate(5 + body.length).put((byte) 0).putInt(body.length).put(body).array();
  }

  public static byte[] compressed(byte[] body) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(body);
    }
    byte[] message = message(bytes.toByteArray());
    message[0] = 1;
    return message;
  }

  /** Waits until the server has read all frames. Sends SETTINGS, because gRPC rate-limits pings. */
  public void sync() throws IOException {
    socket.send(frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]));
    boolean isAcknowledged = false;
    while (!isAcknowledged) {
      isAcknowledged = read();
    }
  }

  public int open(String method) throws IOException {
    return open("POST", "/" + method, "application/grpc");
  }

  public int open(String verb, String path, String type) throws IOException {
    var block = new ByteArrayOutputStream();
    for (String header :
        List.of(
            ":method " + verb,
            ":scheme http",
            ":path " + path,
            ":authority x",
            "content-type " + type,
            "te trailers",
            "grpc-encoding gzip")) {
      block.write(0);
      for (String text : header.split(" ", 2)) {
        block.write(text.length());
        block.writeBytes(text.getBytes(UTF_8));
      }
    }
    lastId += 2;
    socket.send(
        frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, lastId, block.toByteArray()));
    return lastId;
  }

  /**
   * Sends data until the windows stay closed or the stream ends, and returns the offset reached.
   */
  public int offer(int id, byte[] data, int from, int to) throws IOException {
    int offset = from;
    while (offset < to && !ends.containsKey(id)) {
      for (int i = 0; i < 3 && window(id) == 0; i++) {
        sync();
      }
      int bytes = Math.min(window(id), Math.min(MAX_FRAME_BYTES, to - offset));
      if (bytes == 0) {
        break;
      }
      socket.send(
          frame(Http2FrameTypes.DATA, 0, id, Arrays.copyOfRange(data, offset, offset + bytes)));
      credit.merge(0, -bytes, Integer::sum);
      credit.merge(id, -bytes, Integer::sum);
      offset += bytes;
    }
    return offset;
  }

  /** Sends the rest of a request, and half-closes the stream. */
  public void finish(int id, byte[] data, int from) throws IOException {
    int offset = offer(id, data, from, data.length);
    while (offset < data.length && !ends.containsKey(id)) {
      read();
      offset = offer(id, data, offset, data.length);
    }
    socket.send(frame(Http2FrameTypes.DATA, Http2Flags.END_STREAM, id, new byte[0]));
  }

  /** Sends a small request in one frame with END_STREAM, as gRPC's clients do. */
  public void finishAtOnce(int id, byte[] data) throws IOException {
    credit.merge(0, -data.length, Integer::sum);
    socket.send(frame(Http2FrameTypes.DATA, Http2Flags.END_STREAM, id, data));
  }

  public Status awaitEnd(int id) throws IOException {
    while (!ends.containsKey(id)) {
      read();
    }
    return ends.get(id);
  }

  public Status call(String method, byte[] data) throws IOException {
    int id = open(method);
    finish(id, data, 0);
    return awaitEnd(id);
  }

  private int window(int id) {
    return Math.min(
        DEFAULT_WINDOW_BYTES + credit.getOrDefault(0, 0),
        initialWindowBytes + credit.getOrDefault(id, 0));
  }

  /** Reads a frame, and returns whether it acknowledges settings. */
  private boolean read() throws IOException {
    int head = socket.in.readInt();
    boolean isAck = (socket.in.readByte() & Http2Flags.ACK) != 0;
    int id = socket.in.readInt();
    ByteBuf body = Unpooled.wrappedBuffer(socket.in.readNBytes(head >>> 8));
    switch ((byte) head) {
      case Http2FrameTypes.WINDOW_UPDATE -> credit.merge(id, body.readInt(), Integer::sum);
      case Http2FrameTypes.RST_STREAM -> {
        resets.add(id);
        ends.putIfAbsent(id, Status.INTERNAL.withDescription("reset"));
      }
      case Http2FrameTypes.HEADERS -> readHeaders(id, body);
      case Http2FrameTypes.SETTINGS -> {
        while (body.isReadable()) {
          boolean isWindow = body.readShort() == 4;
          int value = body.readInt();
          initialWindowBytes = isWindow ? value : initialWindowBytes;
        }
        if (!isAck) {
          socket.send(frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, new byte[0]));
        }
        return isAck;
      }
      default -> {}
    }
    return false;
  }

  private void readHeaders(int id, ByteBuf block) throws IOException {
    try {
      Http2Headers decoded = headers.decodeHeaders(id, block);
      Integer code = decoded.getInt("grpc-status");
      if (code != null) {
        ends.put(
            id,
            Status.fromCodeValue(code).withDescription(decoded.get("grpc-message", "").toString()));
      }
    } catch (Http2Exception e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
