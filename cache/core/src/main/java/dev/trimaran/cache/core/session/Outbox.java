package dev.trimaran.cache.core.session;

import dev.trimaran.cache.core.reply.Reply;

/**
 * The way to a client outside of its requests: for pushed messages and for late replies. The shell
 * implements it, and also reports the connection's addresses and buffers here.
 */
public interface Outbox {

  /** Where to write; {@link #wrote} is called afterwards. */
  Reply reply();

  /** Something was written outside a request of this client. */
  void wrote();

  /** The reply that the client waited for is written: its next request may run. */
  void unblocked();

  /** The connection is to be closed once what was written is sent. */
  void close();

  /** {@code CLIENT UNBLOCK} of a request that waits on another node; false where none does. */
  default boolean unblockElsewhere(boolean asError) {
    return false;
  }

  /** Address and port of the client, as {@code CLIENT LIST} shows them. */
  default String remoteAddress() {
    return "127.0.0.1:0";
  }

  /** Address and port that the client connected to. */
  default String localAddress() {
    return "127.0.0.1:0";
  }

  /** Bytes received and not executed. */
  default long queryBytes() {
    return 0;
  }

  /** Bytes of replies that the client has not taken. */
  default long outputBytes() {
    return 0;
  }

  /** Memory held for its requests and its replies. */
  default long heldBytes() {
    return queryBytes() + outputBytes() - reply().length() + reply().array().length;
  }

  /** The number of writes that wait for the client to take them. */
  default int outputWrites() {
    return 0;
  }

  /** Sets whether the client has subscribed to channels: other limits hold for it then. */
  default void listening(boolean is) {}

  /** Sets whether the client has yet to log in: smaller limits hold for it until then. */
  default void unauthenticated(boolean is) {}
}
