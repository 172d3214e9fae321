package dev.trimaran.cache.core.pubsub;

import dev.trimaran.cache.core.reply.Reply;

/** A client as a subscriber. */
public interface Subscriber {

  /** Where messages are written; {@link #wrote} is called afterwards. */
  Reply reply();

  void wrote();

  /** What it has subscribed to. */
  Subscriptions subscriptions();

  /** Whether it gets the events of keys on other nodes too. */
  default boolean hearsOtherNodes() {
    return true;
  }
}
