package dev.trimaran.cache.node.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;

/** A minimal client that sends inline commands and lets the test decide when to read replies. */
public final class PlainClient implements AutoCloseable {

  private static final int TIMEOUT_MS = 60_000;

  private final Socket socket;
  private final InputStream in;

  public PlainClient(InetSocketAddress address) throws IOException {
    socket = new Socket(address.getAddress(), address.getPort());
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
  }

  /** Sends each request as an inline command. */
  public void send(String... requests) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String request : requests) {
      all.append(request).append("\r\n");
    }
    socket.getOutputStream().write(all.toString().getBytes(ISO_8859_1));
  }

  /** Reads one line, or a partial line if the server closes the connection first. */
  public String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  public String ask(String request) throws IOException {
    send(request);
    return line();
  }

  /**
   * Returns a bulk reply's text, {@code nothing} for null, or the first line of any other reply.
   */
  public String text(String request) throws IOException {
    String first = ask(request);
    return first.charAt(0) == '$' ? bulk(first) : first;
  }

  /** Reads the body of a bulk string, given its length line. */
  public String bulk(String first) throws IOException {
    int length = Integer.parseInt(first.substring(1));
    if (length < 0) {
      return "nothing";
    }
    String text = new String(in.readNBytes(length), ISO_8859_1);
    line();
    return text;
  }

  /** Reads until the server closes the connection, and returns the number of bytes read. */
  public long drain() throws IOException {
    long bytes = 0;
    byte[] into = new byte[1 << 16];
    try {
      for (int read = in.read(into); read >= 0; read = in.read(into)) {
        bytes += read;
      }
    } catch (SocketException reset) {
      // A reset also closes the connection, but a timeout does not.
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
