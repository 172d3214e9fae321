package dev.trimaran.cache.core.commands.connection;

import dev.trimaran.cache.core.protocol.session.ClientState;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.Locale;

/** Formats a client as a line of {@code CLIENT LIST}. */
public final class ClientLine {

  private ClientLine() {}

  /** Returns the line for a session, without a line terminator. */
  public static String of(Session session, long nowMs) {
    ClientState clientState = session.clientState();
    Outbox outbox = session.outbox();
    long waiting = outbox.outputBytes();
    int written = outbox.reply().length();
    return String.format(
        Locale.ROOT,
        "id=%d addr=%s laddr=%s fd=%d name=%s age=%d idle=%d flags=%s db=%d sub=%d psub=%d"
            + " ssub=%d multi=%d qbuf=%d qbuf-free=0 argv-mem=0 multi-mem=%d rbs=%d rbp=0"
            + " obl=%d oll=%d omem=%d tot-mem=%d events=r cmd=%s user=%s redir=%d resp=%d%s%s",
        session.id(),
        outbox.remoteAddress(),
        outbox.localAddress(),
        session.id() + 7,
        session.name(),
        Math.max(0, nowMs - session.connectedAtMs()) / 1000,
        Math.max(0, nowMs - session.lastRequestMs()) / 1000,
        flags(session, clientState),
        session.database(),
        clientState.channels(),
        clientState.patterns(),
        clientState.shards(),
        clientState.queuedCount(),
        outbox.queryBytes(),
        clientState.queuedBytes(),
        outbox.reply().array().length,
        written,
        outbox.outputWrites(),
        waiting - written,
        session.heldBytes() + outbox.reply().array().length,
        session.lastCommand(),
        session.identity().name(),
        clientState.redirection(),
        outbox.reply().resp3() ? 3 : 2,
        optionalField("lib-name", session.library()),
        optionalField("lib-ver", session.libraryVersion()));
  }

  /**
   * Formats a field set by {@code CLIENT SETINFO}. An unset field is omitted, so that the line
   * matches Redis 7.0, which does not have these fields.
   */
  private static String optionalField(String field, String value) {
    return value.isEmpty() ? "" : " " + field + "=" + value;
  }

  private static String flags(Session session, ClientState clientState) {
    StringBuilder flags = new StringBuilder();
    if (session.isMonitoring()) {
      flags.append('O');
    }
    if (session.isSubscribed()) {
      flags.append('P');
    }
    if (clientState.queuedCount() >= 0) {
      flags.append('x');
    }
    if (session.isBlocked()) {
      flags.append('b');
    }
    flags.append(clientState.trackingFlags());
    if (clientState.watchedKeyChanged()) {
      flags.append('d');
    }
    if (session.isClosing()) {
      flags.append('c');
    }
    if (session.noEvict()) {
      flags.append('e');
    }
    if (session.noTouch()) {
      flags.append('T');
    }
    return flags.isEmpty() ? "N" : flags.toString();
  }
}
