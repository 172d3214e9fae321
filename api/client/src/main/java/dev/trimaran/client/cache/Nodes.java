package dev.trimaran.client.cache;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the primary of their key, and retries those that may be retried. This class is
 * thread-safe.
 */
final class Nodes {
  private static final Logger LOG = LoggerFactory.getLogger(Nodes.class);

  /** How often a waiting caller checks whether another node has become the better choice. */
  private static final long REVIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long PROBE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MIN_PROBE_INTERVAL_MS = 100;
  private static final long PROBE_INTERVAL_MS = 2000;

  private record Target(String address, Lane lane) {}

  private final Supplier<ServiceConfig> configs;
  private final Link.Invalidations invalidations;
  private final Routes routes = new Routes();
  private final Map<Target, Link> links = new ConcurrentHashMap<>();
  private final Semaphore probeSoon = new Semaphore(0);
  private final AtomicReference<@Nullable Thread> prober = new AtomicReference<>();
  private volatile boolean closed;

  /** Whether a caller has sent anything since the last probe. An idle client sends no probes. */
  private volatile boolean used;

  /** False once the server has rejected {@code RING}. Only the prober uses this field. */
  private boolean hasRing = true;

  Nodes(Supplier<ServiceConfig> configs, Link.Invalidations invalidations) {
    this.configs = configs;
    this.invalidations = invalidations;
  }

  ServiceConfig config() {
    checkOpen();
    return configs.get();
  }

  void checkOpen() {
    if (closed) {
      throw CacheFailures.closed();
    }
  }

  String nodeOf(byte[] key) {
    return routes.choose(key, config().addresses());
  }

  /** Sends a command whose first argument is a key. */
  Object call(Lane lane, Object... words) {
    return callAll(lane, (byte[]) words[1], List.of(Resp.command(words))).getFirst();
  }

  /**
   * Sends commands to the primary of a key, and returns their replies, of which none is an error.
   * The replies to reads are in order. Writes must be independent, because only the rejected writes
   * are sent again.
   */
  List<Object> callAll(Lane lane, byte[] key, List<byte[]> commands) {
    long start = System.nanoTime();
    ServiceConfig config = config();
    long deadline = start + config.timeout().toNanos();
    markUsed();
    var call = new Call(lane, commands);
    var backoff = new Backoff();
    for (int attempts = 1; ; attempts++) {
      String address = routes.choose(key, config.addresses());
      TrimaranException failure = attempt(call, address, key, deadline);
      if (failure == null) {
        return call.replies;
      }
      if (failure.isTransient() && !Thread.currentThread().isInterrupted()) {
        routes.markFailed(address);
        requestProbe();
      }
      // A wrong certificate or port may concern only one node.
      boolean mayPass =
          CacheFailures.mayPass(failure)
              || failure.isTransient() && attempts < routes.nodes(config.addresses()).size();
      boolean retries = mayPass && !(lane.writes() && failure instanceof OutcomeUnknown);
      if (retries && deadline - System.nanoTime() > 0) {
        backoff.pause();
      }
      if (!retries || deadline - System.nanoTime() <= 0) {
        TrimaranException own = config.advise(failure);
        own.fillInStackTrace();
        throw own;
      }
      config = config();
    }
  }

  /** The commands of a call that remain to be executed, and the replies to the others. */
  private static final class Call {
    final Lane lane;
    List<byte[]> remaining;
    final List<Object> replies = new ArrayList<>(1);

    Call(Lane lane, List<byte[]> commands) {
      this.lane = lane;
      remaining = commands;
    }

    /** Records replies, and returns the failure that restricts a retry the most, if any. */
    @Nullable TrimaranException accept(String address, List<Object> received, Link link) {
      TrimaranException worst = null;
      List<byte[]> rejected = new ArrayList<>();
      for (int i = 0; i < received.size(); i++) {
        if (received.get(i) instanceof Resp.Failure(String text)) {
          TrimaranException failure = CacheFailures.ofReply(address, text);
          if (!lane.writes()) {
            replies.clear();
            return failure;
          }
          if (RedisError.of(text) == RedisError.READ_ONLY) {
            link.close(
                failure); // After a failover of Redis, the host name may lead to the new primary.
          }
          if (worst == null
              || worst.is(Rejected.Reason.UNAVAILABLE)
              || failure instanceof OutcomeUnknown) {
            worst = failure;
          }
          rejected.add(remaining.get(i));
        } else {
          replies.add(received.get(i));
        }
      }
      remaining = rejected;
      return worst;
    }
  }

  private @Nullable TrimaranException attempt(
      Call call, String address, byte[] key, long deadline) {
    if (Thread.currentThread().isInterrupted()) {
      return CacheFailures.interrupted();
    }
    ServiceConfig config = config();
    Link link = link(new Target(address, call.lane), config);
    Exchange exchange = link.submit(call.remaining);
    while (!link.await(exchange, Math.min(REVIEW_NANOS, deadline - System.nanoTime()))) {
      requestProbe();
      String best = routes.choose(key, config.addresses());
      boolean hasMoved = !best.equals(address) && !routes.hasFailed(best);
      if (deadline - System.nanoTime() <= 0
          || Thread.currentThread().isInterrupted()
          || hasMoved && (call.lane.isReadOnly() || exchange.withdraw())) {
        link.leave(exchange);
      }
    }
    if (exchange.state() == Exchange.State.ANSWERED) {
      return call.accept(address, exchange.replies, link);
    }
    TrimaranException cause =
        Thread.currentThread().isInterrupted()
            ? CacheFailures.interrupted()
            : Objects.requireNonNullElseGet(
                link.failure(), () -> CacheFailures.timedOut(address, config.timeout()));
    return call.lane.writes() && exchange.state() != Exchange.State.UNSENT
        ? CacheFailures.outcomeUnknown(cause)
        : cause;
  }

  private Link link(Target target, ServiceConfig config) {
    Link link = links.get(target);
    if (link == null || link.failure() != null) {
      link =
          links.compute(
              target,
              (unused, last) ->
                  last != null && last.failure() == null
                      ? last
                      : new Link(target.address(), target.lane(), config, invalidations));
    }
    checkOpen(); // If close() has missed a new link, the link must never connect.
    return link;
  }

  private void markUsed() {
    if (!used) {
      used = true;
      if (prober.get() == null) {
        Thread thread =
            Thread.ofPlatform().daemon().name("trimaran-cache-routes").unstarted(this::probeInTurn);
        if (prober.compareAndSet(null, thread)) {
          thread.start();
        }
      }
    }
  }

  private void requestProbe() {
    markUsed();
    probeSoon.release();
  }

  private void probeInTurn() {
    try {
      for (int turn = 0; !closed; ) {
        if (used) {
          used = false;
          probe(turn++);
        }
        links.values().forEach(Link::poll);
        links.values().removeIf(link -> link.failure() != null);
        Thread.sleep(MIN_PROBE_INTERVAL_MS);
        if (probeSoon.tryAcquire(PROBE_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
          probeSoon.drainPermits();
        }
      }
    } catch (InterruptedException ignored) {
      // The client was closed.
    }
  }

  /** Finds out whether one node works, and which primaries it knows. */
  private void probe(int turn) {
    try {
      ServiceConfig config = config();
      List<String> all = routes.nodes(config.addresses());
      String address = all.get(Math.floorMod(turn, all.size()));
      Link link = link(new Target(address, new Lane(Lane.Kind.READ, false)), config);
      Exchange exchange =
          link.submit(List.of(hasRing ? Resp.command("RING", "SHOW") : Resp.command("PING")));
      link.await(exchange, PROBE_TIMEOUT_NANOS);
      link.leave(exchange);
      Object reply =
          exchange.state() == Exchange.State.ANSWERED ? exchange.replies.getFirst() : null;
      if (reply == null
          || reply instanceof Resp.Failure(String text)
              && RedisError.of(text) == RedisError.TEMPORARY) {
        routes.markFailed(address);
      } else if (reply instanceof List) {
        routes.update(address, RingReply.of(Resp.toText(reply)));
      } else {
        hasRing = false;
        routes.markWorking(address);
      }
    } catch (RuntimeException e) {
      LOG.debug("Cannot update the cache's routes", e);
    }
  }

  /** Closes the connections, and returns the threads that are now stopping. */
  List<Thread> close() {
    closed = true;
    List<Thread> stopping = new ArrayList<>();
    for (Link link : links.values()) {
      link.close(CacheFailures.closed());
      link.listener().ifPresent(stopping::add);
    }
    Thread thread = prober.get();
    if (thread != null) {
      thread.interrupt();
      stopping.add(thread);
    }
    return stopping;
  }
}
