package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.file.PemFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A temporary server that answers HTTP/1.1 requests, such as health probes, until the real server
 * is ready to bind the address. This class uses the JDK's sockets and no logger, because loading
 * Netty and Logback takes about a second.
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
  private final HttpLimits limits;
  private final Responder responder;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
  private final Thread acceptor =
      Thread.ofPlatform().daemon().name("startup-probes").unstarted(this::accept);

  private StartupPort(ServerSocket listener, HttpLimits limits, Responder responder) {
    this.listener = listener;
    this.limits = limits;
    this.responder = responder;
  }

  /**
   * Binds the address and starts serving.
   *
   * @param identity the certificate and key for TLS, or null for plain text
   * @throws IOException if the address cannot be bound
   */
  public static StartupPort open(
      InetSocketAddress address,
      PemFile.@Nullable Identity identity,
      HttpLimits limits,
      Responder responder)
      throws IOException {
    ServerSocket listener = identity == null ? new ServerSocket() : createTlsSocket(identity);
    try {
      listener.bind(address, 2 * MAX_CONNECTIONS);
    } catch (IOException e) {
      listener.close();
      throw e;
    }
    var port = new StartupPort(listener, limits, responder);
    port.acceptor.start();
    return port;
  }

  private static ServerSocket createTlsSocket(PemFile.Identity identity) throws IOException {
    try {
      char[] noPassword = {};
      // Use JKS, because PKCS12 performs a slow key derivation.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry(
          "node", identity.key(), noPassword, identity.chain().toArray(Certificate[]::new));
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, noPassword);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context.getServerSocketFactory().createServerSocket();
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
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
    } catch (IOException _) {
      // The listener has been closed.
    }
  }

  /**
   * Answers one request and closes the connection, so that the client cannot keep the connection in
   * a pool.
   */
  private void serve(Socket socket) {
    try (socket) {
      socket.setSoTimeout((int) limits.firstBytes().toMillis());
      InputStream in = new BufferedInputStream(socket.getInputStream());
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
      socket.shutdownOutput();
      // Drain the input. Closing a socket that has unread input resets the connection, and the
      // client could lose the reply.
      in.skipNBytes(limits.bodyBytes());
    } catch (IOException _) {
      // The client has closed the connection, or was silent for too long.
    } finally {
      connections.release();
    }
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
    } catch (IOException _) {
      // Ignored. If the address is still in use, the next attempt to bind it will report the error.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
