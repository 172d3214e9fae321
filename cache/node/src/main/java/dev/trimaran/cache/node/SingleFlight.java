package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.execution.Inside;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coalesces concurrent loads of a missing key: one thread runs the loader, and the others wait for
 * its result. The loading thread first obtains a <em>lease</em> with the {@code GETLEASE} command.
 * A lease is a time-limited exclusive right to load the key. While it is held, Redis clients that
 * use {@code GETLEASE} cannot load the key either.
 *
 * <p>If the key is changed or removed during the load, the value is not stored. The loading thread
 * still returns the value, because its call started before the change. A waiting thread's call may
 * have started after the change and must not return the outdated value, so the waiting threads
 * retry.
 */
final class SingleFlight<V> {

  private static final Logger LOG = LoggerFactory.getLogger(SingleFlight.class);
  private static final byte[] GETLEASE = "GETLEASE".getBytes(US_ASCII);
  private static final byte[] DELLEASE = "DELLEASE".getBytes(US_ASCII);
  private static final byte[] WAIT = "WAIT".getBytes(US_ASCII);
  private static final byte[] NO_TIMEOUT = "0".getBytes(US_ASCII);

  /**
   * The reply to {@code GETLEASE}. A non-null token means that the caller has been granted the
   * lease and must load the value.
   */
  private record LeaseReply(byte @Nullable [] value, byte @Nullable [] token) {}

  /** A loaded value, and whether the cache has stored it. */
  private record Loaded<V>(V value, boolean stored) {}

  private final Supplier<Inside> clients;
  private final Inside shared;
  private final Function<byte[], Optional<V>> reader;
  private final Codec<V> codec;
  private final byte[] leaseMs;
  private final LoaderThreads loading = new LoaderThreads();
  private final ConcurrentHashMap<ByteBuffer, CompletableFuture<Optional<V>>> inFlight =
      new ConcurrentHashMap<>();

  /**
   * Creates the coalescer.
   *
   * @param clients opens a client whose requests run on the event loop, and may block
   * @param shared the client for requests that do not block
   * @param reader returns the cached value of a key
   */
  SingleFlight(
      Supplier<Inside> clients,
      Inside shared,
      Function<byte[], Optional<V>> reader,
      Codec<V> codec,
      Duration lease) {
    this.clients = clients;
    this.shared = shared;
    this.reader = reader;
    this.codec = codec;
    leaseMs = TtlArgument.ms(lease);
  }

  /** Returns the value of a key that the caller has just found to be missing. */
  V load(byte[] key, Lifetime lifetime, Supplier<V> loader) {
    while (true) {
      CompletableFuture<Optional<V>> flight = new CompletableFuture<>();
      CompletableFuture<Optional<V>> running = inFlight.putIfAbsent(ByteBuffer.wrap(key), flight);
      if (running == null) {
        return loadAsLeader(key, lifetime, loader, flight);
      }
      Optional<V> joined =
          loading.await(key, () -> Futures.join(running)).or(() -> reader.apply(key));
      if (joined.isPresent()) {
        return joined.get();
      }
    }
  }

  /**
   * Works like {@link #load}, except when the cached value is past its soft TTL. That stale value
   * is returned immediately and reloaded in the background.
   */
  V getOrRefresh(byte[] key, Lifetime lifetime, Supplier<V> loader) {
    LeaseReply leaseReply = leaseReply(Arguments.of(GETLEASE, key, leaseMs), shared);
    byte[] token = leaseReply.token();
    byte[] value = leaseReply.value();
    if (value != null) {
      if (token != null) {
        Thread.ofVirtual().name("cache-refresh").start(() -> refresh(key, token, lifetime, loader));
      }
      return codec.decode(value);
    }
    return token == null
        ? reader.apply(key).orElseGet(() -> load(key, lifetime, loader))
        : loadUnderLease(key, token, lifetime, loader, () -> {}).value();
  }

  private void refresh(byte[] key, byte[] token, Lifetime lifetime, Supplier<V> loader) {
    try {
      loadUnderLease(key, token, lifetime, loader, () -> {});
    } catch (RuntimeException e) {
      LOG.warn("cannot refresh a stale value; the next read will try again", e);
    }
  }

  /** Returns a lease or a value. Waits while another client holds the lease. */
  private LeaseReply awaitLease(byte[] key) {
    LeaseReply reply = leaseReply(Arguments.of(GETLEASE, key, leaseMs), shared);
    if (reply.token() != null || reply.value() != null) {
      return reply;
    }
    try (Inside client = clients.get()) {
      Arguments command = Arguments.of(GETLEASE, key, leaseMs, WAIT, NO_TIMEOUT);
      return loading.await(key, () -> leaseReply(command, client));
    }
  }

  private V loadAsLeader(
      byte[] key, Lifetime lifetime, Supplier<V> loader, CompletableFuture<Optional<V>> flight) {
    try {
      LeaseReply leaseReply = awaitLease(key);
      if (leaseReply.token() == null) {
        // Another client has stored a value. Do not pass it to the waiting threads: it may have
        // been replaced before their calls started. They read the key again instead.
        V value = codec.decode(Objects.requireNonNull(leaseReply.value()));
        endFlight(key, flight);
        flight.complete(Optional.empty());
        return value;
      }
      // Remove this load from inFlight before storing the value. If the key is removed right after
      // it is stored, a new caller must start its own load instead of joining this one.
      Loaded<V> loaded =
          loadUnderLease(key, leaseReply.token(), lifetime, loader, () -> endFlight(key, flight));
      flight.complete(loaded.stored() ? Optional.of(loaded.value()) : Optional.empty());
      return loaded.value();
    } catch (RuntimeException | Error e) {
      endFlight(key, flight);
      flight.completeExceptionally(e);
      throw e;
    }
  }

  private void endFlight(byte[] key, CompletableFuture<Optional<V>> flight) {
    inFlight.remove(ByteBuffer.wrap(key), flight);
  }

  private static LeaseReply leaseReply(Arguments command, Inside client) {
    List<Optional<byte[]>> reply = ReplyReader.bulks(Futures.join(client.ask(command)));
    return new LeaseReply(reply.get(1).orElse(null), reply.get(2).orElse(null));
  }

  /**
   * Runs the loader and stores its value using the lease token. Releases the lease if loading or
   * storing fails.
   */
  private Loaded<V> loadUnderLease(
      byte[] key, byte[] token, Lifetime lifetime, Supplier<V> loader, Runnable onLoaded) {
    boolean leaseReleased = false;
    try {
      V value =
          Objects.requireNonNull(loading.load(key, loader), "the loader must not return null");
      onLoaded.run();
      Arguments request = lifetime.setLease(key, token, codec.encode(value));
      try {
        boolean stored = ReplyReader.integer(Futures.join(shared.ask(request))) == 1;
        leaseReleased = true;
        return new Loaded<>(value, stored);
      } catch (CacheFullException e) {
        LOG.warn("a loaded value is returned, but not cached: {}", e.getMessage());
        return new Loaded<>(value, false);
      }
    } finally {
      if (!leaseReleased) {
        shared.ask(Arguments.of(DELLEASE, key, token));
      }
    }
  }
}
