package dev.trimaran.embedded;

import dev.trimaran.base.file.DurationText;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.Optional;

/**
 * A cluster member that runs inside this JVM, with a client of its cluster. This class is
 * thread-safe.
 *
 * {@snippet :
 * try (EmbeddedMember member = EmbeddedMember.start()) {
 *   member.client().map("settings", String.class, String.class).put("theme", "dark");
 * }
 * }
 *
 * <p>The member does not keep the JVM running, and installs no shutdown hook. If the JVM exits
 * before {@link #close}, the other members treat the exit as a crash.
 *
 * <p>The member logs through the application's SLF4J, to the loggers {@code trimaran} and {@code
 * dev.trimaran}. Its gRPC library uses {@code java.util.logging}.
 *
 * <p>The server's libraries have their own class loader, so they cannot conflict with the
 * application's. They occupy about 30 MB in the temporary directory until the JVM exits. A few
 * shared threads exit up to ten seconds after the last member has closed.
 *
 * <p>An instance calls its own key-value store without a socket, with the same permissions and
 * limits, and uses the other members if its own member fails.
 */
public final class EmbeddedMember implements AutoCloseable {

  private final Trimaran client;
  private final String uri;
  private final Optional<ServerThread> server;
  private final Object closing = new Object();
  private volatile boolean isClosed;

  EmbeddedMember(Trimaran client, String uri, Optional<ServerThread> server) {
    this.client = client;
    this.uri = uri;
    this.server = server;
  }

  /**
   * Starts a single node for development, on free loopback ports. Closing it deletes its data. The
   * cache, the event store and the ports start a second later, and the calls that need them,
   * including {@link #uri}, wait for them.
   */
  public static EmbeddedMember start() {
    return builder().start();
  }

  /** Returns a builder, for a member that keeps its data or belongs to a cluster. */
  public static MemberBuilder builder() {
    return new MemberBuilder();
  }

  /**
   * Returns the client, which is closed with this member. It uses the other members if this member
   * fails.
   */
  public Trimaran client() {
    return client;
  }

  /** Returns the cluster's URI for {@link Trimaran#connect}, with this member's address first. */
  public String uri() {
    server.ifPresent(ServerThread::awaitPorts);
    return uri;
  }

  /** Returns this member's name, or empty if this instance is only a client. */
  public Optional<String> name() {
    return server.map(ServerThread::name);
  }

  /** Returns the current state, without blocking. */
  public MemberState state() {
    return isClosed
        ? new MemberState.Closed()
        : server.map(ServerThread::state).orElseGet(MemberState.ClientOnly::new);
  }

  /**
   * Waits until this member has joined its cluster with all three systems. A new cluster needs all
   * of its members for that. Returns at once if this instance is only a client.
   *
   * @throws TrimaranException if the timeout elapses, the thread is interrupted, or the member has
   *     failed or is closed
   */
  public void awaitReady(Duration timeout) {
    boolean isReady = isClosed || server.map(running -> running.awaitReady(timeout)).orElse(true);
    if (isClosed) {
      throw TrimaranException.wrongState("CLOSED", "the member is closed", "start a new member");
    }
    if (!isReady) {
      throw TrimaranException.unavailable(
          "the member "
              + name().orElseThrow()
              + " is not ready after "
              + DurationText.format(timeout),
          "check the log, and that all members of " + uri + " are running");
    }
  }

  /**
   * Closes the client, hands leadership and cache data over to the other members, and releases the
   * ports and files. An interrupt does not shorten the wait.
   */
  @Override
  public void close() {
    try {
      synchronized (closing) {
        isClosed = true;
        client.close(); // First, because releasing the client's locks may need this member's vote.
      }
    } finally {
      server.ifPresent(ServerThread::close);
    }
  }
}
