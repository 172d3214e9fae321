package dev.trimaran.raft.client.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;

/** Encodes frames. A frame is the length of its body, its type, the ID of a call, and the body. */
public final class Frames {
  /** A complete HTTP request, so that every other server and proxy rejects it at once. */
  public static final String GREETING =
      "GET /trimaran/frames/1 HTTP/1.1\r\nHost: trimaran\r\nConnection: close\r\n\r\n";

  /** Not an HTTP response. Most proxies reject it, but nginx can take it for HTTP/0.9. */
  public static final String ACCEPTED = "TRF1";

  public static final int HEADER_BYTES = 9;

  public static final byte CALL = 1;
  public static final byte CANCEL = 2;
  public static final byte MESSAGE = 3;
  public static final byte END = 4;
  public static final byte PING = 5;
  public static final byte GOAWAY = 6;

  private Frames() {}

  private static ByteBuffer start(byte type, int id, int bodyBytes) {
    return ByteBuffer.allocate(HEADER_BYTES + bodyBytes).putInt(bodyBytes).put(type).putInt(id);
  }

  public static byte[] empty(byte type, int id) {
    return start(type, id, 0).array();
  }

  public static byte[] call(int id, String method, String token, byte[] request) {
    byte[] name = method.getBytes(UTF_8);
    byte[] login = token.getBytes(UTF_8);
    return start(CALL, id, 2 * Integer.BYTES + name.length + login.length + request.length)
        .putInt(name.length)
        .put(name)
        .putInt(login.length)
        .put(login)
        .put(request)
        .array();
  }

  /** Returns the start of a frame whose body is written separately. */
  public static byte[] header(byte type, int id, int bodyBytes) {
    return ByteBuffer.allocate(HEADER_BYTES).putInt(bodyBytes).put(type).putInt(id).array();
  }

  public static byte[] end(int id, int code, String description) {
    byte[] text = description.getBytes(UTF_8);
    return start(END, id, 1 + text.length).put((byte) code).put(text).array();
  }

  /** Identifies a connection by its client's address, in the same way on both ends. */
  public static String connectionId(SocketAddress client) {
    var address = (InetSocketAddress) client;
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }
}
