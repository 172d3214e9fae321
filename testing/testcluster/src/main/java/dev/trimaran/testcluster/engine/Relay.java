package dev.trimaran.testcluster.engine;

import dev.trimaran.base.tls.IpLiterals;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;

/** A loopback port that passes each accepted connection to a handler on a new virtual thread. */
final class Relay implements AutoCloseable {

  static final InetAddress LOOPBACK = IpLiterals.parse("127.0.0.1").orElseThrow();

  private static final int BACKLOG = 1_024;

  private final ServerSocket listener = new ServerSocket();
  private final Thread acceptor;
  private volatile Consumer<Socket> handler;

  Relay(int port, Consumer<Socket> handler) throws IOException {
    this.handler = handler;
    try {
      listener.setReuseAddress(true);
      listener.bind(new InetSocketAddress(LOOPBACK, port), BACKLOG);
    } catch (IOException e) {
      listener.close();
      throw new IOException("cannot listen on port " + port + ": " + e.getMessage(), e);
    }
    acceptor = Thread.startVirtualThread(this::accept);
  }

  /** Passes all further connections to another handler. */
  void redirect(Consumer<Socket> next) {
    handler = next;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> handler.accept(client));
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        MemoryLog.add("ERROR " + listener + " cannot accept connections: " + e);
      }
    }
  }

  /** Closes the port. The socket is released only when its acceptor has returned. */
  @Override
  public void close() {
    Connection.close(listener);
    try {
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
