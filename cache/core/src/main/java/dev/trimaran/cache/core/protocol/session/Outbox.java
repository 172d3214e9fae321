package dev.trimaran.cache.core.protocol.session;

import dev.trimaran.cache.core.protocol.reply.Reply;

/**
 * The engine's interface to a client connection. The engine uses it to write output that is not the
 * immediate reply to a request, such as pushed messages and the replies to blocked requests. The
 * networking code implements this interface, and also reports the connection's addresses and buffer
 * sizes through it.
 */
public interface Outbox {

  /** Returns the buffer to write to. {@link #wrote} must be called after writing. */
  Reply reply();

  /** Signals that output was written to {@link #reply} while this client had no request running. */
  void wrote();

  /** Signals that the blocked request has been answered, so the client's next request may run. */
  void unblocked();

  /** Closes the connection after the pending output has been sent. */
  void close();

  /**
   * Applies {@code CLIENT UNBLOCK} to this client's request if the request is blocked on another
   * node. Returns false if there is no such request.
   */
  default boolean unblockRemote(boolean asError) {
    return false;
  }

  /** Returns whether this client waits in a blocking command that was sent to another node. */
  default boolean isBlockedRemotely() {
    return false;
  }

  /** Returns the client's address and TCP port, as shown by {@code CLIENT LIST}. */
  default String remoteAddress() {
    return "127.0.0.1:0";
  }

  /** Returns the address and TCP port that the client connected to. */
  default String localAddress() {
    return "127.0.0.1:0";
  }

  /** Returns the number of bytes received but not yet executed. */
  default long queryBytes() {
    return 0;
  }

  /** Returns the number of reply bytes that the client has not read yet. */
  default long outputBytes() {
    return 0;
  }

  /** Returns the memory used by the connection's requests and replies, in bytes. */
  default long heldBytes() {
    return queryBytes() + outputBytes();
  }

  /** Returns the number of pending socket writes. */
  default int outputWrites() {
    return 0;
  }

  /**
   * Sets whether the client receives pushed messages because it has subscriptions or is in {@code
   * MONITOR} mode. Different connection limits apply to such a client.
   */
  default void listening(boolean value) {}

  /** Sets whether the client still has to authenticate, in which case stricter limits apply. */
  default void unauthenticated(boolean value) {}
}
