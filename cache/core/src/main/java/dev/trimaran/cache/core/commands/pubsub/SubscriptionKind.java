package dev.trimaran.cache.core.commands.pubsub;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Name;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The kind of a subscription: to a channel, to a channel pattern, or to a shard channel. The server
 * confirms each subscribe and unsubscribe request with a message that contains a type name and a
 * subscription count. Each constant defines these type names and how the count is computed. The
 * nodes of a cluster exchange the ordinal, so new kinds go at the end.
 */
public enum SubscriptionKind {
  CHANNEL("subscribe", "unsubscribe", s -> s.channels, s -> s.channels() + s.patterns()),
  PATTERN("psubscribe", "punsubscribe", s -> s.patterns, s -> s.channels() + s.patterns()),
  SHARD("ssubscribe", "sunsubscribe", s -> s.shards, Subscriptions::shards);

  final byte[] subscribed;
  final byte[] unsubscribed;
  private final Function<Subscriptions, Set<Name>> names;
  private final ToIntFunction<Subscriptions> count;

  SubscriptionKind(
      String subscribed,
      String unsubscribed,
      Function<Subscriptions, Set<Name>> names,
      ToIntFunction<Subscriptions> count) {
    this.subscribed = subscribed.getBytes(US_ASCII);
    this.unsubscribed = unsubscribed.getBytes(US_ASCII);
    this.names = names;
    this.count = count;
  }

  Set<Name> namesIn(Subscriptions subscriptions) {
    return names.apply(subscriptions);
  }

  int count(Subscriptions subscriptions) {
    return count.applyAsInt(subscriptions);
  }
}
