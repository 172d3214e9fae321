package dev.trimaran.client.cache;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A connection that many threads share. One waiting caller at a time, the driver, does the I/O for
 * all of them, so a lone caller needs no other thread. Requests that arrive while a batch is in
 * flight form the next batch.
 *
 * <ol>
 *   <li>A driver can leave at any point, so its timeout or interrupt fails nobody else.
 *   <li>Whoever stops driving or waiting wakes another caller. Otherwise, nobody would read the
 *       replies.
 *   <li>Before writes are sent, the driver checks whether the node has closed the connection. After
 *       an idle period, it also waits for a {@code PING}, because a host that has lost power closes
 *       nothing. Otherwise, a stale connection would make the outcome of those writes unknown.
 * </ol>
 */
final class Link {
  private static final int BATCH_BYTES = 1024 * 1024;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MIN_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LISTENER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Receives the invalidations of tracked keys, and must not block. */
  interface Invalidations {
    void invalidate(byte[] key);

    void invalidateAll();
  }

  private final String address;
  private final Lane lane;
  private final ServiceConfig config;
  private final Invalidations invalidations;
  private final Queue<Exchange> queued = new ConcurrentLinkedQueue<>();
  private final Queue<Exchange> inFlight = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable TrimaranException> failure = new AtomicReference<>();
  private volatile @Nullable Wire wire;
  private volatile @Nullable Thread listener;

  /** Guards the use of the wire, and the fields below. */
  private final ReentrantLock driver = new ReentrantLock();

  private boolean greeted;
  private long activeNanos;

  /**
   * The replies still due to the greeting or a {@code PING}. If positive, nothing else is in
   * flight.
   */
  private int ownReplies;

  Link(String address, Lane lane, ServiceConfig config, Invalidations invalidations) {
    this.address = address;
    this.lane = lane;
    this.config = config;
    this.invalidations = invalidations;
  }

  /** Returns why the connection is closed, or null if it is not. */
  @Nullable TrimaranException failure() {
    return failure.get();
  }

  /**
   * Queues commands. The caller must then {@link #await} the exchange, and {@link #leave} it if
   * unanswered.
   */
  Exchange submit(List<byte[]> commands) {
    var exchange = new Exchange(commands);
    queued.add(exchange);
    return exchange;
  }

  /** Returns whether the exchange has ended, or false after the given time or an interrupt. */
  boolean await(Exchange exchange, long nanos) {
    long until = System.nanoTime() + nanos;
    while (waits(exchange, until)) {
      if (driver.tryLock()) {
        try {
          drive(exchange, until);
        } catch (IOException | RuntimeException e) {
          fail(e);
        } catch (Error e) {
          fail(e); // The replies may no longer match the requests.
          throw e;
        } finally {
          driver.unlock();
          wakeNext();
        }
      } else {
        LockSupport.parkNanos(this, until - System.nanoTime());
      }
    }
    return !exchange.isOpen();
  }

  private boolean waits(Exchange exchange, long until) {
    if (failure() != null) {
      exchange.abandon();
    }
    return exchange.isOpen()
        && until - System.nanoTime() > 0
        && !Thread.currentThread().isInterrupted();
  }

  Optional<Thread> listener() {
    return Optional.ofNullable(listener);
  }

  void leave(Exchange exchange) {
    exchange.abandon();
    wakeNext();
  }

  private void wakeNext() {
    if (!wakeFirst(inFlight)) {
      wakeFirst(queued);
    }
  }

  private static boolean wakeFirst(Queue<Exchange> exchanges) {
    for (Exchange exchange : exchanges) {
      if (exchange.isOpen()) {
        exchange.wake();
        return true;
      }
    }
    return false;
  }

  private void drive(Exchange own, long until) throws IOException {
    Wire open = wire == null ? connect() : wire;
    while (waits(own, until)) {
      if (ownReplies == 0 && inFlight.isEmpty()) {
        startBatch(open);
      }
      boolean sent = open.flush();
      open.await(until - System.nanoTime());
      if (open.read(this::received) || sent) {
        activeNanos = System.nanoTime();
      } else if (System.nanoTime() - activeNanos > maxSilenceNanos()) {
        throw new SocketTimeoutException("no reply");
      }
    }
  }

  /** Leaves time for a retry on a new connection, unless writes are in flight. */
  private long maxSilenceNanos() {
    long timeout = config.timeout().toNanos();
    return Math.max(MIN_SILENCE_NANOS, lane.writes() && ownReplies == 0 ? timeout : timeout / 3);
  }

  private Wire connect() throws IOException {
    var open = new Wire(address, config.credentials());
    wire = open;
    if (failure() != null) {
      open.close();
    }
    sendOwn(open, lane.greeting(config));
    return open;
  }

  private void sendOwn(Wire open, List<byte[]> commands) {
    commands.forEach(open::add);
    ownReplies = commands.size();
    activeNanos = System.nanoTime();
  }

  private void startBatch(Wire open) throws IOException {
    if (lane.writes()) { // Rule 3.
      open.read(this::received);
      if (System.nanoTime() - activeNanos > IDLE_NANOS) {
        sendOwn(open, List.of(Resp.command("PING")));
        return;
      }
    }
    long bytes = 0;
    while (bytes < BATCH_BYTES && !queued.isEmpty()) {
      if (bytes > 0 && bytes + queued.element().bytes() > BATCH_BYTES) {
        break; // A server can disconnect because of a large request, which must fail no other.
      }
      Exchange next = queued.remove();
      if (next.markSent()) {
        inFlight.add(next);
        for (byte[] command : next.commands) {
          open.add(command);
          bytes += command.length;
        }
      }
    }
  }

  private void received(Object reply) {
    if (reply instanceof RespParser.Push(List<?> message)) {
      if (message.getLast() instanceof List<?> keys) {
        keys.forEach(key -> invalidations.invalidate((byte[]) key));
      } else {
        invalidations.invalidateAll();
      }
    } else if (ownReplies > 0) {
      ownReplies--;
      if (!greeted) {
        CacheFailures.checkGreeting(address, reply, lane.quorum() && ownReplies == 0);
        greeted = ownReplies == 0;
        if (greeted && lane.tracks()) {
          Thread thread =
              Thread.ofPlatform()
                  .daemon()
                  .name("trimaran-cache-invalidations")
                  .unstarted(this::listen);
          listener = thread;
          thread.start();
        }
      }
    } else if (inFlight.element().add(reply)) {
      inFlight.remove();
      if (reply instanceof RespParser.Failure(String text)
          && RedisError.of(text) == RedisError.TOO_LARGE) {
        // The server is about to disconnect, which would leave the next write's outcome unknown.
        fail(new IOException(text));
      }
    }
  }

  /** Reads invalidations while no caller does. */
  private void listen() {
    try (Selector selector = Selector.open()) {
      while (failure() == null) {
        Objects.requireNonNull(wire).awaitInput(selector);
        if (!poll()) {
          LockSupport.parkNanos(LISTENER_PAUSE_NANOS);
        }
      }
    } catch (IOException | CancelledKeyException e) {
      close(CacheFailures.unreachable(address, e));
    }
  }

  /**
   * Processes input, including the end of the connection, unless a caller does. Returns whether
   * there was any.
   */
  boolean poll() {
    if (!driver.tryLock()) {
      return false;
    }
    try {
      return wire != null && wire.read(this::received);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      fail(e);
      return false;
    } finally {
      driver.unlock();
      wakeNext();
    }
  }

  private void fail(Throwable cause) {
    if (failure() == null) {
      close(
          greeted
              ? CacheFailures.unreachable(address, cause)
              : CacheFailures.ofConnect(address, config, cause));
    }
  }

  void close(TrimaranException reason) {
    if (!failure.compareAndSet(null, reason)) {
      return;
    }
    if (wire != null) {
      wire.close();
    }
    if (listener != null) {
      listener.interrupt();
      invalidations.invalidateAll();
    }
    queued.forEach(Exchange::abandon);
    inFlight.forEach(Exchange::abandon);
  }
}
