package dev.trimaran.cache.core.commands.pubsub;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The registry of pub/sub subscriptions. Messages are written to the subscribers in the order in
 * which they are published.
 */
public final class PubSub {

  /** The subscribers that receive a message. */
  public enum Audience {
    /** The subscribers of the channel and of matching patterns. */
    CHANNEL,
    /**
     * The subscribers of the channel and of matching patterns, when the message is a keyspace
     * event. An event from another node is delivered only to subscribers for which {@link
     * Subscriber#receivesRemoteEvents} is true.
     */
    EVENT,
    /** The subscribers of a shard channel ({@code SSUBSCRIBE}). */
    SHARD
  }

  /** Forwards messages to the other nodes of a cluster. */
  public interface Relay {
    void published(Audience audience, byte[] channel, byte[] message);

    /** Returns whether there is memory to send a message of this size to all other nodes. */
    boolean hasRoom(long bytes);

    /** Returns whether a subscriber on another node may want keyspace events. */
    boolean wantsEvents();

    /** Reports the new number of local subscribers of a channel or pattern. */
    void subscribersChanged(SubscriptionKind kind, Name name, int subscribers);

    /** Returns the subscriber counts of the other nodes. */
    Collection<SubscriberCounts> remoteSubscribers();
  }

  private static final byte[] MESSAGE = "message".getBytes(US_ASCII);
  private static final byte[] PATTERN_MESSAGE = "pmessage".getBytes(US_ASCII);
  private static final byte[] SHARD_MESSAGE = "smessage".getBytes(US_ASCII);

  private final EnumMap<SubscriptionKind, Map<Name, Set<Subscriber>>> listeners =
      new EnumMap<>(SubscriptionKind.class);

  private @Nullable Relay relay;

  public PubSub() {
    for (SubscriptionKind kind : SubscriptionKind.values()) {
      listeners.put(kind, new LinkedHashMap<>());
    }
  }

  /**
   * Returns whether there are no channel or pattern subscriptions, so that no client would receive
   * a message.
   */
  public boolean hasNoSubscribers() {
    return subscribers(SubscriptionKind.CHANNEL).isEmpty()
        && subscribers(SubscriptionKind.PATTERN).isEmpty();
  }

  public void relay(Relay newRelay) {
    relay = newRelay;
  }

  /** Returns whether a keyspace event could reach a client on this or another node. */
  public boolean wantsEvents() {
    return !hasNoSubscribers() || (relay != null && relay.wantsEvents());
  }

  /** Returns the number of channels with subscribers. */
  public int channels() {
    return subscribers(SubscriptionKind.CHANNEL).size();
  }

  /** Returns the number of patterns with subscribers. */
  public int patterns() {
    return subscribers(SubscriptionKind.PATTERN).size();
  }

  /** Returns the number of shard channels with subscribers. */
  public int shards() {
    return subscribers(SubscriptionKind.SHARD).size();
  }

  Map<Name, Set<Subscriber>> subscribers(SubscriptionKind kind) {
    return listeners.getOrDefault(kind, Map.of());
  }

  void subscribe(SubscriptionKind kind, Subscriber listener, Name name) {
    if (kind.namesIn(listener.subscriptions()).add(name)) {
      subscribers(kind).computeIfAbsent(name, _ -> new LinkedHashSet<>(2)).add(listener);
      listener.session().retain(Subscriptions.bytes(1, name.bytes().length));
      reportSubscribers(kind, name);
    }
    confirm(kind, kind.subscribed, listener, name.bytes());
  }

  void unsubscribe(SubscriptionKind kind, Subscriber listener, Name name) {
    remove(kind, listener, name);
    confirm(kind, kind.unsubscribed, listener, name.bytes());
  }

  /**
   * Cancels all of a client's subscriptions of one kind. Sends one reply per subscription, or a
   * single reply if there were none.
   */
  void unsubscribeAll(SubscriptionKind kind, Subscriber listener) {
    List<Name> names = new ArrayList<>(kind.namesIn(listener.subscriptions()));
    names.forEach(name -> unsubscribe(kind, listener, name));
    if (names.isEmpty()) {
      Reply reply = listener.reply();
      reply.push(3);
      reply.bulk(kind.unsubscribed);
      reply.nil();
      reply.integer(kind.count(listener.subscriptions()));
    }
  }

  /**
   * Cancels all of a client's subscriptions without sending replies. Called after the client has
   * disconnected or reset its connection.
   */
  public void removeSubscriber(Subscriber listener) {
    for (SubscriptionKind kind : SubscriptionKind.values()) {
      List<Name> names = new ArrayList<>(kind.namesIn(listener.subscriptions()));
      names.forEach(name -> remove(kind, listener, name));
    }
  }

  private void remove(SubscriptionKind kind, Subscriber listener, Name name) {
    kind.namesIn(listener.subscriptions()).remove(name);
    Set<Subscriber> subscribers = subscribers(kind).get(name);
    if (subscribers != null && subscribers.remove(listener)) {
      listener.subscriptions().removed();
      listener.session().retain(-Subscriptions.bytes(1, name.bytes().length));
      if (subscribers.isEmpty()) {
        subscribers(kind).remove(name);
      }
      reportSubscribers(kind, name);
    }
  }

  private void reportSubscribers(SubscriptionKind kind, Name name) {
    if (relay != null) {
      relay.subscribersChanged(kind, name, subscribers(kind).getOrDefault(name, Set.of()).size());
    }
  }

  /** Returns the number of local subscribers of each channel or pattern of the given kind. */
  public Map<Name, Integer> localCounts(SubscriptionKind kind) {
    Map<Name, Integer> counts = new LinkedHashMap<>();
    subscribers(kind).forEach((name, subscribers) -> counts.put(name, subscribers.size()));
    return counts;
  }

  /**
   * Returns the subscriber counts of the other nodes that a session's commands include. Redis
   * Cluster clients add up the replies of all nodes themselves, so their port includes none.
   */
  Collection<SubscriberCounts> remoteCounts(Session session) {
    return relay == null || session.port() == Session.Port.CLUSTER
        ? List.of()
        : relay.remoteSubscribers();
  }

  private static void confirm(
      SubscriptionKind kind, byte[] type, Subscriber listener, byte[] name) {
    Reply reply = listener.reply();
    reply.push(3);
    reply.bulk(type);
    reply.bulk(name);
    reply.integer(kind.count(listener.subscriptions()));
  }

  /** Throws the error reply unless a message fits, so that no subscriber is disconnected for it. */
  void checkRoom(Session publisher, long bytes) {
    // One copy is taken from the request, and the subscribers share another.
    if ((bytes > ClientBudget.SMALL_BYTES && !publisher.budget().hasRoom(2 * bytes))
        || (relay != null && !relay.hasRoom(bytes))) {
      throw ClientMemoryErrors.REQUEST;
    }
  }

  /**
   * Publishes a message and returns the number of deliveries on this node. A client is counted once
   * for each matching subscription.
   */
  public int publish(Audience audience, byte[] channel, byte[] message) {
    if (relay != null) {
      relay.published(audience, channel, message);
    }
    return audience == Audience.SHARD
        ? deliverToShard(channel, message)
        : deliverToChannel(channel, message, _ -> true);
  }

  /** Delivers a message that was published on another node. */
  public void deliver(Audience audience, byte[] channel, byte[] message) {
    switch (audience) {
      case CHANNEL -> deliverToChannel(channel, message, _ -> true);
      case EVENT -> deliverToChannel(channel, message, Subscriber::receivesRemoteEvents);
      case SHARD -> deliverToShard(channel, message);
    }
  }

  private int deliverToChannel(byte[] channel, byte[] message, Predicate<Subscriber> filter) {
    int delivered = 0;
    for (Subscriber listener :
        subscribers(SubscriptionKind.CHANNEL).getOrDefault(new Name(channel), Set.of())) {
      if (filter.test(listener)) {
        send(listener, MESSAGE, channel, message);
        delivered++;
      }
    }
    for (Map.Entry<Name, Set<Subscriber>> entry :
        subscribers(SubscriptionKind.PATTERN).entrySet()) {
      byte[] pattern = entry.getKey().bytes();
      if (Pattern.matches(new View().of(pattern), new View().of(channel))) {
        for (Subscriber listener : entry.getValue()) {
          if (!filter.test(listener)) {
            continue;
          }
          Reply reply = listener.reply();
          reply.push(4);
          reply.bulk(PATTERN_MESSAGE);
          reply.bulk(pattern);
          reply.bulk(channel);
          reply.bulk(message);
          listener.wrote();
          delivered++;
        }
      }
    }
    return delivered;
  }

  private int deliverToShard(byte[] channel, byte[] message) {
    Set<Subscriber> delivered =
        subscribers(SubscriptionKind.SHARD).getOrDefault(new Name(channel), Set.of());
    delivered.forEach(listener -> send(listener, SHARD_MESSAGE, channel, message));
    return delivered.size();
  }

  private static void send(Subscriber listener, byte[] type, byte[] channel, byte[] message) {
    Reply reply = listener.reply();
    reply.push(3);
    reply.bulk(type);
    reply.bulk(channel);
    reply.bulk(message);
    listener.wrote();
  }
}
