package dev.trimaran.server.memory.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Requests to one port. A body is JSON with single quotes, and a null body means GET. */
record Http(int port) {

  /** Holds a whole event of the data browser, whose fields can come in any order. */
  private static final int EDGE_BYTES = 96 << 10;

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;

  /** The text is the beginning and the end of the body, with single quotes. */
  record Response(int status, long bytes, String text) {

    Response expect(int expected, String part) {
      assertThat(status).as(text).isEqualTo(expected);
      assertThat(text).contains(part);
      return this;
    }

    /** A single client must get its result. Concurrent clients may be rejected. */
    void expect(int client, int expected, String part) {
      if (client == 0 || !isRejected()) {
        expect(expected, part);
      }
    }

    boolean isRejected() {
      return status == 429
          || (status == 503 && text.matches("(?s).*(OOM|memory|too many|cache closed).*"));
    }
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  static String prefix(String prefix) {
    return "'key':'%s','range_end':'%s'".formatted(base64(prefix), base64(prefix + "~"));
  }

  HttpURLConnection open(String path, @Nullable String body) throws IOException {
    var url = URI.create("http://" + Target.address(port) + path).toURL();
    var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    connection.setReadTimeout((int) Await.TIMEOUT.toMillis());
    if (body != null) {
      connection.setDoOutput(true);
      connection.getOutputStream().write(json(body));
    }
    return connection;
  }

  Response get(String path) throws IOException {
    return post(path, null);
  }

  Response post(String path, @Nullable String body) throws IOException {
    HttpURLConnection connection = open(path, body);
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return read(status, in, false);
    }
  }

  /** Reads a whole body, or the one line that the server is about to send. */
  static Response read(int status, InputStream in, boolean isLine) throws IOException {
    var text = new StringBuilder();
    long bytes = 0;
    byte[] buffer = new byte[EDGE_BYTES];
    for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
      bytes += count;
      text.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
      if (text.length() > 2 * EDGE_BYTES) {
        text.delete(EDGE_BYTES, text.length() - EDGE_BYTES);
      }
      if (isLine && buffer[count - 1] == '\n') {
        break;
      }
    }
    return new Response(status, bytes, text.toString().replace('"', '\''));
  }

  /**
   * Sends a request on many connections, and reads one byte from each before closing any. With
   * concurrent clients, a node that is short of memory may close the connections.
   */
  void stall(int client, int connections, String path, @Nullable String body) throws IOException {
    String content = body == null ? "" : body;
    byte[] request =
        json(
            "%s %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %s\r\n\r\n%s"
                .formatted(body == null ? "GET" : "POST", path, content.length(), content));
    List<Socket> sockets = new ArrayList<>();
    try {
      while (sockets.size() < connections) {
        sockets.add(connect());
        sockets.getLast().getOutputStream().write(request);
      }
      for (Socket socket : sockets) {
        int first = socket.getInputStream().read();
        if (client == 0 || first != -1) {
          assertThat(first).isEqualTo('H');
        }
      }
    } catch (SocketException e) {
      if (client == 0) {
        throw e;
      }
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /**
   * Sends a short request on several streams of an HTTP/2 connection. Returns the size of the
   * responses, or 0 after their headers if the flow control window is 0.
   */
  long postOverHttp2(int streams, int window, String path, String body) throws IOException {
    try (Socket socket = connect()) {
      var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
      frame(out, SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort((short) 4).putInt(window).array());
      frame(out, WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
      // HPACK: POST and http from the static table, and a literal path.
      byte[] headers =
          ("\203\206\4" + (char) path.length() + path).getBytes(StandardCharsets.ISO_8859_1);
      for (int i = 0; i < streams; i++) {
        frame(out, HEADERS, END_HEADERS, 2 * i + 1, headers);
        frame(out, DATA, END_STREAM, 2 * i + 1, json(body));
      }
      out.flush();
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      Set<Integer> answered = new HashSet<>();
      long bytes = 0;
      while (answered.size() < streams) {
        int start = in.readInt();
        int type = start & 0xff;
        int flags = in.readByte();
        int stream = in.readInt();
        in.skipNBytes(start >>> 8);
        bytes += type == DATA ? start >>> 8 : 0;
        if (type == RESET
            || (window == 0 ? type == HEADERS : type == DATA && flags == END_STREAM)) {
          answered.add(stream);
        }
      }
      return bytes;
    }
  }

  private static void frame(DataOutputStream out, int type, int flags, int stream, byte[] payload)
      throws IOException {
    out.writeInt(payload.length << 8 | type);
    out.write(flags);
    out.writeInt(stream);
    out.write(payload);
  }

  private Socket connect() throws IOException {
    var socket = new Socket(Target.HOST, port);
    socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
    return socket;
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }
}
