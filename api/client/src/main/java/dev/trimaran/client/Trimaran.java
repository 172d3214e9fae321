package dev.trimaran.client;

import dev.trimaran.base.value.Codec;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.api.Health;
import dev.trimaran.client.api.Job;
import dev.trimaran.client.api.Schedule;
import dev.trimaran.client.api.Statistics;
import dev.trimaran.events.toolkit.log.EventLog;
import java.time.Duration;
import java.util.Objects;

/**
 * A client of a Trimaran cluster. It is thread-safe, and an application needs only one.
 *
 * {@snippet :
 * try (Trimaran trimaran = Trimaran.connect("trimaran://db1,db2,db3")) {
 *   trimaran.map("settings", String.class, String.class).put("theme", "dark");
 * }
 * }
 *
 * <p>The client connects to each system when that is first used. Calls block, have a timeout, and
 * fail with {@link dev.trimaran.client.failure.TrimaranException}. Later releases may add methods
 * to this interface and to the interfaces that it returns.
 *
 * <p>The client, the toolkit and embedded members work in a shaded jar, even if its files in {@code
 * META-INF/services} are not merged. Do not use {@code minimizeJar}, because gRPC loads classes by
 * name.
 *
 * <p>Close the client and any event log before your classes are reloaded, as in a plugin host.
 * Closing releases the classes of keys, values and events. The Spring Boot starter does this when
 * DevTools restarts the application. The JDK's timer thread, gRPC and Netty can still keep the
 * class loader that first used them.
 */
public interface Trimaran extends AutoCloseable {

  /** Returns a client with default settings. See {@link TrimaranBuilder#uri} for the syntax. */
  static Trimaran connect(String uri) {
    return builder().uri(uri).build();
  }

  /** Returns a builder, for credentials and other settings. */
  static TrimaranBuilder builder() {
    return new TrimaranBuilder();
  }

  /**
   * Returns the map with a name, using the {@linkplain dev.trimaran.client.api.Codec#of(Class)
   * default codecs}.
   */
  default <K, V> DistributedMap<K, V> map(String name, Class<K> keys, Class<V> values) {
    return map(name, KeyCodecs.of(keys), dev.trimaran.client.api.Codec.of(values));
  }

  /** Returns the map with a name. A map that was never written to is empty. */
  <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values);

  /** Returns the cache with a name, using the default codecs and options. */
  default <K, V> DistributedCache<K, V> cache(String name, Class<K> keys, Class<V> values) {
    return cache(name, keys, values, CacheOptions.defaults());
  }

  /**
   * Returns the cache with a name, using the {@linkplain dev.trimaran.client.api.Codec#of(Class)
   * default codecs}.
   */
  default <K, V> DistributedCache<K, V> cache(
      String name, Class<K> keys, Class<V> values, CacheOptions options) {
    return cache(name, KeyCodecs.of(keys), dev.trimaran.client.api.Codec.of(values), options);
  }

  /** Returns the cache with a name, using the default options. */
  default <K, V> DistributedCache<K, V> cache(String name, Codec<K> keys, Codec<V> values) {
    return cache(name, keys, values, CacheOptions.defaults());
  }

  /**
   * Returns the cache with a name. Calls with the same name and options share one near cache. The
   * client keeps each name's statistics and near cache while the application refers to a cache with
   * that name, and also for the 1,000 most used names.
   */
  <K, V> DistributedCache<K, V> cache(
      String name, Codec<K> keys, Codec<V> values, CacheOptions options);

  /**
   * Returns the lock with a name, which applies to the whole cluster. Acquiring it fails while
   * another namespace holds it, unless the name is {@linkplain TrimaranBuilder#sharedLocks shared}.
   */
  FencedLock lock(String name);

  /** Returns the election with a name. It has the same keys as the lock with that name. */
  Election election(String name);

  /** Runs a task at most once in the cluster for {@linkplain Schedule#every every period}. */
  default Job schedule(String name, Duration period, Runnable task) {
    Objects.requireNonNull(task, "task");
    return schedule(name, period, (planned, lock) -> task.run());
  }

  /**
   * Like {@link #schedule(String, Duration, Runnable)}, for a task that needs its period or lock.
   */
  default Job schedule(String name, Duration period, Job.Task task) {
    return schedule(name, Schedule.every(period), task);
  }

  /**
   * Runs a task at most once in the cluster for each planned time from now on, on a dedicated
   * daemon thread. A client can have only one job with a given name.
   */
  Job schedule(String name, Schedule schedule, Job.Task task);

  /** Returns the counter with a name. */
  Counter counter(String name);

  /**
   * Returns the log of the event store, which throws the toolkit's exceptions. It is closed with
   * this client; its own {@code close} has no effect. The namespace does not apply to streams.
   */
  EventLog events();

  /**
   * Checks each system that this client has used, or the first configured system if it has used
   * none. The key-value store must also accept writes. Failures are returned, not thrown. Once the
   * client has connected, this takes at most a quarter of the timeout.
   *
   * <p>If the store is replaced by an empty or older one other than by a restore or a recovery,
   * fencing tokens can repeat. The client then ends its session, reloads its watches, and warns in
   * the log and, for a minute, in this result.
   */
  Health health();

  /** Returns the client's metrics, without sending a request. */
  Statistics statistics();

  /** Releases all locks and registrations, stops jobs and watches, and closes the connections. */
  @Override
  void close();
}
