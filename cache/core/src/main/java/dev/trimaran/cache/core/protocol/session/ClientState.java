package dev.trimaran.cache.core.protocol.session;

/**
 * The state of a client that {@code CLIENT LIST} shows: subscriptions, transaction, blocking and
 * tracking. The cache engine implements this interface.
 */
public interface ClientState {

  /** The state of an internal session, which has no client connection. */
  ClientState NONE = new ClientState() {};

  /** Returns the number of subscribed channels. */
  default int channels() {
    return 0;
  }

  /** Returns the number of subscribed patterns. */
  default int patterns() {
    return 0;
  }

  /** Returns the number of subscribed shard channels. */
  default int shards() {
    return 0;
  }

  /** Returns the number of requests queued in the transaction, or -1 outside a transaction. */
  default int queuedCount() {
    return -1;
  }

  /** Returns the size of the queued requests, in bytes. */
  default long queuedBytes() {
    return 0;
  }

  /** Returns whether a watched key has changed, so that the transaction will fail. */
  default boolean watchedKeyChanged() {
    return false;
  }

  /** Returns whether the client's last request is blocked. */
  default boolean blocked() {
    return false;
  }

  /** Returns whether the client's last request is blocked with a timeout. */
  default boolean hasTimeout() {
    return false;
  }

  /**
   * Returns the ID of the client to which this client's invalidation messages are redirected.
   * Returns 0 if the messages are not redirected, and -1 if tracking is off.
   */
  default long redirection() {
    return -1;
  }

  /**
   * Returns the letters that describe the client's tracking mode in the {@code flags} field of
   * {@code CLIENT LIST}.
   */
  default String trackingFlags() {
    return "";
  }
}
