package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.model.CacheStats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A cache in this process: a whole node with a typed API, and on request with a port for Redis
 * clients too. Both use the same data, that of database 0. Any number of threads may call it; each
 * call waits for the node's loop.
 *
 * <pre>{@code
 * try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings())) {
 *   cache.put("k", "v", Duration.ofMinutes(5));
 *   String value = cache.getOrLoad("answer", key -> expensiveAnswer(key));
 * }
 * }</pre>
 *
 * <p>A call that the node rejects throws an {@link IllegalStateException} with Redis's text; so
 * does every call after {@link #close}. For a write that does not fit, the exception is a {@link
 * CacheFullException}. A time to live must be positive; it is rounded down to whole milliseconds,
 * but lasts at least one millisecond and at most a million years.
 */
public final class Cache<K, V> implements AutoCloseable {

  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(5);
  private static final byte[] SET = ascii("SET");
  private static final byte[] GET = ascii("GET");
  private static final byte[] DEL = ascii("DEL");
  private static final byte[] PX = ascii("PX");
  private static final byte[] NX = ascii("NX");

  private static final Clock SYSTEM =
      new Clock() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public long currentTimeMillis() {
          return System.currentTimeMillis();
        }
      };

  private final Codec<K> keys;
  private final Codec<V> values;
  private final CacheSettings<K, V> settings;
  private final CacheNode node;
  private final int database;
  private final Inside inside;
  private final SingleFlight<V> singleFlight;
  private final EventDelivery<K, V> delivery;

  /** The deliveries of all databases. */
  private final List<EventDelivery<?, ?>> deliveries;

  private Cache(
      CacheSettings<K, V> settings,
      CacheNode node,
      int database,
      List<EventDelivery<?, ?>> deliveries) {
    keys = settings.keys();
    values = settings.values();
    this.settings = settings;
    this.node = node;
    this.database = database;
    this.deliveries = deliveries;
    inside = node.inside(database);
    singleFlight =
        new SingleFlight<>(() -> node.inside(database), inside, values, settings.loading());
    delivery = new EventDelivery<>(keys, values, settings.eventQueue(), database);
    deliveries.add(delivery);
  }

  private static byte[] ascii(String word) {
    return word.getBytes(US_ASCII);
  }

  /**
   * Starts a cache.
   *
   * @throws IOException when its port or its files cannot be used
   */
  public static <K, V> Cache<K, V> start(CacheSettings<K, V> settings) throws IOException {
    CacheNode node =
        CacheNode.inside(
            settings.config(),
            new CacheNode.Outside(
                SYSTEM,
                new SeededRandomness(new SecureRandom().nextLong()),
                settings.disk().orElse(null)));
    return new Cache<>(settings, node, 0, new CopyOnWriteArrayList<>());
  }

  /**
   * Opens another database of this cache, with keys and values of its own. All databases share the
   * thread, the memory and its limit. Closing this cache closes them all; closing another database
   * ends only its listeners.
   *
   * @param number from 1 on, less than the number of {@link CacheSettings#withDatabases databases}
   */
  public <L, W> Cache<L, W> database(int number, Codec<L> itsKeys, Codec<W> itsValues) {
    int count = settings.config().memory().databases();
    Checks.argument(
        number > 0 && number < count,
        "cannot open database "
            + number
            + ": the number must be at least 1, and the cache has "
            + count
            + " databases, numbered from 0");
    CacheSettings<L, W> its =
        new CacheSettings<>(
            itsKeys,
            itsValues,
            settings.config(),
            settings.disk(),
            settings.loading(),
            settings.eventQueue());
    return new Cache<>(its, node, number, deliveries);
  }

  // One key.

  /** The value of a key, if it has one. */
  public Optional<V> get(K key) {
    return value(ask(GET, keys.encode(key)));
  }

  /**
   * The value of a key. If it has none, {@code loader} returns one, never null, and the cache
   * stores it without a deadline. If threads of this process, and clients that use {@code
   * GETLEASE}, miss a key at the same time, one of them loads it and the others wait. If the loader
   * throws an exception, all waiting threads of this process get it, and nothing is stored. A value
   * is returned but not stored if the key was changed or removed during the load, or if the cache
   * has no room for it.
   *
   * @throws IllegalStateException if a loader needs its own key, or one whose loader needs that: it
   *     would wait without end
   */
  public V getOrLoad(K key, Function<? super K, ? extends V> loader) {
    return load(key, Optional.empty(), loader);
  }

  /** As {@link #getOrLoad(Object, Function)}; a loaded value lives for {@code ttl}. */
  public V getOrLoad(K key, Duration ttl, Function<? super K, ? extends V> loader) {
    return load(key, Optional.of(ttl), loader);
  }

  /**
   * As {@link #getOrLoad(Object, Duration, Function)}, with a value that becomes stale before it
   * expires: between {@code fresh} and {@code ttl} calls return the stale value immediately, and
   * one of them starts a load on another thread. If that load fails, it is logged, and the next
   * call starts another.
   *
   * @param fresh shorter than {@code ttl}
   */
  public V getOrRefresh(
      K key, Duration fresh, Duration ttl, Function<? super K, ? extends V> loader) {
    Checks.argument(fresh.compareTo(ttl) < 0, "fresh must be shorter than ttl, but is " + fresh);
    return singleFlight.refreshing(
        keys.encode(key), Lifetime.of(fresh, ttl), () -> loader.apply(key));
  }

  private V load(K key, Optional<Duration> ttl, Function<? super K, ? extends V> loader) {
    Lifetime lifetime = new Lifetime(ttl, Optional.empty());
    return singleFlight.load(keys.encode(key), lifetime, () -> loader.apply(key));
  }

  /** Stores a value without a deadline. */
  public void put(K key, V value) {
    ReplyReader.simple(ask(set(key, value, Optional.empty(), false)));
  }

  /** Stores a value for a time. */
  public void put(K key, V value, Duration ttl) {
    ReplyReader.simple(ask(set(key, value, Optional.of(ttl), false)));
  }

  /** Stores a value without a deadline where there is none; returns whether it did. */
  public boolean putIfAbsent(K key, V value) {
    return !ReplyReader.isNull(ask(set(key, value, Optional.empty(), true)));
  }

  /** Stores a value for a time where there is none; returns whether it did. */
  public boolean putIfAbsent(K key, V value, Duration ttl) {
    return !ReplyReader.isNull(ask(set(key, value, Optional.of(ttl), true)));
  }

  private Arguments set(K key, V value, Optional<Duration> ttl, boolean ifAbsent) {
    List<byte[]> words = new ArrayList<>(List.of(SET, keys.encode(key), values.encode(value)));
    ttl.ifPresent(time -> words.addAll(List.of(PX, TtlArgument.ms(time))));
    if (ifAbsent) {
      words.add(NX);
    }
    return Arguments.of(words.toArray(byte[][]::new));
  }

  /**
   * Changes the value of a key by a function of the present one; empty stands for no value, before
   * and after. The function runs again if another thread or client was faster. The key has no
   * deadline afterwards.
   */
  public Optional<V> compute(K key, UnaryOperator<Optional<V>> change) {
    return compute(key, Optional.empty(), change);
  }

  /** As {@link #compute(Object, UnaryOperator)}; the new value lives for {@code ttl}. */
  public Optional<V> compute(K key, Duration ttl, UnaryOperator<Optional<V>> change) {
    return compute(key, Optional.of(ttl), change);
  }

  private Optional<V> compute(K key, Optional<Duration> ttl, UnaryOperator<Optional<V>> change) {
    byte[] name = keys.encode(key);
    try (Inside alone = node.inside(database)) {
      while (true) {
        Arguments watch = Arguments.of(ascii("WATCH"), name);
        Optional<V> next =
            change.apply(value(Futures.joined(alone.ask(watch, Arguments.of(GET, name)))));
        Arguments write =
            next.map(value -> set(key, value, ttl, false)).orElseGet(() -> Arguments.of(DEL, name));
        byte[] done =
            Futures.joined(
                alone.ask(Arguments.of(ascii("MULTI")), write, Arguments.of(ascii("EXEC"))));
        if (!ReplyReader.isNull(done)) {
          return next;
        }
      }
    }
  }

  /** Removes a key; returns whether it was there. */
  public boolean remove(K key) {
    return ReplyReader.integer(ask(DEL, keys.encode(key))) == 1;
  }

  /** Whether a key has a value, of whatever type. */
  public boolean contains(K key) {
    return ReplyReader.integer(ask(ascii("EXISTS"), keys.encode(key))) == 1;
  }

  /** Sets the time to live of a key; returns whether the key exists. */
  public boolean expire(K key, Duration ttl) {
    return ReplyReader.integer(ask(ascii("PEXPIRE"), keys.encode(key), TtlArgument.ms(ttl))) == 1;
  }

  /** The time to live of a key; empty if it has no deadline or does not exist. */
  public Optional<Duration> timeToLive(K key) {
    long ms = ReplyReader.integer(ask(ascii("PTTL"), keys.encode(key)));
    return ms < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ms));
  }

  // Several keys.

  /** The values of those keys that have one, all of one moment, in the order of the keys. */
  public Map<K, V> getAll(Collection<? extends K> all) {
    Map<K, V> found = new LinkedHashMap<>();
    if (all.isEmpty()) {
      return found;
    }
    List<byte[]> words = new ArrayList<>(List.of(ascii("MGET")));
    all.forEach(key -> words.add(keys.encode(key)));
    int at = 0;
    List<Optional<byte[]>> replies = ReplyReader.bulks(ask(words.toArray(byte[][]::new)));
    for (K key : all) {
      replies.get(at++).ifPresent(bytes -> found.put(key, values.decode(bytes)));
    }
    return found;
  }

  /** Stores all, without deadlines, at one moment. */
  public void putAll(Map<? extends K, ? extends V> all) {
    if (all.isEmpty()) {
      return;
    }
    List<byte[]> words = new ArrayList<>(List.of(ascii("MSET")));
    all.forEach((key, value) -> {
      words.add(keys.encode(key));
      words.add(values.encode(value));
    });
    ReplyReader.simple(ask(words.toArray(byte[][]::new)));
  }

  /** Stores all for a time, at one moment. */
  public void putAll(Map<? extends K, ? extends V> all, Duration ttl) {
    List<Arguments> requests = new ArrayList<>(List.of(Arguments.of(ascii("MULTI"))));
    all.forEach((key, value) -> requests.add(set(key, value, Optional.of(ttl), false)));
    requests.add(Arguments.of(ascii("EXEC")));
    try (Inside alone = node.inside(database)) {
      ReplyReader.isNull(Futures.joined(alone.ask(requests.toArray(Arguments[]::new))));
    }
  }

  /** Removes everything. */
  public void clear() {
    ReplyReader.simple(ask(ascii("FLUSHDB")));
  }

  /** How many keys there are. */
  public long size() {
    return ReplyReader.integer(ask(ascii("DBSIZE")));
  }

  // All.

  /**
   * Calls a listener for every later change, those of other clients included, in the order of the
   * changes. All listeners share one thread, which is not the node's. A listener may call the
   * cache. If listeners are too slow for the queue ({@link CacheSettings#eventQueue}), events are
   * dropped, and a {@link CacheEvent.Lost} has their number.
   *
   * @return close it to end the calls; waiting events are dropped then
   */
  public Subscription listen(Consumer<CacheEvent<K, V>> listener) {
    node.listen((changed, change, key, value) ->
        deliveries.forEach(each -> each.changed(changed, change, key, value)));
    size(); // A round trip: from here on the loop reports changes, those of Redis clients too.
    return delivery.add(listener);
  }

  /** Ends the calls of a listener. */
  @FunctionalInterface
  public interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /** Hits, misses, memory and other figures of all databases; at most a second old. */
  public CacheStats stats() {
    return node.stats();
  }

  /** The address for Redis clients; empty without a port. */
  public Optional<InetSocketAddress> address() {
    return node.addresses().stream().findFirst();
  }

  private byte[] ask(byte[]... words) {
    return ask(Arguments.of(words));
  }

  private byte[] ask(Arguments request) {
    return Futures.joined(inside.ask(request));
  }

  private Optional<V> value(byte[] reply) {
    return ReplyReader.bulk(reply).map(values::decode);
  }

  /**
   * Stops the node, makes its changes durable, and passes waiting events to the listeners, for 5 s
   * at most. Threads that wait for the cache get an exception. A program ends even if it does not
   * call this, but loses changes that are not in the cache's files yet.
   */
  @Override
  public void close() {
    if (database == 0) {
      node.close();
      deliveries.forEach(each -> each.close(LONGEST_CLOSE));
    } else {
      deliveries.remove(delivery);
      delivery.close(LONGEST_CLOSE);
    }
  }
}
