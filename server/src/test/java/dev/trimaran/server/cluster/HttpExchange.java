package dev.trimaran.server.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One HTTP request on its own socket. Unlike an HTTP client, this class sends any URL unchanged,
 * and fails on a truncated response. Each character stands for one byte.
 */
public final class HttpExchange implements AutoCloseable {

  private static final int TIMEOUT_MS = 30_000;

  private final Socket socket;
  private final InputStream in;
  private final Map<String, String> headers = new HashMap<>();
  private int status;

  /**
   * @param endpoint {@code host:port}
   * @param head the request line, and any headers on further lines
   */
  public HttpExchange(String endpoint, String head, String body) throws IOException {
    int colon = endpoint.lastIndexOf(':');
    socket =
        new Socket(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
    socket.setSoTimeout(TIMEOUT_MS);
    in = new BufferedInputStream(socket.getInputStream());
    String length = head.contains("chunked") ? "" : "Content-Length: " + body.length() + "\r\n";
    String request =
        head.replace("\n", "\r\n") + "\r\nHost: " + endpoint + "\r\n" + length + "\r\n" + body;
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
  }

  /** Posts to {@code /v3/PATH}. Single quotes in the body stand for double quotes. */
  public static HttpExchange post(String endpoint, String path, String body, String... headers)
      throws IOException {
    String head = "POST /v3/" + path + " HTTP/1.1\n" + String.join("\n", headers);
    return new HttpExchange(endpoint, head.strip(), body.replace('\'', '"'));
  }

  /** Waits for the head of the final response. */
  public int status() throws IOException {
    while (status < 200) {
      status = Integer.parseInt(line().substring(9, 12));
      for (String header = line(); !header.isEmpty(); header = line()) {
        int colon = header.indexOf(':');
        headers.put(
            header.substring(0, colon).toLowerCase(Locale.ROOT),
            header.substring(colon + 1).strip());
      }
    }
    return status;
  }

  /** A response header by its name in lower case; empty if it is absent. */
  public String header(String name) throws IOException {
    status();
    return headers.getOrDefault(name, "");
  }

  /** The next message of a stream, or an empty string after the last chunk. */
  public String message() throws IOException {
    return header("transfer-encoding").equals("chunked") ? chunk().strip() : line();
  }

  /** The rest of the body. Closes the connection. */
  public String body() throws IOException {
    try (socket) {
      if (header("transfer-encoding").equals("chunked")) {
        StringBuilder body = new StringBuilder();
        for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
          body.append(chunk);
        }
        return body.toString();
      }
      String length = header("content-length");
      return length.isEmpty()
          ? new String(in.readAllBytes(), ISO_8859_1)
          : text(Integer.parseInt(length));
    }
  }

  private String chunk() throws IOException {
    String chunk = text(Integer.parseInt(line(), 16));
    line();
    return chunk;
  }

  private String text(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("the response was cut short");
    }
    return new String(bytes, ISO_8859_1);
  }

  private String line() throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the response was cut short");
      }
      line.write(next);
    }
    return line.toString(ISO_8859_1).strip();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
