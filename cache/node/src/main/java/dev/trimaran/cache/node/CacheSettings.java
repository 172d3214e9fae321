package dev.trimaran.cache.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.node.model.CacheConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a {@link Cache} in this process.
 *
 * @param keys the codec of its keys
 * @param values the codec of its values
 * @param config of the node that holds them
 * @param disk the disk for its files, if it has any
 * @param loading the longest time of a load, one hour at most; after that another thread may load
 *     the key too, and the value of the first is not stored
 * @param eventQueue how many events may wait for listeners before some are dropped
 */
public record CacheSettings<K, V>(
    Codec<K> keys,
    Codec<V> values,
    CacheConfig config,
    Optional<Disk> disk,
    Duration loading,
    int eventQueue) {

  private static final Duration USUAL_LOADING = Duration.ofMinutes(1);
  private static final int USUAL_EVENT_QUEUE = 65_536;

  private static final int MANY_CLIENTS = 10_000;

  public CacheSettings {
    Checks.argument(
        loading.compareTo(Duration.ofMillis(1)) >= 0 && loading.compareTo(Duration.ofHours(1)) <= 0,
        "the load timeout must be between 1 ms and 1 h, not " + loading);
    Checks.argument(eventQueue > 0, "the event queue size must be at least 1, not " + eventQueue);
  }

  /** Settings without a limit, a port or a disk. */
  public static <K, V> CacheSettings<K, V> of(Codec<K> keys, Codec<V> values) {
    return new CacheSettings<>(
        keys,
        values,
        new CacheConfig(
            new CacheConfig.Listeners(List.of(), "auto", Optional.empty(), MANY_CLIENTS, 0),
            new CacheConfig.Memory(0, "allkeys-s3fifo", 1),
            CacheConfig.Durability.NONE,
            Optional.empty(),
            ""),
        Optional.empty(),
        USUAL_LOADING,
        USUAL_EVENT_QUEUE);
  }

  /** Settings for keys and values that are texts. */
  public static CacheSettings<String, String> ofStrings() {
    return of(Codec.strings(), Codec.strings());
  }

  /** With a limit in bytes; the entries that are least likely to be read again are evicted. */
  public CacheSettings<K, V> withMaxBytes(long bytes) {
    CacheConfig.Memory memory =
        new CacheConfig.Memory(bytes, config.memory().policy(), config.memory().databases());
    return with(config.listeners(), memory, config.durability());
  }

  /** With so many databases, 1 to 1,024: see {@link Cache#database}. */
  public CacheSettings<K, V> withDatabases(int count) {
    CacheConfig.Memory memory =
        new CacheConfig.Memory(config.memory().maxBytes(), config.memory().policy(), count);
    return with(config.listeners(), memory, config.durability());
  }

  /** With a port for Redis clients of this machine; 0 takes a free one. */
  public CacheSettings<K, V> withPort(int port) {
    CacheConfig.Listeners listeners =
        new CacheConfig.Listeners(
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)),
            config.listeners().transport(),
            config.listeners().tls(),
            config.listeners().maxClients(),
            config.listeners().idleSeconds());
    return with(listeners, config.memory(), config.durability());
  }

  /** With files on a disk; close the disk after the cache. */
  public CacheSettings<K, V> withDisk(Disk keeper, CacheConfig.Durability durability) {
    return new CacheSettings<>(
        keys,
        values,
        with(config.listeners(), config.memory(), durability).config(),
        Optional.of(keeper),
        loading,
        eventQueue);
  }

  /** With this longest time of a load. */
  public CacheSettings<K, V> withLoading(Duration most) {
    return new CacheSettings<>(keys, values, config, disk, most, eventQueue);
  }

  /** With this many events that may wait for listeners. */
  public CacheSettings<K, V> withEventQueue(int events) {
    return new CacheSettings<>(keys, values, config, disk, loading, events);
  }

  private CacheSettings<K, V> with(
      CacheConfig.Listeners listeners,
      CacheConfig.Memory memory,
      CacheConfig.Durability durability) {
    return new CacheSettings<>(
        keys,
        values,
        new CacheConfig(
            listeners,
            memory,
            durability,
            config.password(),
            config.keyspaceEvents(),
            config.debugCommand()),
        disk,
        loading,
        eventQueue);
  }
}
