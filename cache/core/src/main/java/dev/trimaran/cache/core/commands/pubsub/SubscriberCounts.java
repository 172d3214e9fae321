package dev.trimaran.cache.core.commands.pubsub;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.store.packed.View;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The number of subscribers that one other node has for each channel and pattern. */
public final class SubscriberCounts {

  private static final long BYTES_PER_NAME = 100;

  /** Every count is positive. */
  private final Map<SubscriptionKind, Map<Name, Integer>> counts =
      new EnumMap<>(SubscriptionKind.class);

  private long bytes;

  /** Sets the number of subscribers. A count of 0 removes the channel or pattern. */
  public void set(SubscriptionKind kind, Name name, int subscribers) {
    Map<Name, Integer> byName = counts.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
    int before = byName.size();
    if (subscribers == 0) {
      byName.remove(name);
    } else {
      byName.put(name, subscribers);
    }
    bytes += (byName.size() - before) * (BYTES_PER_NAME + name.bytes().length);
  }

  /** Returns the estimated memory of the counts. */
  public long bytes() {
    return bytes;
  }

  public boolean isEmpty() {
    return counts.values().stream().allMatch(Map::isEmpty);
  }

  Map<Name, Integer> of(SubscriptionKind kind) {
    return counts.getOrDefault(kind, Map.of());
  }

  /** Returns how many deliveries a message to the channel causes on that node. */
  int deliveries(PubSub.Audience audience, Name channel) {
    if (audience == PubSub.Audience.SHARD) {
      return of(SubscriptionKind.SHARD).getOrDefault(channel, 0);
    }
    int sum = of(SubscriptionKind.CHANNEL).getOrDefault(channel, 0);
    for (Map.Entry<Name, Integer> pattern : of(SubscriptionKind.PATTERN).entrySet()) {
      if (Pattern.matches(
          new View().of(pattern.getKey().bytes()), new View().of(channel.bytes()))) {
        sum += pattern.getValue();
      }
    }
    return sum;
  }
}
