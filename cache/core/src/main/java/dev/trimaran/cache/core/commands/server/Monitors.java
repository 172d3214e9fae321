package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.text.Quoted;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The clients in {@code MONITOR} mode. Each of them receives a line for every request that the
 * server processes.
 */
public final class Monitors {

  /** Connects the monitors to the other nodes of a cluster. */
  public interface Relay {

    /** Returns whether another node has a monitor. */
    boolean hasMonitors();

    /** Sends a line to the nodes that have a monitor. */
    void send(String line);

    /** Returns whether a request only repeats one that the client's own node has reported. */
    boolean isRepeated(Session from, CommandSpec spec);
  }

  /** A byte becomes up to four characters, and the line is copied several times. */
  private static final long MEMORY_PER_BYTE = 16;

  /** The number of bytes that a line shows of a request that is too large to show completely. */
  private static final int ABBREVIATED_BYTES = 1024;

  private final LongUnaryOperator micros;
  private final Set<Session> sessions = new LinkedHashSet<>();
  private final Reply deferredLines = new Reply(Long.MAX_VALUE, this::hasRoomToDefer);
  private @Nullable Session requester;
  private @Nullable Relay relay;

  /**
   * Creates an empty set of monitors.
   *
   * @param micros returns the time in microseconds, given a request's time in milliseconds
   */
  public Monitors(LongUnaryOperator micros) {
    this.micros = micros;
  }

  public void relay(Relay newRelay) {
    relay = newRelay;
  }

  /** Returns whether there is no monitor on this node or on any other. */
  public boolean isEmpty() {
    return sessions.isEmpty() && (relay == null || !relay.hasMonitors());
  }

  /** Returns whether a monitor on this node receives the requests of other nodes. */
  public boolean wantsRemoteLines() {
    return !sessions.isEmpty() && sessions.stream().anyMatch(Monitors::receivesRemoteLines);
  }

  /** Redis Cluster clients monitor each node separately. */
  private static boolean receivesRemoteLines(Session session) {
    return session.port() != Session.Port.CLUSTER && !session.isClosing();
  }

  /** Delivers the line for a request that has run on another node. */
  public void deliver(String line) {
    byte[] encoded = encode(line);
    sessions.stream().filter(Monitors::receivesRemoteLines).forEach(each -> send(each, encoded));
  }

  void add(Session session) {
    session.monitor(true);
    sessions.add(session);
  }

  /** Removes a client that has disconnected or reset its connection. */
  public void remove(Session session) {
    session.monitor(false);
    sessions.remove(session);
  }

  /**
   * Sends a request to the monitors, unless the request is an administrative command. The caller
   * must already have redacted any passwords with {@link Secrets}.
   */
  public void send(Session from, CommandSpec spec, Arguments request) {
    if (!spec.is(Flag.ADMIN)
        && !spec.is(Flag.SKIP_MONITOR)
        && (relay == null || !relay.isRepeated(from, spec))) {
      broadcast(from, request);
    }
  }

  /** Sends a request to the monitors regardless of its command flags. */
  public void broadcast(Session from, Arguments request) {
    if (isEmpty()) {
      return;
    }
    long now = micros.applyAsLong(from.lastRequestMs());
    StringBuilder line = new StringBuilder();
    line.append(
        String.format(
            Locale.ROOT,
            "%d.%06d [%d %s]",
            now / 1_000_000,
            now % 1_000_000,
            from.database(),
            from.inScript() ? "lua" : from.outbox().remoteAddress()));
    appendArguments(line, request, from.budget());
    if (relay != null && relay.hasMonitors()) {
      relay.send(line.toString());
    }
    byte[] encoded = encode(line);
    for (Session session : sessions) {
      if (session.isClosing()) {
        continue; // The connection is closing, so it must not receive more output.
      }
      if (session == from) {
        requester = from;
        deferredLines.raw(encoded);
      } else {
        send(session, encoded);
      }
    }
  }

  private static void appendArguments(StringBuilder line, Arguments request, ClientBudget budget) {
    long bytes = (long) request.span() + request.count();
    boolean fits = bytes <= ClientBudget.SMALL_BYTES || budget.hasRoom(MEMORY_PER_BYTE * bytes);
    int remaining = fits ? Integer.MAX_VALUE : ABBREVIATED_BYTES;
    for (int i = 0; i < request.count() && remaining > 0; i++) {
      int from = request.offset(i);
      int shown = Math.min(remaining, request.length(i));
      line.append(' ').append(Quoted.of(Arrays.copyOfRange(request.array(), from, from + shown)));
      remaining -= shown + 1;
    }
    if (!fits) {
      line.append(" \"... (truncated)\"");
    }
  }

  private static byte[] encode(CharSequence line) {
    return ("+" + line + "\r\n").getBytes(StandardCharsets.UTF_8);
  }

  private boolean hasRoomToDefer(long bytes) {
    return requester == null || requester.budget().hasRoom(2 * bytes);
  }

  private static void send(Session session, byte[] line) {
    session.outbox().reply().raw(line);
    session.outbox().wrote();
  }

  /**
   * Sends any monitor lines that were held back. When a client in {@code MONITOR} mode sends a
   * request itself, the line that reports that request must come after the request's reply. Call
   * this method after the reply has been written.
   */
  public void flushDeferred() {
    Session session = requester;
    if (session != null) {
      requester = null;
      session.outbox().reply().append(deferredLines);
      session.outbox().wrote();
      deferredLines.clear();
    }
  }
}
