package dev.trimaran.base.connection;

/** A thread-safe connection that a {@link ConnectionMonitor} can check and replace. */
public interface Replaceable<C> {
  /** Returns a number that starts at 0, and grows when any part of a response arrives. */
  long received();

  /** Asks the node for any response, and connects if necessary. This method does not wait. */
  void ping();

  /** Returns a new connection to the same address, which connects on first use. */
  C another();

  /** Fails all calls. This method may wait briefly. */
  void close();

  /** Closes a connection that has no uses, without waiting. */
  default void discard() {
    close();
  }
}
