package dev.trimaran.cache.cluster.routing;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import java.util.List;

/**
 * The first number of each message on the client link, which is the ordinal plus one. New kinds go
 * at the end. A node stops when it receives an unknown kind, so a new kind may be sent only to
 * peers that are known to understand it.
 *
 * <p>Control messages are {@link ClientMessage} records. Messages that are sent for each request or
 * key are written directly into the link's buffer, so that they allocate nothing.
 */
enum ClientMessageKind {
  /** A client ID, the target of the requests, the client's session state, and the requests. */
  REQUEST,
  /** A client ID, a {@link ReplyStatus}, and the data that belongs to the status. */
  REPLY,
  /** See {@link ClientMessage.Close}. */
  CLOSE,
  /** See {@link ClientMessage.Unblock}. */
  UNBLOCK,
  /** See {@link ClientMessage.Interest}. */
  INTEREST,
  /** A key that has changed, and the ID of the client that changed it. */
  MODIFIED,
  /** Databases were flushed. The message has no body. */
  FLUSHED,
  /** An audience, a channel and a published message. */
  PUBLISHED,
  /** The time at which a request was made, and the request, which every node runs. */
  BROADCAST,
  /** See {@link ClientMessage.Subscribers}. */
  SUBSCRIBERS,
  /** A line for the clients in {@code MONITOR} mode. */
  MONITORED,
  /** See {@link dev.trimaran.cache.cluster.settings.SettingsMessage}. */
  SETTINGS,
  /** See {@link ClientMessage.ScriptText}. */
  SCRIPT_TEXT,
  /** See {@link ClientMessage.ScriptWanted}. */
  SCRIPT_WANTED;

  private static final List<ClientMessageKind> ALL = List.of(values());

  /** Begins a message of this kind. The caller writes the body and calls {@link Link#end}. */
  Wire begin(Link link) {
    return link.begin(ordinal() + 1);
  }

  static ClientMessageKind read(WireReader message) {
    int code = message.small();
    Checks.that(
        code >= 1 && code <= ALL.size(),
        "a client message must have a known kind",
        code,
        ALL.size());
    return ALL.get(code - 1);
  }
}
