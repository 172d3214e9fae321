package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.model.Arguments;

/** Handles the requests of a listener's connections; called on the listener's loop. */
public interface RequestHandler {

  /** A client has connected. */
  void opened(Connection connection);

  /**
   * Runs one request and writes its reply to {@link Connection#reply}. The arguments are valid
   * until this returns.
   *
   * @return whether the next request may run; else the connection waits for {@link
   *     Connection#resume}
   */
  boolean request(Connection connection, Arguments arguments);

  /**
   * Whether a request may take any time; it then runs where it can call {@link
   * CacheListener#serveMeanwhile}.
   */
  default boolean mayTakeLong(Connection connection, Arguments arguments) {
    return false;
  }

  /**
   * Prefetches for the next requests: they are probably about these keys, or about these members of
   * the only key.
   */
  default void ahead(Connection connection, Arguments keys, Arguments members) {}

  /**
   * Ends the burst of requests that one read has brought, before their replies are sent.
   *
   * @return whether the replies may be sent; else they wait for {@link Connection#release}
   */
  boolean burstEnds(Connection connection);

  /** Whether replies will follow that a client still gets after it has closed its side. */
  default boolean owesReplies(Connection connection) {
    return false;
  }

  /** A client has disconnected. */
  void closed(Connection connection);
}
