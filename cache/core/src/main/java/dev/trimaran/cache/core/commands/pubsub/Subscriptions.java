package dev.trimaran.cache.core.commands.pubsub;

import dev.trimaran.cache.core.model.Name;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The subscriptions of one client. */
public final class Subscriptions {

  private static final long BYTES_PER_SUBSCRIPTION = 320;

  Set<Name> channels = new LinkedHashSet<>();
  Set<Name> patterns = new LinkedHashSet<>();
  Set<Name> shards = new LinkedHashSet<>();

  private int removals;

  /**
   * Estimates the memory of subscriptions. The registry may hold another client's copy of a name.
   */
  static long bytes(int subscriptions, long nameBytes) {
    return BYTES_PER_SUBSCRIPTION * subscriptions + 2 * nameBytes;
  }

  /** Rebuilds the sets after many removals, because a hash table never shrinks. */
  void removed() {
    removals++;
    if (removals > channels() + patterns() + shards()) {
      removals = 0;
      channels = new LinkedHashSet<>(channels);
      patterns = new LinkedHashSet<>(patterns);
      shards = new LinkedHashSet<>(shards);
    }
  }

  /** Returns the number of subscribed channels. */
  public int channels() {
    return channels.size();
  }

  public int patterns() {
    return patterns.size();
  }

  public int shards() {
    return shards.size();
  }

  /**
   * Returns whether {@code allowed} accepts every subscription. The predicate receives the channel
   * name or pattern, and a flag that is true for a pattern.
   */
  public boolean areAllowed(BiPredicate<byte[], Boolean> allowed) {
    return Stream.concat(channels.stream(), shards.stream())
            .allMatch(name -> allowed.test(name.bytes(), false))
        && patterns.stream().allMatch(name -> allowed.test(name.bytes(), true));
  }

  /** Returns whether the client has any subscription. */
  public boolean hasAny() {
    return !(channels.isEmpty() && patterns.isEmpty() && shards.isEmpty());
  }
}
