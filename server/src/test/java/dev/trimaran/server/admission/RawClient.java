package dev.trimaran.server.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** A socket for requests that no client library sends: unfinished, or with unread replies. */
public final class RawClient implements AutoCloseable {

  /** A plain frame. */
  public record Frame(byte type, int id, byte[] body) {}

  final DataInputStream in;
  private final Socket socket = new Socket();

  public RawClient(int port) throws IOException {
    socket.setReceiveBufferSize(64 << 10);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  public static RawClient withFrames(int port) throws IOException {
    var client = new RawClient(port);
    client.send(Frames.GREETING);
    assertThat(client.in.readNBytes(4)).asString(UTF_8).isEqualTo(Frames.ACCEPTED);
    return client;
  }

  /** Returns the whole response, with its status line. */
  public static String get(int port, String path) throws IOException {
    try (var client = new RawClient(port)) {
      client.send("GET " + path + " HTTP/1.0\r\n\r\n");
      return client.readAll();
    }
  }

  public static byte[] repeat(byte[] bytes, int times) {
    ByteBuffer all = ByteBuffer.allocate(bytes.length * times);
    while (all.hasRemaining()) {
      all.put(bytes);
    }
    return all.array();
  }

  public void send(String text) throws IOException {
    send(text.getBytes(UTF_8));
  }

  public void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Sends on another thread, because the server may stop reading or close the connection. */
  public CompletableFuture<Boolean> offer(byte[] bytes) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            send(bytes);
            return true;
          } catch (IOException e) {
            return false;
          }
        },
        Thread::startVirtualThread);
  }

  public String readAll() throws IOException {
    return new String(in.readAllBytes(), UTF_8);
  }

  public Frame readFrame() throws IOException {
    int length = in.readInt();
    return new Frame(in.readByte(), in.readInt(), in.readNBytes(length));
  }

  /** Reads frames until a call completes, and returns its status. */
  public Status.Code readStatus() throws IOException {
    Frame frame = readFrame();
    return frame.type == Frames.END ? Status.fromCodeValue(frame.body[0]).getCode() : readStatus();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
