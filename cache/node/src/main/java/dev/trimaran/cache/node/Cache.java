package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.execution.DirectReads;
import dev.trimaran.cache.node.execution.DirectReads.Kind;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An embedded cache: a complete cache node with a typed Java API. It can optionally listen on a TCP
 * port, so that Redis clients can access the same data. As in Redis, the data is divided into
 * numbered databases, and the object returned by {@link #start} uses database 0. This class is
 * thread-safe, and its reads and writes are linearizable. A call runs on the calling thread, unless
 * it has to wait for the disk or for another client.
 *
 * <pre>{@code
 * try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings())) {
 *   cache.put("k", "v", Duration.ofMinutes(5));
 *   String value = cache.getOrLoad("answer", key -> expensiveAnswer(key));
 * }
 * }</pre>
 *
 * <p>If the node rejects a call, the method throws an {@link IllegalStateException} with the Redis
 * error message. If a write does not fit in the cache, the exception is a {@link
 * CacheFullException}. Calls after {@link #close} also throw an {@link IllegalStateException}. An
 * {@link Error} in the middle of a command, such as an exhausted heap, closes the cache, because
 * its data may be inconsistent.
 *
 * <p>A time to live (TTL) must be positive. It is rounded down to whole milliseconds, with a
 * minimum of one millisecond and a maximum of one million years.
 *
 * <p>A value larger than the whole cache is never stored and evicts nothing, and its key keeps the
 * previous value. A value that exceeds the limit only when the per-entry overhead is added is
 * stored, but it is the first value to be evicted.
 *
 * <p>Each hit copies the value's bytes and decodes them, so callers cannot modify a cached value. A
 * hit waits while the cache is executing a command, such as a long script. Hits count for eviction,
 * for the hit statistics and for hot keys, but they are not counted as commands and do not appear
 * in the slow log.
 */
public final class Cache<K, V> implements KeyValueCache<K, V>, AutoCloseable {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final byte[] SET = ascii("SET");
  private static final byte[] GET = ascii("GET");
  private static final byte[] DEL = ascii("DEL");
  private static final byte[] PX = ascii("PX");
  private static final byte[] NX = ascii("NX");
  private static final byte[] KEEPTTL = ascii("KEEPTTL");

  private static final Clock SYSTEM_CLOCK =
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
  private final Inside sharedClient;
  private final DirectReads directReads;
  private final SingleFlight<V> singleFlight;
  private final EventDelivery<K, V> delivery;

  /** The objects that deliver change events to listeners, one for each open database. */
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
    delivery =
        new EventDelivery<>(keys, values, settings.eventQueue(), database, node.clientMemory());
    sharedClient = openClient();
    directReads = node.direct().reads();
    singleFlight =
        new SingleFlight<>(
            () -> node.inside(database), sharedClient, this::read, values, settings.loading());
    deliveries.add(delivery);
  }

  private Inside openClient() {
    return node.direct().open(database, delivery::isBehind);
  }

  private static byte[] ascii(String word) {
    return word.getBytes(US_ASCII);
  }

  /**
   * Starts a cache. A failed start releases its ports and its thread, so it can be retried.
   *
   * @throws IOException if the configured TCP port cannot be opened or the persistence files cannot
   *     be used
   */
  public static <K, V> Cache<K, V> start(CacheSettings<K, V> settings) throws IOException {

    CacheNode node =
        CacheNode.inside(
            settings.config(),
            new CacheNode.Outside(
                SYSTEM_CLOCK,
                new SeededRandomness(new SecureRandom().nextLong()),
                settings.disk().orElse(null)));
    return on(node, settings);
  }

  /** Returns database 0 of a running embedded node. */
  static <K, V> Cache<K, V> on(CacheNode node, CacheSettings<K, V> settings) {
    return new Cache<>(settings, node, 0, new CopyOnWriteArrayList<>());
  }

  /**
   * Opens another database of this cache, with its own key and value types. All databases share one
   * thread and one memory limit. Closing database 0 closes all of them. Closing any other database
   * only stops its listeners.
   *
   * @param number the database number, at least 1 and less than the configured number of {@link
   *     CacheSettings#withDatabases databases}
   */
  public <L, W> Cache<L, W> database(int number, Codec<L> keyCodec, Codec<W> valueCodec) {
    int count = settings.config().memory().databases();
    Checks.argument(
        number > 0 && number < count,
        "cannot open database "
            + number
            + ": the number must be at least 1, and the cache has "
            + count
            + " databases, numbered from 0");
    CacheSettings<L, W> databaseSettings =
        new CacheSettings<>(
            keyCodec,
            valueCodec,
            settings.config(),
            settings.disk(),
            settings.loading(),
            settings.eventQueue());
    return new Cache<>(databaseSettings, node, number, deliveries);
  }

  /** Opens another database with any codecs. See {@link #database(int, Codec, Codec)}. */
  public <L, W> Cache<L, W> database(
      int number,
      dev.trimaran.base.value.Codec<L> keyCodec,
      dev.trimaran.base.value.Codec<W> valueCodec) {
    return database(number, new ForwardingCodec<>(keyCodec), new ForwardingCodec<>(valueCodec));
  }

  // Single-key operations.

  /** Returns the value of a key, or an empty optional if the key does not exist. */
  @Override
  public Optional<V> get(K key) {
    return read(keys.encode(key));
  }

  @SuppressWarnings("unchecked") // The result is a String only if the values are.
  private Optional<V> read(byte[] name) {
    Object found =
        directReads.read(database, name, values instanceof StringCodec ? Kind.TEXT : Kind.VALUE);
    if (found == null) {
      return value(execute(GET, name));
    }
    if (found == DirectReads.MISS) {
      return Optional.empty();
    }
    return Optional.ofNullable(found instanceof byte[] bytes ? values.decode(bytes) : (V) found);
  }

  /**
   * Returns the value of a key, calling {@code loader} if the key does not exist. The loader must
   * not return null, and its result is stored without a TTL.
   *
   * <p>If several callers request the same missing key concurrently, only one of them loads it and
   * the others wait. Redis clients take part in this coordination if they use Trimaran's {@code
   * GETLEASE} command. If the loader throws an exception, all waiting threads in this process
   * receive the exception and nothing is stored. The loaded value is returned but not stored if the
   * key was changed or removed during the load, or if the cache has no room for the value.
   *
   * @throws IllegalStateException if the load would deadlock because the loader requests its own
   *     key, directly or through other loaders
   */
  @Override
  public V getOrLoad(K key, Function<? super K, ? extends V> loader) {
    return load(key, Optional.empty(), loader);
  }

  /**
   * Works like {@link #getOrLoad(Object, Function)}, but a loaded value expires after {@code ttl}.
   */
  @Override
  public V getOrLoad(K key, Duration ttl, Function<? super K, ? extends V> loader) {
    return load(key, Optional.of(ttl), loader);
  }

  /**
   * Works like {@link #getOrLoad(Object, Duration, Function)}, but refreshes the value in the
   * background before it expires (stale-while-revalidate). Once the value is older than {@code
   * softTtl}, calls return the stale value immediately, and one call starts a reload on another
   * thread. If the reload fails, the failure is logged and the next call starts another reload.
   *
   * @param softTtl the soft TTL, which must be shorter than {@code ttl}
   */
  @Override
  public V getOrRefresh(
      K key, Duration softTtl, Duration ttl, Function<? super K, ? extends V> loader) {
    if (softTtl.compareTo(ttl) >= 0) {
      throw new IllegalArgumentException("softTtl must be shorter than ttl, but is " + softTtl);
    }
    Lifetime lifetime = Lifetime.of(softTtl, ttl);
    byte[] name = keys.encode(key);
    return replacingUnreadable(
        name,
        () ->
            directReads.read(database, name, Kind.FRESH_VALUE) instanceof byte[] bytes
                ? values.decode(bytes)
                : singleFlight.getOrRefresh(name, lifetime, () -> loader.apply(key)));
  }

  private V load(K key, Optional<Duration> ttl, Function<? super K, ? extends V> loader) {
    Lifetime lifetime = new Lifetime(ttl, Optional.empty());
    byte[] name = keys.encode(key);
    return replacingUnreadable(
        name,
        () -> {
          V cached = read(name).orElse(null);
          return cached == null
              ? singleFlight.load(name, lifetime, () -> loader.apply(key))
              : cached;
        });
  }

  /** Treats an entry that the codec cannot decode, as after a change of its class, as a miss. */
  private V replacingUnreadable(byte[] name, Supplier<V> readOrLoad) {
    try {
      return readOrLoad.get();
    } catch (RuntimeException e) {
      if (!isUnreadable(name)) {
        throw e;
      }
      ReplyReader.integer(execute(DEL, name));
      return readOrLoad.get();
    }
  }

  private boolean isUnreadable(byte[] name) {
    Optional<byte[]> entry = Optional.empty();
    try {
      entry = ReplyReader.bulk(execute(GET, name));
      entry.ifPresent(values::decode);
      return false;
    } catch (RuntimeException e) {
      return entry.isPresent(); // Otherwise the cache has failed, not the codec.
    }
  }

  /** Stores a value that does not expire. */
  @Override
  public void put(K key, V value) {
    ReplyReader.simple(execute(set(key, value, Optional.empty(), false)));
  }

  /** Stores a value that expires after {@code ttl}. */
  @Override
  public void put(K key, V value, Duration ttl) {
    ReplyReader.simple(execute(set(key, value, Optional.of(ttl), false)));
  }

  /**
   * Stores a value without a TTL if the key does not exist. Returns whether the value was stored.
   */
  @Override
  public boolean putIfAbsent(K key, V value) {
    return !ReplyReader.isNull(execute(set(key, value, Optional.empty(), true)));
  }

  /** Stores a value with a TTL if the key does not exist. Returns whether the value was stored. */
  @Override
  public boolean putIfAbsent(K key, V value, Duration ttl) {
    return !ReplyReader.isNull(execute(set(key, value, Optional.of(ttl), true)));
  }

  private byte[] writable(K key) {
    byte[] name = keys.encode(key);
    RunningCompute.checkWrite(node, database, name);
    return name;
  }

  private Arguments set(K key, V value, Optional<Duration> ttl, boolean ifAbsent) {
    byte[] name = writable(key);
    byte[] bytes = values.encode(value);
    if (ttl.isEmpty()) {
      return ifAbsent ? Arguments.of(SET, name, bytes, NX) : Arguments.of(SET, name, bytes);
    }
    byte[] ms = TtlArgument.ms(ttl.get());
    return ifAbsent
        ? Arguments.of(SET, name, bytes, PX, ms, NX)
        : Arguments.of(SET, name, bytes, PX, ms);
  }

  /**
   * Atomically replaces the value of a key with the result of a function, and returns the new
   * value. The function receives an empty optional if the key does not exist, and can return an
   * empty optional to remove the key. The function is called again if another thread or client
   * modifies the key concurrently. An existing entry keeps its expiry time, and a new entry has
   * none.
   *
   * @throws IllegalStateException if the function itself writes to the key
   */
  @Override
  public Optional<V> compute(K key, UnaryOperator<Optional<V>> change) {
    return compute(key, Optional.empty(), change);
  }

  /**
   * Works like {@link #compute(Object, UnaryOperator)}, but the new value expires after {@code
   * ttl}.
   */
  @Override
  public Optional<V> compute(K key, Duration ttl, UnaryOperator<Optional<V>> change) {
    return compute(key, Optional.of(ttl), change);
  }

  private Optional<V> compute(K key, Optional<Duration> ttl, UnaryOperator<Optional<V>> change) {
    byte[] name = writable(key);
    var call = new RunningCompute(node, database, name);
    Function<V, Arguments> store =
        value ->
            ttl.isPresent()
                ? set(key, value, ttl, false)
                : Arguments.of(SET, name, values.encode(value), KEEPTTL);
    try (Inside client = openClient()) {
      while (true) {
        Arguments watch = Arguments.of(ascii("WATCH"), name);
        Optional<V> old = value(Futures.join(client.ask(watch, Arguments.of(GET, name))));
        Optional<V> next = call.run(() -> change.apply(old));
        Arguments write = next.map(store).orElseGet(() -> Arguments.of(DEL, name));
        byte[] execReply =
            Futures.join(
                client.ask(Arguments.of(ascii("MULTI")), write, Arguments.of(ascii("EXEC"))));
        if (!ReplyReader.isNull(execReply)) {
          return next;
        }
      }
    }
  }

  /** Removes a key. Returns whether the key existed. */
  @Override
  public boolean remove(K key) {
    return ReplyReader.integer(execute(DEL, writable(key))) == 1;
  }

  /** Returns whether a key exists, regardless of the type of its value. */
  @Override
  public boolean contains(K key) {
    byte[] name = keys.encode(key);
    return directReads.read(database, name, Kind.TTL) != null
        || ReplyReader.integer(execute(ascii("EXISTS"), name)) == 1;
  }

  /** Sets the TTL of a key. Returns whether the key exists. */
  @Override
  public boolean expire(K key, Duration ttl) {
    return ReplyReader.integer(execute(ascii("PEXPIRE"), writable(key), TtlArgument.ms(ttl))) == 1;
  }

  /**
   * Returns the remaining TTL of a key, or an empty optional if the key has no TTL or does not
   * exist.
   */
  @Override
  public Optional<Duration> timeToLive(K key) {
    byte[] name = keys.encode(key);
    long ms =
        directReads.read(database, name, Kind.TTL) instanceof Long found
            ? found
            : ReplyReader.integer(execute(ascii("PTTL"), name));
    return ms < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ms));
  }

  // Multi-key operations.

  /**
   * Atomically reads several keys. The result omits missing keys and iterates in the order of the
   * given keys.
   */
  @Override
  public Map<K, V> getAll(Collection<? extends K> all) {
    Map<K, V> found = new LinkedHashMap<>();
    if (all.isEmpty()) {
      return found;
    }
    List<byte[]> names = new ArrayList<>(all.size());
    all.forEach(key -> names.add(keys.encode(key)));
    int index = 0;
    List<Optional<byte[]>> replies = readAll(names);
    for (K key : all) {
      replies.get(index++).ifPresent(bytes -> found.put(key, values.decode(bytes)));
    }
    return found;
  }

  private List<Optional<byte[]>> readAll(List<byte[]> names) {
    List<byte[]> hits = directReads.readAll(database, names);
    if (hits != null) {
      return hits.stream().map(Optional::of).toList();
    }
    List<byte[]> arguments = new ArrayList<>(List.of(ascii("MGET")));
    arguments.addAll(names);
    return ReplyReader.bulks(execute(arguments.toArray(byte[][]::new)));
  }

  /** Atomically stores all entries, without a TTL. */
  @Override
  public void putAll(Map<? extends K, ? extends V> all) {
    if (all.isEmpty()) {
      return;
    }
    List<byte[]> arguments = new ArrayList<>(List.of(ascii("MSET")));
    all.forEach((key, value) -> {
      arguments.add(writable(key));
      arguments.add(values.encode(value));
    });
    ReplyReader.simple(execute(arguments.toArray(byte[][]::new)));
  }

  /** Atomically stores all entries with the given TTL. */
  @Override
  public void putAll(Map<? extends K, ? extends V> all, Duration ttl) {
    List<Arguments> requests = new ArrayList<>(List.of(Arguments.of(ascii("MULTI"))));
    all.forEach((key, value) -> requests.add(set(key, value, Optional.of(ttl), false)));
    requests.add(Arguments.of(ascii("EXEC")));
    try (Inside client = openClient()) {
      ReplyReader.isNull(Futures.join(client.ask(requests.toArray(Arguments[]::new))));
    }
  }

  /** Removes all keys from this database. */
  @Override
  public void clear() {
    ReplyReader.simple(execute(ascii("FLUSHDB")));
  }

  /** Returns the number of keys in this database. */
  @Override
  public long size() {
    return ReplyReader.integer(execute(ascii("DBSIZE")));
  }

  // Listeners, statistics and lifecycle.

  /**
   * Registers a listener for all subsequent changes, including changes made by Redis clients.
   * Events are delivered in order. All listeners share one thread, which is separate from the event
   * loop, so a listener may call the cache. If the listeners fall behind and the {@linkplain
   * CacheSettings#eventQueue event queue} fills up, events are dropped and a {@link
   * CacheEvent.Lost} reports how many. If a listener throws an exception, the exception is logged
   * and delivery continues.
   *
   * @return a subscription that unregisters the listener when closed; queued events are then no
   *     longer delivered to it
   */
  public Subscription listen(Consumer<CacheEvent<K, V>> listener) {
    node.listen((changed, change, key, value) ->
        deliveries.forEach(each -> each.changed(changed, change, key, value)));
    return delivery.add(listener);
  }

  /** A listener registration. Closing it unregisters the listener. */
  @FunctionalInterface
  public interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Returns hits, misses, memory usage and other statistics for all databases combined. The values
   * are at most one second old.
   */
  public CacheStats stats() {
    return node.stats();
  }

  /**
   * Returns the address that Redis clients can connect to, or an empty optional if no port is
   * configured.
   */
  public Optional<InetSocketAddress> address() {
    return node.addresses().stream().findFirst();
  }

  private byte[] execute(byte[]... arguments) {
    return execute(Arguments.of(arguments));
  }

  private byte[] execute(Arguments request) {
    return Futures.join(sharedClient.ask(request));
  }

  private Optional<V> value(byte[] reply) {
    return ReplyReader.bulk(reply).map(values::decode);
  }

  /**
   * Stops the node, makes its changes durable, and waits up to 5 seconds for listeners to receive
   * the queued events. Threads that are blocked in a call get an exception. If this object was
   * returned by {@link #database}, only its listeners are stopped.
   *
   * <p>An open cache does not prevent the JVM from exiting. If the JVM exits without closing the
   * cache, changes that have not been written to the cache's files are lost.
   */
  @Override
  public void close() {
    if (database == 0) {
      node.close();
      deliveries.forEach(each -> each.close(CLOSE_TIMEOUT));
    } else {
      deliveries.remove(delivery);
      delivery.close(CLOSE_TIMEOUT);
    }
  }
}
