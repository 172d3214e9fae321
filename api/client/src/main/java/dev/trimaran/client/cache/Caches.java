package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.trimaran.base.value.Codec;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.queue.Turns;
import dev.trimaran.client.text.Names;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The named caches of one client, which share their connections. This class is thread-safe. */
public final class Caches implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Caches.class);
  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long CLOSE_TIMEOUT_MS = 500;

  /** An application can compute the names of its caches. */
  static final int MAX_RETAINED = 1000;

  final Nodes nodes;
  final Flights flights = new Flights();
  final Turns turns = new Turns();

  /** False once the server has turned out not to know {@code GETLEASE}. */
  volatile boolean hasLeases = true;

  private final String prefix;
  private final int prefixBytes;

  /** A region stays here while a view refers to it, so that its near caches are invalidated. */
  private final Map<Key, Region> regions =
      Caffeine.newBuilder().executor(Runnable::run).weakValues().<Key, Region>build().asMap();

  /** Keeps the near caches and statistics of an application that opens a view for each request. */
  private final Map<Key, Region> retained =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumSize(MAX_RETAINED)
          .<Key, Region>build()
          .asMap();

  private final ExecutorService background =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("trimaran-cache-load").factory());
  private volatile long warnedNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

  /** Creates the caches, without a connection or a thread. */
  public Caches(Supplier<ServiceConfig> config, String namespace) {
    prefix = namespace + "caches/";
    prefixBytes = prefix.getBytes(UTF_8).length;
    nodes = new Nodes(config, new Invalidations());
  }

  /** Returns a view of a named cache. */
  public <K, V> DistributedCache<K, V> open(
      String name, Codec<K> keys, Codec<V> values, CacheOptions options) {
    nodes.checkOpen();
    // A brace would start a hash tag, which puts all keys of the cache into one shard.
    String own = prefix + Names.escape(name).replace("{", "%7B") + "/";
    Region region =
        retained.computeIfAbsent(
            new Key(own.getBytes(UTF_8)), key -> regions.computeIfAbsent(key, Region::new));
    return new TypedCache<>(this, new Entries(nodes, region, options), keys, values);
  }

  /** Throws if any keys are known to be unavailable, or no node responds. */
  public void checkHealth() {
    nodes.callForAllKeys(Lane.PLAIN_READS, prefix.getBytes(UTF_8), "PING");
  }

  public boolean hasConnected() {
    return nodes.hasConnected();
  }

  private final class Invalidations implements Link.Invalidations {
    @Override
    public void invalidate(byte[] name) {
      int slash = prefixBytes;
      while (slash < name.length && name[slash] != '/') {
        slash++;
      }
      Region region = regions.get(new Key(Arrays.copyOf(name, slash + 1)));
      if (region != null) {
        region.invalidate(region.key(name));
      }
    }

    @Override
    public void invalidateAll() {
      regions.values().forEach(Region::invalidateAll);
    }
  }

  void inBackground(Runnable task) {
    try {
      background.execute(task);
    } catch (RejectedExecutionException _) {
      // The client was closed, and the task's lease will expire.
    }
  }

  void warnNotStored(TrimaranException cause) {
    long now = System.nanoTime();
    if (now - warnedNanos >= WARNING_INTERVAL_NANOS) {
      warnedNanos = now;
      LOG.warn("A loaded value is returned, but may not be cached: {}", cause.getMessage());
    }
  }

  /** Waits briefly for leases that are being released, and then fails all calls. */
  @Override
  public void close() {
    background.shutdown();
    try {
      var _ = background.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    List<Thread> stopping = nodes.close();
    background.shutdownNow();
    flights.close();
    regions.values().forEach(Region::invalidateAll);
    try {
      for (Thread thread : stopping) {
        thread.join(CLOSE_TIMEOUT_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
