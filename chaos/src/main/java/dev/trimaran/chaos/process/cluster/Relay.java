package dev.trimaran.chaos.process.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy that can simulate a network partition. During a partition, it holds back all data,
 * and does not pass on the closing of a connection. When the partition heals, it delivers
 * everything that it held back, as TCP does after a real partition.
 */
final class Relay implements AutoCloseable {

  private static final int BUFFER_BYTES = 32 << 10;

  private final InetSocketAddress address;
  private final InetSocketAddress target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private @Nullable ServerSocket listener;
  private boolean isPartitionActive;

  Relay(InetSocketAddress address, InetSocketAddress target) {
    this.address = address;
    this.target = target;
  }

  synchronized void listen() throws IOException {
    ServerSocket server = new ServerSocket();
    listener = server;
    server.setReuseAddress(true);
    try {
      server.bind(address);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on %s (%s); the test needs all loopback addresses 127.x.x.x, as on Linux"
              .formatted(address, e.getMessage()),
          e);
    }
    Thread.startVirtualThread(() -> accept(server));
  }

  /**
   * Refuses new connections, like the port of a crashed process, until {@link #listen} is called.
   */
  synchronized void stopListening() {
    if (listener != null) {
      close(listener);
    }
  }

  synchronized void setPartitioned(boolean isPartitioned) {
    isPartitionActive = isPartitioned;
    notifyAll();
  }

  private synchronized void awaitHealed() throws InterruptedException {
    while (isPartitionActive) {
      wait();
    }
  }

  private void accept(ServerSocket server) {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> connect(client));
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void connect(Socket client) {
    Socket upstream = new Socket();
    sockets.addAll(Set.of(client, upstream));
    try {
      awaitHealed();
      upstream.connect(target);
      Thread.startVirtualThread(() -> forward(upstream, client));
      forward(client, upstream);
    } catch (IOException | InterruptedException _) {
      closeAll(client, upstream);
    }
  }

  private void forward(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      to.setTcpNoDelay(true);
      for (int count = 0; count >= 0; ) {
        to.getOutputStream().write(buffer, 0, count);
        count = read(from, buffer);
        awaitHealed();
      }
    } catch (IOException | InterruptedException _) {
      // One side has closed the connection, so both sockets are closed below.
    }
    closeAll(from, to);
  }

  /** Treats a connection reset as end of stream, so that a partition also delays resets. */
  private static int read(Socket from, byte[] buffer) {
    try {
      return from.getInputStream().read(buffer);
    } catch (IOException _) {
      return -1;
    }
  }

  private void closeAll(Socket... both) {
    for (Socket socket : both) {
      sockets.remove(socket);
      close(socket);
    }
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    stopListening();
    sockets.forEach(this::closeAll);
    setPartitioned(false);
  }
}
