package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.model.Arguments;

/**
 * Handles the requests of a listener's connections. All methods are called on the listener's event
 * loop.
 */
public interface RequestHandler {

  /** Returns whether other threads also run commands, which can write to any connection's reply. */
  default boolean isShared() {
    return false;
  }

  /**
   * Runs work while no other thread runs a command. Every task, socket event or callback that uses
   * a connection's buffers, or calls this handler, must pass through this method.
   */
  default void exclusively(Runnable work) {
    work.run();
  }

  /** Called when a client has connected. */
  void opened(Connection connection);

  /**
   * Executes one request and writes its reply to {@link Connection#reply}. The arguments are valid
   * only until this method returns.
   *
   * @return true if the next request may run, or false if the connection must wait for {@link
   *     Connection#resume}
   */
  boolean request(Connection connection, Arguments arguments);

  /**
   * Returns whether a request may run for an unbounded time, as a script can. Such a request calls
   * {@link CacheListener#serveOtherClients} while it runs, which is not allowed during a socket
   * read. It is therefore executed later, as a separate event loop task.
   */
  default boolean mayTakeLong(Connection connection, Arguments arguments) {
    return false;
  }

  /**
   * Lets the handler prefetch data for requests that have been received but not yet executed. Those
   * requests will probably access the given keys, or the given members of the collection that is
   * stored under a single key.
   */
  default void prefetch(Connection connection, Arguments keys, Arguments members) {}

  /**
   * Called after the requests from one socket read have been executed, before their replies are
   * sent.
   *
   * @return true if the replies may be sent, or false if they must wait for {@link
   *     Connection#release}
   */
  boolean burstEnds(Connection connection);

  /**
   * Returns whether the client is still waiting for replies. If so, its connection must stay open
   * even if the client has closed its sending side.
   */
  default boolean owesReplies(Connection connection) {
    return false;
  }

  /** Called when a client has disconnected. */
  void closed(Connection connection);
}
