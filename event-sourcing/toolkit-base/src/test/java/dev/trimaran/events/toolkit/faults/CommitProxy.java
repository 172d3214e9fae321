package dev.trimaran.events.toolkit.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A proxy for PostgreSQL's wire protocol that disconnects a client at a commit. */
final class CommitProxy implements AutoCloseable {

  /** What happens to the commit of the disconnected client. */
  enum Loss {
    /** The server never receives the commit. */
    REQUEST,
    /** The server commits, but the client receives no reply. */
    REPLY,
    /** The server receives the commit when the client has had time to look for its events. */
    LATE_REQUEST
  }

  private static final Duration LATE_REQUEST_DELAY = Duration.ofMillis(150);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private static final class Fault {
    final Loss loss;
    final String marker;
    volatile boolean isInjected;

    Fault(Loss loss, String marker) {
      this.loss = loss;
      this.marker = marker;
    }
  }

  private final ServerSocket listener = new ServerSocket(FreePorts.pick(), 128, LOOPBACK);
  private final AtomicReference<@Nullable Fault> armed = new AtomicReference<>();

  CommitProxy(int serverPort) throws IOException {
    Thread.startVirtualThread(() -> accept(serverPort));
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Waits for a transaction that sends the marker, and disconnects its client at the commit. */
  void inject(Loss loss, String marker) {
    var fault = new Fault(loss, marker);
    armed.set(fault);
    Await.until(loss + " is injected into a commit of " + marker, () -> fault.isInjected);
  }

  private void accept(int serverPort) {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client, serverPort));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client, int serverPort) {
    try (client;
        var server = new Socket(LOOPBACK, serverPort)) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      var session = new Session(client, server);
      Thread.startVirtualThread(session::forwardReplies);
      session.forwardRequests();
    } catch (IOException disconnected) {
      // Closing both sockets passes the failure on.
    }
  }

  /** Copies a message's length and content, and returns the content. */
  private static byte[] copy(DataInputStream in, ByteArrayOutputStream out) throws IOException {
    int length = in.readInt();
    var content = new byte[length - Integer.BYTES];
    in.readFully(content);
    new DataOutputStream(out).writeInt(length);
    out.writeBytes(content);
    return content;
  }

  private final class Session {

    private final Socket client;
    private final Socket server;
    private final Map<String, String> statements = new HashMap<>();
    private boolean isInTransaction;

    /** The fault assigned to this session. Once it is set, no reply is forwarded. */
    private volatile @Nullable Fault fault;

    Session(Socket client, Socket server) {
      this.client = client;
      this.server = server;
    }

    void forwardRequests() throws IOException {
      var in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
      var request = new ByteArrayOutputStream();
      copy(in, request); // The startup message has no type.
      var transaction = new StringBuilder();
      while (true) {
        request.writeTo(server.getOutputStream());
        request.reset();
        if (!isInTransaction) {
          transaction.setLength(0);
        }
        boolean commits = readRequest(in, request);
        transaction.append(request.toString(ISO_8859_1));
        Fault next = armed.get();
        if (next != null
            && commits
            && transaction.indexOf(next.marker) >= 0
            && armed.compareAndSet(next, null)) {
          disconnect(next, request);
          return;
        }
      }
    }

    /** Reads the messages up to Sync or Query, and returns whether executing them will commit. */
    private boolean readRequest(DataInputStream in, ByteArrayOutputStream request)
        throws IOException {
      boolean rollsBack = false;
      for (byte type = 0; type != 'S' && type != 'Q'; ) {
        type = in.readByte();
        request.write(type);
        String[] fields = new String(copy(in, request), ISO_8859_1).split("\0", 3);
        String sql = "";
        if (type == 'P') { // Parse
          statements.put(fields[0], fields[1]);
        } else if (type == 'B') { // Bind
          sql = statements.getOrDefault(fields[1], "");
        } else if (type == 'Q') { // Query
          sql = fields[0];
        }
        switch (sql) {
          case "BEGIN" -> isInTransaction = true;
          case "COMMIT", "ROLLBACK" -> isInTransaction = false;
          default -> {}
        }
        rollsBack |= sql.equals("ROLLBACK");
      }
      return !isInTransaction && !rollsBack;
    }

    private void disconnect(Fault next, ByteArrayOutputStream commit) throws IOException {
      fault = next;
      if (next.loss == Loss.REQUEST) {
        next.isInjected = true;
        return;
      }
      if (next.loss == Loss.LATE_REQUEST) {
        client.close();
        Await.pause(LATE_REQUEST_DELAY);
      }
      try {
        commit.writeTo(server.getOutputStream());
        Await.until("the server has replied to the commit", server::isClosed);
      } finally {
        if (!next.isInjected) {
          armed.set(next); // The server ended the session first.
        }
      }
    }

    void forwardReplies() {
      try (client;
          server) {
        var in = new DataInputStream(new BufferedInputStream(server.getInputStream()));
        var reply = new ByteArrayOutputStream();
        while (true) {
          byte type = in.readByte();
          reply.write(type);
          byte[] content = copy(in, reply);
          Fault taken = fault;
          if (taken != null && type == 'Z') { // ReadyForQuery
            taken.isInjected = content[0] == 'I'; // No transaction is open.
            return;
          }
          if (taken == null && in.available() == 0) {
            reply.writeTo(client.getOutputStream());
            reply.reset();
          }
        }
      } catch (IOException disconnected) {
        // Closing both sockets passes the failure on.
      }
    }
  }

  /** Stops accepting connections. Open connections close when their clients disconnect. */
  @Override
  public void close() throws IOException {
    listener.close();
  }
}
