package dev.trimaran.benchmarks.library.child;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.io.loopback.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three embedded members. The application uses the first member's client. */
public final class TrimaranApi {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Trimaran client;
  private final Map<String, DistributedCache<String, String>> caches = new HashMap<>();

  /** Picks its own ports, because a member's ports have fixed distances from each other. */
  public TrimaranApi(Path directory, List<Integer> unusedPorts) {
    int base = FreePorts.pickBase();
    String[] addresses =
        IntStream.range(0, 3).mapToObj(i -> "127.0.0.1:" + (base + 10 * i)).toArray(String[]::new);
    List<EmbeddedMember> members =
        Stream.of(addresses)
            .map(_ ->
                EmbeddedMember.builder()
                    .members(addresses)
                    .directory(directory)
                    .setting("cache.copies", "2")
                    .client(settings -> settings.timeout(TIMEOUT).sessionTtl(TIMEOUT))
                    .start())
            .toList();
    members.forEach(member -> member.awaitReady(TIMEOUT));
    client = members.getFirst().client();
  }

  /** Returns a call that acquires the lock. Closing its result releases the lock. */
  public Callable<AutoCloseable> lock(String name) {
    FencedLock lock = client.lock(name);
    return () -> lock.acquire(TIMEOUT);
  }

  /** Returns the reads of the cache "plain", or of the cache "near", which has a near cache. */
  public Function<String, @Nullable String> reader(String name) {
    DistributedCache<String, String> cache = cache(name);
    return key -> cache.get(key).orElse(null);
  }

  /** Returns the writes of a cache, which wait for two replicas. */
  public BiConsumer<String, String> writer(String name) {
    return cache(name)::put;
  }

  /** Returns how many reads the near cache has answered. */
  public long nearHits(String name) {
    return cache(name).stats().nearHits();
  }

  private DistributedCache<String, String> cache(String name) {
    CacheOptions options =
        name.equals(ApiCalls.NEAR_CACHE)
            ? CacheOptions.defaults().withNearCache(10_000, Duration.ofHours(1))
            : CacheOptions.defaults();
    return caches.computeIfAbsent(
        name, _ -> client.cache(name, String.class, String.class, options));
  }
}
