package dev.trimaran.testcluster.engine;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A client's connection to a relay, together with the relay's connection to the server. */
class Connection {

  private static final int BUFFER_BYTES = 32 << 10;

  final Socket client;
  final Socket server = new Socket();
  private final Gate gate;

  Connection(Socket client, Gate gate) {
    this.client = client;
    this.gate = gate;
  }

  /** Connects to the server's port, and forwards in both directions until the connection ends. */
  final void run(int port) {
    try {
      gate.pass();
      server.connect(new InetSocketAddress(Relay.LOOPBACK, port));
      server.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
      Thread.startVirtualThread(this::runRequests);
      forwardReplies();
    } catch (IOException e) {
      // One side has disconnected, which the other side learns below.
    } finally {
      gate.pass();
      close();
    }
  }

  private void runRequests() {
    try {
      forwardRequests();
      gate.pass();
      server.shutdownOutput();
    } catch (IOException e) {
      close();
    }
  }

  void forwardRequests() throws IOException {
    copy(client, server);
  }

  void forwardReplies() throws IOException {
    copy(server, client);
  }

  private void copy(Socket from, Socket to) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int count = 0; count >= 0; count = from.getInputStream().read(buffer)) {
      send(to, buffer, count);
    }
  }

  final void send(Socket to, byte[] bytes, int length) throws IOException {
    gate.pass();
    to.getOutputStream().write(bytes, 0, length);
  }

  /** Returns whether the client has subscribed to a Redis channel. */
  boolean isSubscriber() {
    return false;
  }

  final void close() {
    close(client);
    close(server);
  }

  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      MemoryLog.add("WARN cannot close " + socket + ": " + e);
    }
  }
}
