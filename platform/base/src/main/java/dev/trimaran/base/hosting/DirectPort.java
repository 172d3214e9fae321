package dev.trimaran.base.hosting;

import org.jspecify.annotations.Nullable;

/**
 * Calls the key-value store of a server in this JVM. Messages are bytes, because each side has its
 * own classes.
 */
public interface DirectPort {
  /** Receives the result of a call on any thread, and must not block. */
  interface Replies {
    void message(byte[] message);

    /** Receives the gRPC status. */
    void end(int code, String description);
  }

  /**
   * Starts a call with one request message.
   *
   * @param connection the local address of the caller's open TLS connection to the server, whose
   *     certificate identifies the caller, or null if the caller does not use TLS
   * @return the action that cancels the call, or null if the caller must use the socket instead
   */
  @Nullable Runnable call(
      String method, String token, byte[] request, @Nullable String connection, Replies replies);
}
