package dev.trimaran.client.cache;

import dev.trimaran.base.codec.Reservations;
import dev.trimaran.base.value.Codec;
import dev.trimaran.client.api.CacheStatistics;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.codec.Codecs;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A view of a named cache with codecs and options. */
final class TypedCache<K, V> implements DistributedCache<K, V> {
  private static final Duration MAX_TTL = ChronoUnit.MILLENNIA.getDuration().multipliedBy(1000);
  private static final List<?> NONE = List.of();
  private static final List<?> KEEP_TTL = List.of("KEEPTTL");

  private final Caches caches;
  private final Entries entries;
  final Region region;
  private final Codec<K> keys;
  private final Codec<V> values;

  TypedCache(Caches caches, Entries entries, Codec<K> keys, Codec<V> values) {
    this.caches = caches;
    this.entries = entries;
    this.region = entries.region;
    this.keys = Objects.requireNonNull(keys, "keys");
    this.values = Objects.requireNonNull(values, "values");
  }

  private Key key(K key) {
    return new Key(Codecs.forLookup(keys, Objects.requireNonNull(key, "the key must not be null")));
  }

  private Key newKey(K key) {
    return new Key(Codecs.forNewKey(keys, Objects.requireNonNull(key, "the key must not be null")));
  }

  private byte[] encode(V value) {
    byte[] bytes = values.encode(Objects.requireNonNull(value, "the value must not be null"));
    if (!isValue(bytes)) {
      throw TrimaranException.usage(
          "the value starts with the bytes that Spring's transactions reserve",
          "use a codec that adds a prefix");
    }
    return bytes;
  }

  private Optional<V> decode(Object reply) {
    return isValue(reply) ? Optional.of(values.decode((byte[]) reply)) : Optional.empty();
  }

  private boolean isValue(@Nullable Object reply) {
    return reply instanceof byte[] bytes
        && (!Reservations.isReservation(bytes) || values instanceof Reservations.Reader);
  }

  private static long millis(Duration ttl) {
    if (!ttl.isPositive()) {
      throw TrimaranException.usage(
          "the time to live must be positive, not " + ttl,
          "omit it for a value that does not expire");
    }
    return Math.max(1, (ttl.compareTo(MAX_TTL) > 0 ? MAX_TTL : ttl).toMillis());
  }

  private static List<?> expiry(Duration ttl) {
    return List.of("PX", millis(ttl));
  }

  @Override
  public Optional<V> get(K key) {
    return lookup(key(key));
  }

  private Optional<V> lookup(Key key) {
    V near = near(key);
    return near != null ? Optional.of(near) : counted(entries.fetch(List.of(key)).getFirst());
  }

  private @Nullable V near(Key key) {
    V value = entries.near == null ? null : entries.near.get(key, values);
    if (value != null) {
      region.nearHits.increment();
    }
    return value;
  }

  private Optional<V> counted(Object reply) {
    (isValue(reply) ? region.remoteHits : region.misses).increment();
    return decode(reply);
  }

  @Override
  public V getOrLoad(K key, Function<? super K, ? extends V> loader) {
    return readThrough(key, NONE, loader);
  }

  @Override
  public V getOrLoad(K key, Duration ttl, Function<? super K, ? extends V> loader) {
    return readThrough(key, expiry(ttl), loader);
  }

  private V readThrough(K key, List<?> expiry, Function<? super K, ? extends V> loader) {
    Objects.requireNonNull(loader, "loader");
    // A key that could collide is rejected even if the other key's value is cached.
    Key checked = newKey(key);
    try {
      Optional<V> cached = lookup(checked);
      if (cached.isPresent()) {
        return cached.get();
      }
    } catch (RuntimeException e) {
      // Any failure that is not the client's own comes from the application's codec.
      if (e instanceof TrimaranException own && !own.code().equals(Codecs.CANNOT_DECODE)) {
        throw e;
      }
    }
    return decodeLoaded(key, checked, load(key, checked, expiry, loader)::getOrLoad, loader);
  }

  /**
   * Replaces an entry that this instance cannot read, as after a change of the value's class. If
   * another version stores its entry first, the loader's result is returned without being cached.
   */
  private V decodeLoaded(
      K key, Key checked, Supplier<byte[]> load, Function<? super K, ? extends V> loader) {
    V value = readable(loadValue(checked, load));
    if (value == null) {
      entries.write("DEL", checked, NONE, NONE);
      value = readable(loadValue(checked, load));
    }
    return value != null ? value : values.decode(encode(loader.apply(key)));
  }

  private @Nullable V readable(byte[] entry) {
    try {
      return values.decode(entry);
    } catch (RuntimeException e) {
      return null;
    }
  }

  /** Removes a reservation, because the server grants no lease for a key that exists. */
  private byte[] loadValue(Key key, Supplier<byte[]> load) {
    byte[] entry = load.get();
    while (!isValue(entry)) {
      entries.write("DEL", key, NONE, NONE);
      entry = load.get();
    }
    return entry;
  }

  @Override
  public V getOrRefresh(
      K key, Duration softTtl, Duration ttl, Function<? super K, ? extends V> loader) {
    Objects.requireNonNull(loader, "loader");
    if (millis(softTtl) >= millis(ttl)) {
      throw TrimaranException.usage(
          "the soft TTL " + softTtl + " is not shorter than the TTL " + ttl,
          "shorten the soft TTL");
    }
    Key checked = newKey(key);
    List<?> expiry = List.of("PX", millis(ttl), "SOFT", millis(softTtl));
    return decodeLoaded(key, checked, load(key, checked, expiry, loader)::getOrRefresh, loader);
  }

  private Load load(K key, Key checked, List<?> expiry, Function<? super K, ? extends V> loader) {
    return new Load(
        caches,
        entries,
        checked,
        expiry,
        () -> {
          region.loads.increment();
          return encode(
              Objects.requireNonNull(loader.apply(key), "the loader must not return null"));
        });
  }

  @Override
  public void put(K key, V value) {
    set(newKey(key), List.of(encode(value)), NONE);
  }

  @Override
  public void put(K key, V value, Duration ttl) {
    set(newKey(key), List.of(encode(value)), expiry(ttl));
  }

  @Override
  public boolean putIfAbsent(K key, V value) {
    return set(newKey(key), List.of(encode(value), "NX"), NONE);
  }

  @Override
  public boolean putIfAbsent(K key, V value, Duration ttl) {
    return set(newKey(key), List.of(encode(value), "NX"), expiry(ttl));
  }

  private boolean set(Key key, List<?> arguments, List<?> expiry) {
    boolean stored = entries.write("SET", key, arguments, expiry);
    region.puts.add(stored ? 1 : 0);
    return stored;
  }

  @Override
  public Optional<V> compute(K key, UnaryOperator<Optional<V>> change) {
    return update(key, NONE, change);
  }

  @Override
  public Optional<V> compute(K key, Duration ttl, UnaryOperator<Optional<V>> change) {
    return update(key, expiry(ttl), change);
  }

  private Optional<V> update(K typedKey, List<?> expiry, UnaryOperator<Optional<V>> change) {
    Key key = key(typedKey);
    return caches.turns.take(
        new Key(region.name(key)),
        caches.nodes.config().timeout(),
        () -> updateInTurn(typedKey, key, expiry, change));
  }

  private Optional<V> updateInTurn(
      K typedKey, Key key, List<?> expiry, UnaryOperator<Optional<V>> change) {
    long deadline = System.nanoTime() + caches.nodes.config().timeout().toNanos();
    for (long attempts = 1; ; Nodes.pause(attempts++)) {
      byte[] old = entries.read("GET", region.name(key)) instanceof byte[] bytes ? bytes : null;
      Optional<V> next = change.apply(old == null ? Optional.empty() : decode(old.clone()));
      byte[] encoded =
          next.map(value -> Codecs.forUpdate(values, isValue(old) ? old : null, value))
              .orElse(null);
      List<?> nextExpiry = expiry.isEmpty() && isValue(old) ? KEEP_TTL : expiry;
      if (replace(encoded == null ? key : newKey(typedKey), old, encoded, nextExpiry)) {
        return next;
      }
      if (deadline - System.nanoTime() <= 0) {
        throw TrimaranException.unavailable(
            "compute had no effect, because other callers kept changing the key until the timeout",
            "retry, or spread the updates over more keys");
      }
    }
  }

  /**
   * Compares values instead of using {@code WATCH}, which would need a connection for each caller.
   */
  private boolean replace(Key key, byte @Nullable [] old, byte @Nullable [] next, List<?> expiry) {
    if (next != null) {
      try {
        return set(key, old == null ? List.of(next, "NX") : List.of(next, "IFEQ", old), expiry);
      } catch (Rejected e) {
        throw RedisError.of(e.message()) == RedisError.GENERAL
            ? e.withHint("compute needs Trimaran, or at least Valkey 9 or Redis 8.4")
            : e;
      }
    }
    if (old == null) {
      region.invalidate(key);
      return true;
    }
    try {
      return delete("DELIFEQ", key, List.of(old));
    } catch (Rejected e) {
      if (!e.is(Rejected.Reason.UNSUPPORTED)) {
        throw e;
      }
      return delete("DELEX", key, List.of("IFEQ", old)); // Redis's name for the same command.
    }
  }

  @Override
  public boolean remove(K key) {
    return delete("DEL", key(key), NONE);
  }

  private boolean delete(String command, Key key, List<?> arguments) {
    boolean removed = entries.write(command, key, arguments, NONE);
    region.removals.add(removed ? 1 : 0);
    return removed;
  }

  @Override
  public boolean contains(K key) {
    return entries.read("EXISTS", region.name(key(key))).equals(1L);
  }

  @Override
  public boolean expire(K key, Duration ttl) {
    return entries.write("PEXPIRE", key(key), List.of(millis(ttl)), NONE);
  }

  @Override
  public Optional<Duration> timeToLive(K key) {
    long ms = (Long) entries.read("PTTL", region.name(key(key)));
    return ms < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ms));
  }

  @Override
  public Map<K, V> getAll(Collection<? extends K> all) {
    Map<K, Optional<V>> results = new LinkedHashMap<>();
    Map<Key, List<K>> missing = new HashMap<>();
    for (K key : all) {
      if (results.computeIfAbsent(key, each -> Optional.ofNullable(near(key(each)))).isEmpty()) {
        missing.computeIfAbsent(key(key), _ -> new ArrayList<>(1)).add(key);
      }
    }
    for (List<Key> page : entries.pages(missing.keySet())) {
      List<Object> replies = entries.fetch(page);
      for (int i = 0; i < page.size(); i++) {
        Optional<V> value = counted(replies.get(i));
        Objects.requireNonNull(missing.get(page.get(i))).forEach(key -> results.put(key, value));
      }
    }
    Map<K, V> found = new LinkedHashMap<>();
    results.forEach((key, result) -> result.ifPresent(value -> found.put(key, value)));
    return found;
  }

  @Override
  public void putAll(Map<? extends K, ? extends V> all) {
    setAll(all, NONE);
  }

  @Override
  public void putAll(Map<? extends K, ? extends V> all, Duration ttl) {
    setAll(all, expiry(ttl));
  }

  private void setAll(Map<? extends K, ? extends V> all, List<?> expiry) {
    Map<Key, byte[]> commands = new HashMap<>();
    all.forEach((key, value) -> {
      Key encoded = newKey(key);
      commands.put(encoded, entries.command("SET", encoded, List.of(encode(value)), expiry));
    });
    inPages(
        region.puts,
        changed -> {
          for (List<Key> page : entries.pages(commands.keySet())) {
            changed.add(entries.write(page, key -> Objects.requireNonNull(commands.get(key))));
          }
        });
  }

  /**
   * Runs writes that count the keys which they change. After the first change, no failure is
   * definite.
   */
  private static void inPages(LongAdder statistic, Consumer<LongAdder> writes) {
    var changed = new LongAdder();
    try {
      writes.accept(changed);
    } catch (TrimaranException e) {
      throw changed.sum() > 0 ? CacheFailures.partlyApplied(e) : e;
    } finally {
      statistic.add(changed.sum());
    }
  }

  @Override
  public void clear() {
    try {
      inPages(
          region.removals,
          changed -> {
            Consumer<List<Key>> delete =
                found -> {
                  for (List<Key> page : entries.pages(found)) {
                    changed.add(
                        entries.write(page, key -> entries.command("DEL", key, NONE, NONE)));
                  }
                };
            // Deleting a key ends its lease. A load that the first scan misses has already stored
            // its value, which the second scan finds. A single scan could miss both keys.
            entries.scanLoads(delete);
            entries.scan(delete);
          });
    } finally {
      region.invalidateAll();
    }
  }

  @Override
  public long size() {
    var count = new LongAdder();
    entries.scan(found -> count.add(found.size()));
    return count.sum();
  }

  @Override
  public CacheStatistics stats() {
    return region.statistics();
  }
}
