package dev.trimaran.cache.core.commands.pubsub;

import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;

/** A client in its role as a pub/sub subscriber. */
public interface Subscriber {

  /** Returns the buffer to write messages to. {@link #wrote} must be called after writing. */
  Reply reply();

  void wrote();

  Session session();

  /** Returns the client's subscriptions. */
  Subscriptions subscriptions();

  /** Returns whether the client also receives keyspace events from other nodes. */
  default boolean receivesRemoteEvents() {
    return true;
  }
}
