package dev.trimaran.chaos.process.overload;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;

/** A TCP connection for Redis or HTTP requests, which discards large replies as it reads them. */
final class Wire implements AutoCloseable {

  /** Longer than an orchestrator waits for a probe, because all processes share one machine. */
  private static final int TIMEOUT_MILLIS = 20_000;

  private static final int KEPT_BYTES = 16;

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private final RespStream replies;

  Wire(int port) throws IOException {
    try {
      // A small buffer leaves unread data on the server, and a reset frees the local port at once.
      socket.setReceiveBufferSize(128 << 10);
      socket.setSoLinger(true, 0);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MILLIS);
      replies = new RespStream(socket.getInputStream());
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  Reply call(Object... words) throws IOException {
    send(RespStream.encode(List.of(words)));
    return reply();
  }

  /** Sends Redis commands at once, and throws the first error after all replies have arrived. */
  List<Reply> pipeline(int count, IntFunction<List<?>> command) throws IOException {
    var batch = new ByteArrayOutputStream();
    for (int i = 0; i < count; i++) {
      batch.writeBytes(RespStream.encode(command.apply(i)));
    }
    send(batch.toByteArray());
    return read(count);
  }

  Reply reply() throws IOException {
    return read(1).getFirst();
  }

  private List<Reply> read(int count) throws IOException {
    List<Reply> all = replies.read(count, KEPT_BYTES);
    for (Reply reply : all) {
      if (reply instanceof Reply.Failure(String error)) {
        throw error.startsWith("OOM ") ? new LimitException(error) : new IOException(error);
      }
    }
    return all;
  }

  /** Reads an HTTP response up to its status code. */
  int httpStatus() throws IOException {
    String start =
        new String(
            socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.UTF_8);
    if (!start.matches("HTTP/1\\.. \\d{3}")) {
      throw new IOException("the server sent no HTTP response");
    }
    return Integer.parseInt(start.substring(start.indexOf(' ') + 1));
  }

  /** Reads until the server closes the connection. */
  void drainTo(OutputStream out) throws IOException {
    socket.getInputStream().transferTo(out);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
