package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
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
  /** The pauses start at a millisecond, because most waits for a cache are short. */
  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofMillis(1), Duration.ofMillis(100));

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
  private final Outages outages = new Outages(routes);
  private final Map<Target, Link> links = new ConcurrentHashMap<>();
  private final Semaphore probeSoon = new Semaphore(0);
  private final AtomicReference<@Nullable Thread> prober = new AtomicReference<>();
  private volatile boolean closed;

  /** Why the addresses could not be discovered. While it is set, only the prober tries again. */
  private volatile @Nullable TrimaranException undiscovered;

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
    TrimaranException earlier = undiscovered;
    if (earlier != null) {
      throw CacheFailures.stillOut(earlier);
    }
    return discover();
  }

  private ServiceConfig discover() {
    try {
      ServiceConfig config = configs.get();
      if (undiscovered != null) {
        undiscovered = null;
      }
      return config;
    } catch (TrimaranException e) {
      undiscovered = CacheFailures.mayPass(e) ? e : null;
      if (undiscovered != null) {
        requestProbe();
      }
      throw e;
    }
  }

  void checkOpen() {
    if (closed) {
      throw CacheFailures.closed();
    }
  }

  boolean hasConnected() {
    return prober.get() != null;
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
    checkOpen();
    outages.check(key, lane);
    return execute(new Call(lane, key, commands, true));
  }

  /**
   * Sends a read that concerns the whole cache to the primary of a key. It fails while any key is
   * out.
   */
  Object callForAllKeys(Lane lane, byte[] key, Object... words) {
    checkOpen();
    outages.checkAll();
    return execute(new Call(lane, key, List.of(Resp.command(words)), false)).getFirst();
  }

  private List<Object> execute(Call call) {
    Lane lane = call.lane;
    byte[] key = call.key;
    ServiceConfig config = config();
    long deadline = System.nanoTime() + config.timeout().toNanos();
    markUsed();

    for (int attempts = 1; ; attempts++) {
      String address = routes.choose(key, config.addresses());
      TrimaranException failure = attempt(call, address, deadline);
      if (failure == null) {
        if (call.isForKey) {
          outages.answered(key, lane);
        }
        return call.replies;
      }
      if (failure.isTransient() && !Thread.currentThread().isInterrupted()) {
        routes.markFailed(address);
        suspect(call);
      }
      // A wrong certificate or port may concern only one node.
      boolean mayPass =
          CacheFailures.mayPass(failure)
              || failure.isTransient() && attempts < routes.nodes(config.addresses()).size();
      boolean retries = mayPass && !(lane.writes() && failure instanceof OutcomeUnknown);
      try {
        if (retries && deadline - System.nanoTime() > 0) {
          outages.check(key, lane);
          pause(attempts);
        }
      } catch (TrimaranException e) {
        throw call.failing(e);
      }
      boolean hasTimedOut = deadline - System.nanoTime() <= 0;
      if (hasTimedOut
          && CacheFailures.mayPass(failure)
          && (call.isForKey || failure instanceof TrimaranException.Unreachable)) {
        call.suspects.forEach(suspect -> suspect.confirm(failure));
        requestProbe();
      }
      if (!retries || hasTimedOut) {
        TrimaranException own = config.advise(failure);
        own.fillInStackTrace();
        throw call.failing(own);
      }
      config = config();
    }
  }

  private void suspect(Call call) {
    if (call.suspects.isEmpty()) {
      call.suspects = outages.suspect(call.key, call.lane);
    }
    requestProbe();
  }

  private @Nullable TrimaranException attempt(Call call, String address, long deadline) {
    if (Thread.currentThread().isInterrupted()) {
      return CacheFailures.interrupted();
    }
    ServiceConfig config = config();
    Link link = link(new Target(address, call.lane), config);
    Exchange exchange = link.submit(call.remaining);
    while (!link.await(exchange, Math.min(REVIEW_NANOS, deadline - System.nanoTime()))) {
      suspect(call);
      String best = routes.choose(call.key, config.addresses());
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
    if (!call.lane.writes() || exchange.state() == Exchange.State.UNSENT) {
      return cause;
    }
    return link.failure() == null
        ? CacheFailures.outcomeUnknown(cause)
        : CacheFailures.disconnected(cause, exchange.bytes());
  }

  private Link link(Target target, ServiceConfig config) {
    Link link = links.get(target);
    if (link == null || link.failure() != null) {
      link =
          links.compute(
              target,
              (_, last) ->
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
        boolean isOut = undiscovered != null || !outages.confirmed().isEmpty();
        if (used || isOut) {
          used = false;
          probe(turn++);
        }
        links.values().forEach(Link::poll);
        links.values().removeIf(link -> link.failure() != null);
        Thread.sleep(MIN_PROBE_INTERVAL_MS);
        if (probeSoon.tryAcquire(isOut ? 0 : PROBE_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
          probeSoon.drainPermits();
        }
      }
    } catch (InterruptedException _) {
      // The client was closed.
    }
  }

  /** Finds out whether one node works, and which primaries it knows. */
  private void probe(int turn) {
    try {
      ServiceConfig config = discover();
      probeOutages(config);
      List<String> all = routes.nodes(config.addresses());
      String address = all.get(Math.floorMod(turn, all.size()));
      Link link = link(new Target(address, Lane.PLAIN_READS), config);
      Exchange exchange =
          link.submit(List.of(hasRing ? Resp.command("RING", "SHOW") : Resp.command("PING")));
      link.await(exchange, PROBE_TIMEOUT_NANOS);
      link.leave(exchange);
      Object reply =
          exchange.state() == Exchange.State.ANSWERED ? exchange.replies.getFirst() : null;
      if (reply == null
          || reply instanceof RespParser.Failure(String text)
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

  /**
   * Ends the outages that are over. After a failure, the node's other outages wait for a later
   * round.
   */
  private void probeOutages(ServiceConfig config) {
    List<Outages.Suspect> open = new ArrayList<>(outages.confirmed());
    Collections.shuffle(open);
    Set<String> failed = new HashSet<>();
    for (Outages.Suspect outage : open) {
      byte[] key = outage.key;
      String primary = routes.servingPrimary(key);
      if (failed.contains(primary)) {
        continue;
      }
      Lane lane = outage.scope.lane();
      var call =
          new Call(
              lane,
              key,
              List.of(Resp.command(lane.isReadOnly() ? "GET" : "DEL", unusedKeyBeside(key))),
              true);
      String address = routes.choose(key, config.addresses());
      TrimaranException failure =
          attempt(
              call,
              address,
              System.nanoTime() + Math.max(PROBE_TIMEOUT_NANOS, config.timeout().toNanos() / 3));
      if (failure == null || !CacheFailures.mayPass(failure)) {
        outages.end(outage);
        outages.answered(key, lane);
      } else {
        failed.add(primary);
        if (!(failure instanceof Rejected)) {
          routes.markFailed(address);
        }
      }
    }
  }

  /** Returns a key that does not exist, with the same prefix and in the same shard. */
  private byte[] unusedKeyBeside(byte[] key) {
    String marker = "#probe-" + UUID.randomUUID() + "-";
    for (int i = 0; ; i++) {
      byte[] suffix = (marker + i).getBytes(UTF_8);
      byte[] other = ByteBuffer.allocate(key.length + suffix.length).put(key).put(suffix).array();
      if (routes.shard(other) == routes.shard(key)) {
        return other;
      }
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

  /** Sleeps before the next attempt, after at least one failed attempt. */
  static void pause(long failures) {
    try {
      Thread.sleep(Duration.ofNanos(PAUSES.jitteredNanos(failures, ThreadLocalRandom.current())));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw CacheFailures.interrupted();
    }
  }
}
