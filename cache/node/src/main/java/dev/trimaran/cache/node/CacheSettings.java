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
 * The settings for an embedded {@link Cache}.
 *
 * @param keys the codec for keys
 * @param values the codec for values
 * @param config the configuration of the underlying node
 * @param disk the disk for persistence, if any
 * @param loading how long a loader passed to {@link Cache#getOrLoad} may run, from 1 ms to 1 hour
 *     (default 1 minute). After this time, another thread may load the same key, and the first
 *     loader's value is not stored
 * @param eventQueue the number of events that can be queued for listeners before events are dropped
 *     (default 65,536). The queue may use up to an eighth of the heap
 */
public record CacheSettings<K, V>(
    Codec<K> keys,
    Codec<V> values,
    CacheConfig config,
    Optional<Disk> disk,
    Duration loading,
    int eventQueue) {

  private static final Duration DEFAULT_LOAD_TIMEOUT = Duration.ofMinutes(1);
  private static final int DEFAULT_EVENT_QUEUE = 65_536;

  private static final int DEFAULT_MAX_CLIENTS = 10_000;

  public CacheSettings {
    Checks.argument(
        loading.compareTo(Duration.ofMillis(1)) >= 0 && loading.compareTo(Duration.ofHours(1)) <= 0,
        "the load timeout must be between 1 ms and 1 h, not " + loading);
    Checks.argument(eventQueue > 0, "the event queue size must be at least 1, not " + eventQueue);
  }

  /**
   * Returns settings with the given codecs, one database, and no TCP port or persistence. The
   * entries may use three quarters of the heap.
   */
  public static <K, V> CacheSettings<K, V> of(Codec<K> keys, Codec<V> values) {
    return new CacheSettings<>(
        keys,
        values,
        new CacheConfig(
            new CacheConfig.Listeners(List.of(), "auto", Optional.empty(), DEFAULT_MAX_CLIENTS, 0),
            new CacheConfig.Memory(0, "allkeys-s3fifo", 1),
            CacheConfig.Durability.NONE,
            Optional.empty(),
            ""),
        Optional.empty(),
        DEFAULT_LOAD_TIMEOUT,
        DEFAULT_EVENT_QUEUE);
  }

  /** Returns default settings with any codecs, such as the client's JSON codecs. */
  public static <K, V> CacheSettings<K, V> of(
      dev.trimaran.base.value.Codec<K> keys, dev.trimaran.base.value.Codec<V> values) {
    return of(new ForwardingCodec<>(keys), new ForwardingCodec<>(values));
  }

  /** Returns default settings for string keys and values. */
  public static CacheSettings<String, String> ofStrings() {
    return of(Codec.strings(), Codec.strings());
  }

  /**
   * Returns a copy with a memory limit in bytes. At the limit, the entries least likely to be read
   * again are evicted.
   */
  public CacheSettings<K, V> withMaxBytes(long bytes) {
    CacheConfig.Memory memory =
        new CacheConfig.Memory(bytes, config.memory().policy(), config.memory().databases());
    return with(config.listeners(), memory, config.durability());
  }

  /**
   * Returns a copy with the given number of databases, from 1 to 1,024. See {@link Cache#database}.
   */
  public CacheSettings<K, V> withDatabases(int count) {
    CacheConfig.Memory memory =
        new CacheConfig.Memory(config.memory().maxBytes(), config.memory().policy(), count);
    return with(config.listeners(), memory, config.durability());
  }

  /**
   * Returns a copy that accepts Redis clients on a loopback TCP port. Port 0 selects a free port.
   */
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

  /**
   * Returns a copy that persists data to the given disk. Close the disk after closing the cache.
   */
  public CacheSettings<K, V> withDisk(Disk newDisk, CacheConfig.Durability durability) {
    return new CacheSettings<>(
        keys,
        values,
        with(config.listeners(), config.memory(), durability).config(),
        Optional.of(newDisk),
        loading,
        eventQueue);
  }

  /**
   * Returns a copy with the given load timeout, which limits how long other callers wait for a
   * loader. See {@link #loading}.
   */
  public CacheSettings<K, V> withLoading(Duration timeout) {
    return new CacheSettings<>(keys, values, config, disk, timeout, eventQueue);
  }

  /** Returns a copy with the given capacity for the listeners' event queue. */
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
            config.debugCommand(),
            config.skipsUnsupportedImports()),
        disk,
        loading,
        eventQueue);
  }
}
