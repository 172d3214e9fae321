package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A temporary server that answers HTTP/1.1 requests, such as health probes, until the real server
 * is ready to bind the address. This class uses the JDK's sockets, and creates a logger only for a
 * failed handshake, because loading Netty and Logback takes about a second.
 *
 * <p>An HTTP/2 connection is closed before its handshake completes. A gRPC client therefore never
 * considers this node connected, and sends its calls to the other nodes.
 */
public final class StartupPort implements AutoCloseable {

  /** The maximum number of connections. Further connections are closed immediately. */
  public static final int MAX_CONNECTIONS = 128;

  /** The handler for requests during startup. */
  @FunctionalInterface
  public interface Responder {

    /** Returns the reply to a request, or null to close the connection without a reply. */
    @Nullable HttpReply respond(String method, String uri);
  }

  private final ServerSocket listener;
  private final PortTls tls;
  private final HttpLimits limits;
  private final Responder responder;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
  private final Thread acceptor =
      Thread.ofPlatform().daemon().name("startup-probes").unstarted(this::accept);

  private StartupPort(ServerSocket listener, PortTls tls, HttpLimits limits, Responder responder) {
    this.tls = tls;
    this.listener = listener;
    this.limits = limits;
    this.responder = responder;
  }

  /**
   * Binds the address and starts serving.
   *
   * @throws IOException if the address cannot be bound
   */
  public static StartupPort open(
      InetSocketAddress address, PortTls tls, HttpLimits limits, Responder responder)
      throws IOException {
    ServerSocket listener = new ServerSocket();
    try {
      listener.bind(address, 2 * MAX_CONNECTIONS);
    } catch (IOException e) {
      listener.close();
      throw e;
    }
    var port = new StartupPort(listener, tls, limits, responder);
    port.acceptor.start();
    return port;
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        if (connections.tryAcquire()) {
          Thread.ofPlatform().daemon().name("startup-probe").start(() -> serve(socket));
        } else {
          socket.close();
        }
      }
    } catch (IOException e) {
      // The listener has been closed.
    }
  }

  /**
   * Answers one request and closes the connection, so that the client cannot keep the connection in
   * a pool.
   */
  private void serve(Socket socket) {
    // The deadline covers the whole connection, so that sending slowly does not extend it.
    var finished = new CompletableFuture<Void>();
    var unused =
        finished
            .orTimeout(limits.firstBytes().toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((result, failure) -> closeQuietly(socket));
    try {
      if (tls.listener().isEmpty()) {
        answer(socket, socket.getInputStream());
      } else {
        serveTlsPort(socket, tls.listener().get());
      }
    } catch (IOException e) {
      // The client has closed the connection, or was too slow.
    } finally {
      finished.complete(null);
      connections.release();
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing more can be done for this connection.
    }
  }

  private void serveTlsPort(Socket socket, ListenerTls settings) throws IOException {
    byte[] first = socket.getInputStream().readNBytes(1);
    if (first.length == 0) {
      return;
    }
    var consumed = new ByteArrayInputStream(first);
    var all = new SequenceInputStream(consumed, socket.getInputStream());
    if (Tls.startsTls(first[0])) {
      var secure =
          (SSLSocket)
              settings.tls().context().getSocketFactory().createSocket(socket, consumed, false);
      serveTls(socket, secure, settings);
    } else if (settings.acceptsClearText()) {
      answer(socket, all);
    } else {
      report(socket, settings.tls(), Tls.CLEAR_TEXT_RECEIVED);
      String reply = PortTls.replyToClearText(new String(all.readNBytes(4), ISO_8859_1));
      socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
      finish(socket, all);
    }
  }

  private void serveTls(Socket socket, SSLSocket secure, ListenerTls settings) throws IOException {
    switch (settings.clientAuth()) {
      case NONE -> secure.setWantClientAuth(false);
      case OPTIONAL -> secure.setWantClientAuth(true);
      case REQUIRED -> secure.setNeedClientAuth(true);
    }
    try {
      secure.startHandshake();
    } catch (SSLException e) {
      report(socket, settings.tls(), settings.tls().explainAsServer(e));
      finish(socket, socket.getInputStream());
      return;
    }
    try (var unused =
        settings.tls().register(secure.getSession(), false, ignored -> closeQuietly(socket))) {
      answer(secure, secure.getInputStream());
    }
  }

  private static void report(Socket socket, Tls tls, TlsProblem problem) {
    if (tls.recordFailure(problem)) {
      LoggerFactory.getLogger(StartupPort.class)
          .warn(
              "rejected a connection from {} to the TLS port {}: {}",
              socket.getRemoteSocketAddress(),
              socket.getLocalSocketAddress(),
              problem);
    }
  }

  private void answer(Socket socket, InputStream input) throws IOException {
    InputStream in = new BufferedInputStream(input);
    String head = head(in);
    String[] request = head.lines().findFirst().orElse("").split(" ", 3);
    boolean isHttp1 = request.length == 3 && request[2].startsWith("HTTP/1.");
    HttpReply reply = isHttp1 ? responder.respond(request[0], request[1]) : null;
    if (reply == null) {
      return;
    }
    OutputStream out = socket.getOutputStream();
    if (head.toLowerCase(Locale.ROOT).contains("\nexpect: 100-continue")) {
      out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
      in.skipNBytes(1);
    }
    write(out, reply, request[0].equals("HEAD"));
    finish(socket, in);
  }

  /**
   * Ends the output and drains the input. Closing a socket that has unread input resets the
   * connection, and the client could lose the reply.
   */
  private void finish(Socket socket, InputStream in) throws IOException {
    socket.shutdownOutput();
    in.skipNBytes(limits.bodyBytes());
  }

  /**
   * Reads the request line and the headers. Returns an empty string if they are too long or
   * incomplete.
   */
  private String head(InputStream in) throws IOException {
    var head = new StringBuilder();
    for (int next; head.length() < limits.headerBytes() && (next = in.read()) >= 0; ) {
      if (next == '\n' && !head.isEmpty() && head.charAt(head.length() - 1) == '\n') {
        return head.toString();
      }
      if (next != '\r') {
        head.append((char) next);
      }
    }
    return "";
  }

  private static void write(OutputStream out, HttpReply reply, boolean withoutBody)
      throws IOException {
    String head =
        String.join(
            "\r\n",
            "HTTP/1.1 " + reply.status() + (reply.status() == 503 ? " Service Unavailable" : " OK"),
            "Content-Type: " + reply.contentType(),
            "Content-Length: " + reply.body().length,
            "Connection: close\r\n\r\n");
    out.write(head.getBytes(ISO_8859_1));
    if (!withoutBody) {
      out.write(reply.body());
    }
  }

  /** Closes the listener. The address can be bound again once this method returns. */
  @Override
  public void close() {
    try {
      listener.close();
      // The operating system keeps the address bound until the thread has returned from accept().
      acceptor.join();
    } catch (IOException e) {
      // Ignored. If the address is still in use, the next attempt to bind it will report the error.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
