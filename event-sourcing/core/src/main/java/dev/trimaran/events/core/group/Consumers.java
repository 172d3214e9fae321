package dev.trimaran.events.core.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the consumers of a group and selects the consumer for each message.
 *
 * <p>A <em>pinned</em> strategy sends all messages with the same routing key to the same consumer.
 * The key, called a <em>pin</em>, is the stream name or the correlation id. Pins are assigned by
 * rendezvous hashing: a message goes to the consumer with the highest hash of (pin, consumer). When
 * a consumer joins or leaves, only the pins that this consumer gains or loses are reassigned. A pin
 * is not reassigned while any of its messages is unacknowledged, so two consumers never hold
 * messages with the same pin at the same time.
 */
final class Consumers {

  private final ConsumerStrategy strategy;
  private final Map<Long, Consumer> consumers = new LinkedHashMap<>();

  /** The consumers in rotation order; the first is next. */
  private final List<Consumer> rotation = new ArrayList<>();

  private final Map<String, Pin> pins = new HashMap<>();
  private int inFlight;
  private long freeCapacity;

  Consumers(ConsumerStrategy strategy) {
    this.strategy = strategy;
  }

  /** The consumer that holds a pin's messages, and the number of those messages in flight. */
  private static final class Pin {
    final Consumer consumer;
    int messages;

    Pin(Consumer consumer) {
      this.consumer = consumer;
    }
  }

  int size() {
    return consumers.size();
  }

  int inFlight() {
    return inFlight;
  }

  Collection<Consumer> all() {
    return consumers.values();
  }

  @Nullable Consumer get(long number) {
    return consumers.get(number);
  }

  void add(Consumer consumer) {
    consumers.put(consumer.number, consumer);
    rotation.add(consumer);
    freeCapacity += consumer.buffer;
  }

  /** Removes a consumer. The caller must first call {@link #release} for each of its messages. */
  void remove(Consumer consumer) {
    consumers.remove(consumer.number);
    rotation.remove(consumer);
    freeCapacity -= consumer.buffer;
  }

  /** Returns whether any consumer has buffer space for a message. */
  boolean hasCapacity() {
    return freeCapacity > 0;
  }

  /** Returns the consumer that should receive a message, or null if the message must wait. */
  @Nullable Consumer choose(Message message) {
    return switch (strategy) {
      case DISPATCH_TO_SINGLE -> single();
      case ROUND_ROBIN -> nextInRotation();
      case PINNED, PINNED_BY_CORRELATION -> pinned(message.event.pin());
    };
  }

  /** Returns the first consumer that has buffer space, rotating full consumers to the back. */
  private @Nullable Consumer single() {
    for (int i = 0; i < rotation.size(); i++) {
      if (rotation.getFirst().hasRoom()) {
        return rotation.getFirst();
      }
      rotation.addLast(rotation.removeFirst());
    }
    return null;
  }

  private @Nullable Consumer nextInRotation() {
    for (int i = 0; i < rotation.size(); i++) {
      Consumer next = rotation.removeFirst();
      rotation.addLast(next);
      if (next.hasRoom()) {
        return next;
      }
    }
    return null;
  }

  private @Nullable Consumer pinned(String pin) {
    Pin held = pins.get(pin);
    Consumer consumer = held == null ? highest(pin) : held.consumer;
    return consumer.hasRoom() ? consumer : null;
  }

  private Consumer highest(String pin) {
    long hash = mix(pin.hashCode());
    Consumer best = rotation.getFirst();
    long highest = Long.MIN_VALUE;
    for (Consumer consumer : consumers.values()) {
      long weight = mix(hash ^ mix(consumer.number));
      if (weight > highest) {
        highest = weight;
        best = consumer;
      }
    }
    return best;
  }

  /** Scrambles the bits of a value with the SplitMix64 mixing function. */
  private static long mix(long value) {
    long z = value + 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  void assign(Message message, Consumer consumer) {
    message.markDeliveredTo(consumer);
    consumer.unacknowledged.add(message);
    consumer.totalDeliveries++;
    consumer.recentDeliveries++;
    inFlight++;
    freeCapacity--;
    if (strategy.pinned()) {
      pins.computeIfAbsent(message.event.pin(), _ -> new Pin(consumer)).messages++;
    }
  }

  /** Takes a message back from its consumer. Does nothing if no consumer holds the message. */
  void release(Message message) {
    Consumer consumer = message.consumer;
    if (consumer == null) {
      return;
    }
    message.consumer = null;
    consumer.unacknowledged.remove(message);
    inFlight--;
    freeCapacity++;
    Pin pin = pins.get(message.event.pin());
    if (strategy.pinned() && pin != null && --pin.messages == 0) {
      pins.remove(message.event.pin());
    }
  }
}
