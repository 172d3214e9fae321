package dev.trimaran.cache.core.pubsub;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.scan.Pattern;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the subscriptions, and writes messages to the subscribers in the order in which they are
 * published.
 */
public final class PubSub {

  /** Who gets a message. */
  public enum Audience {
    /** The subscribers of its channel, and of patterns. */
    CHANNEL,
    /**
     * The same for an event of a key; from another node only those that {@link
     * Subscriber#hearsOtherNodes}.
     */
    EVENT,
    /** The subscribers of its shard channel. */
    SHARD
  }

  /** Passes messages on to the other nodes of a cluster. */
  public interface Relay {
    void published(Audience audience, byte[] channel, byte[] message);

    /** Whether a subscriber there may want events of keys. */
    boolean wantsEvents();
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

  /** Whether no channel and no pattern has a subscriber, so that messages reach no client. */
  public boolean isSilent() {
    return of(SubscriptionKind.CHANNEL).isEmpty() && of(SubscriptionKind.PATTERN).isEmpty();
  }

  public void relay(Relay to) {
    relay = to;
  }

  /** Whether an event of a key may reach a client, here or on another node. */
  public boolean wantsEvents() {
    return !isSilent() || (relay != null && relay.wantsEvents());
  }

  /** Channels with subscribers. */
  public int channels() {
    return of(SubscriptionKind.CHANNEL).size();
  }

  /** Patterns with subscribers. */
  public int patterns() {
    return of(SubscriptionKind.PATTERN).size();
  }

  /** Shard channels with subscribers. */
  public int shards() {
    return of(SubscriptionKind.SHARD).size();
  }

  Map<Name, Set<Subscriber>> of(SubscriptionKind kind) {
    return listeners.getOrDefault(kind, Map.of());
  }

  void subscribe(SubscriptionKind kind, Subscriber listener, Name name) {
    if (kind.of(listener.subscriptions()).add(name)) {
      of(kind).computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(listener);
    }
    confirm(kind, kind.subscribed, listener, name.bytes());
  }

  void unsubscribe(SubscriptionKind kind, Subscriber listener, Name name) {
    remove(kind, listener, name);
    confirm(kind, kind.unsubscribed, listener, name.bytes());
  }

  /** Ends all subscriptions of a kind, with a reply for each, and one reply if there was none. */
  void unsubscribeAll(SubscriptionKind kind, Subscriber listener) {
    List<Name> names = new ArrayList<>(kind.of(listener.subscriptions()));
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
   * Ends all subscriptions without a reply: the client has disconnected or reset its connection.
   */
  public void forget(Subscriber listener) {
    for (SubscriptionKind kind : SubscriptionKind.values()) {
      List<Name> names = new ArrayList<>(kind.of(listener.subscriptions()));
      names.forEach(name -> remove(kind, listener, name));
    }
  }

  private void remove(SubscriptionKind kind, Subscriber listener, Name name) {
    kind.of(listener.subscriptions()).remove(name);
    Set<Subscriber> others = of(kind).get(name);
    if (others != null && others.remove(listener) && others.isEmpty()) {
      of(kind).remove(name);
    }
  }

  private static void confirm(
      SubscriptionKind kind, byte[] word, Subscriber listener, byte[] name) {
    Reply reply = listener.reply();
    reply.push(3);
    reply.bulk(word);
    reply.bulk(name);
    reply.integer(kind.count(listener.subscriptions()));
  }

  /**
   * Publishes a message; returns how many it reached here, a client once for each pattern as well.
   */
  public int publish(Audience audience, byte[] channel, byte[] message) {
    if (relay != null) {
      relay.published(audience, channel, message);
    }
    return audience == Audience.SHARD
        ? toShard(channel, message)
        : toChannel(channel, message, _ -> true);
  }

  /** Passes on a message that was published on another node. */
  public void deliver(Audience audience, byte[] channel, byte[] message) {
    switch (audience) {
      case CHANNEL -> toChannel(channel, message, _ -> true);
      case EVENT -> toChannel(channel, message, Subscriber::hearsOtherNodes);
      case SHARD -> toShard(channel, message);
    }
  }

  private int toChannel(byte[] channel, byte[] message, Predicate<Subscriber> hears) {
    int reached = 0;
    for (Subscriber listener :
        of(SubscriptionKind.CHANNEL).getOrDefault(new Name(channel), Set.of())) {
      if (hears.test(listener)) {
        send(listener, MESSAGE, channel, message);
        reached++;
      }
    }
    for (Map.Entry<Name, Set<Subscriber>> entry : of(SubscriptionKind.PATTERN).entrySet()) {
      byte[] pattern = entry.getKey().bytes();
      if (Pattern.matches(new View().of(pattern), new View().of(channel))) {
        for (Subscriber listener : entry.getValue()) {
          if (!hears.test(listener)) {
            continue;
          }
          Reply reply = listener.reply();
          reply.push(4);
          reply.bulk(PATTERN_MESSAGE);
          reply.bulk(pattern);
          reply.bulk(channel);
          reply.bulk(message);
          listener.wrote();
          reached++;
        }
      }
    }
    return reached;
  }

  private int toShard(byte[] channel, byte[] message) {
    Set<Subscriber> reached = of(SubscriptionKind.SHARD).getOrDefault(new Name(channel), Set.of());
    reached.forEach(listener -> send(listener, SHARD_MESSAGE, channel, message));
    return reached.size();
  }

  private static void send(Subscriber listener, byte[] word, byte[] channel, byte[] message) {
    Reply reply = listener.reply();
    reply.push(3);
    reply.bulk(word);
    reply.bulk(channel);
    reply.bulk(message);
    listener.wrote();
  }

  /** Names of a kind that have subscribers and match a pattern; without a pattern all of them. */
  List<Name> names(SubscriptionKind kind, Arguments all, int patternIndex) {
    List<Name> names = new ArrayList<>(of(kind).keySet());
    if (patternIndex < all.count()) {
      View pattern = new View().of(all, patternIndex);
      names.removeIf(name -> !Pattern.matches(pattern, new View().of(name.bytes())));
    }
    return names;
  }
}
