package dev.trimaran.apichaos.application;

import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.HistoryWriter;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.history.Request;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapChange;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.linearizability.Call.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Uses each feature of the API on its own thread, and records the calls. Each use of {@link
 * #breaks} is a planted bug: a mistake that an implementation of the API could make.
 */
final class Driver {

  private static final Duration PACE = Duration.ofMillis(200);
  private static final Duration JOB_PERIOD = Duration.ofSeconds(1);
  private static final Duration KEY_ROTATION = Duration.ofSeconds(5);
  private static final int ACTIVE_KEYS = 4;
  private static final String ELECTION = "leader";

  /** Passes every local check, as if the process had paused right after the check. */
  private record Unaware(long token, String key) implements LockHandle {
    @Override
    public boolean isHeld() {
      return true;
    }

    @Override
    public void onLost(Runnable listener) {}

    @Override
    public void close() {}
  }

  private final Trimaran trimaran;
  private final Launch launch;
  private final HistoryWriter history;
  private final SplittableRandom seeds;
  private final DistributedMap<String, Long> registers;
  private final Map<String, Long> lastRead = new ConcurrentHashMap<>();
  private final AtomicBoolean hasFailed = new AtomicBoolean();

  Driver(Trimaran trimaran, Launch launch, HistoryWriter history) {
    this.trimaran = trimaran;
    this.launch = launch;
    this.history = history;
    this.seeds = new SplittableRandom(launch.seed());
    this.registers = trimaran.map(Fixture.REGISTERS, String.class, Long.class);
  }

  void start() {
    repeat("map", this::useMap);
    repeat("counter", this::increment);
    repeat("shared-lock", this::useSharedLock);
    repeat(
        "own-lock", _ -> acquire(launch.name(), Fixture.SESSION_TTL).ifPresent(this::holdOwnLock));
    useCache("", CacheOptions.Reads.QUORUM);
    useCache(Fixture.READ_ONE, CacheOptions.Reads.ONE);
    while (!startWatch()) {
      pace();
    }
    trimaran.election(ELECTION).campaign(launch.name(), lock -> writeUntilRejected(ELECTION, lock));
    // The bug: the instances do not share their claims.
    String job = breaks(Guarantee.JOB) ? launch.name() : "tick";
    trimaran.schedule(
        job,
        JOB_PERIOD,
        (period, lock) -> history.note(new Request(Action.JOB, job, period.toEpochMilli())));
  }

  private boolean breaks(Guarantee guarantee) {
    return launch.planted().contains(guarantee);
  }

  private void useMap(SplittableRandom random) {
    String key = key(random);
    long value = System.nanoTime();
    long expected = lastRead.getOrDefault(key, -1L);
    switch (random.nextInt(8)) {
      case 0 -> write(new Request(Action.PUT, key, value), () -> registers.put(key, value));
      case 1 -> call(new Request(Action.REMOVE, key, 0), () -> registers.remove(key) ? 1 : 0);
      case 2 ->
          call(
              new Request(Action.PUT_IF_ABSENT, key, value),
              () -> registers.putIfAbsent(key, value) ? 1 : 0);
      case 3 ->
          call(
              new Request(Action.REPLACE, key, value, expected),
              () -> registers.replace(key, expected, value) ? 1 : 0);
      case 4 ->
          call(
              new Request(Action.COMPUTE, key, 0),
              () -> registers.compute(key, (_, old) -> old == null ? 1 : old + 1).orElseThrow());
      // The bug: some reads come from a local copy.
      default ->
          call(
              new Request(Action.GET, key, 0),
              () ->
                  breaks(Guarantee.MAP) && expected > 0 && random.nextInt(10) == 0
                      ? expected
                      : read(key, registers::get));
    }
  }

  private long read(String key, Function<String, Optional<Long>> source) {
    Optional<Long> value = source.apply(key);
    value.ifPresent(found -> lastRead.put(key, found));
    return value.orElse(0L);
  }

  /** The keys change over time, because each unknown outcome enlarges the search for its key. */
  private static String key(SplittableRandom random) {
    return "k" + (System.nanoTime() / KEY_ROTATION.toNanos() + random.nextInt(ACTIVE_KEYS));
  }

  private void increment(SplittableRandom random) {
    String name = key(random);
    call(
        new Request(Action.INCREMENT, name, 0),
        () -> {
          Counter counter = trimaran.counter(name);
          if (!breaks(Guarantee.COUNTER)) {
            return counter.incrementAndGet();
          }
          // The bug: the read and the write are not atomic.
          long sum = counter.get() + 1;
          counter.set(sum);
          return sum;
        });
  }

  private boolean startWatch() {
    try {
      registers.watch(this::watched);
      return true;
    } catch (TrimaranException e) {
      System.err.println("cannot start the watch: " + e.message());
      return false;
    }
  }

  private void watched(MapChange<String, Long> change) {
    // The bug: a watch skips one change after an outage.
    if (!breaks(Guarantee.WATCH)
        || change.key().equals(Fixture.END)
        || !hasFailed.getAndSet(false)) {
      history.note(new Request(Action.WATCHED, change.key(), change.value().orElse(0L)));
    }
  }

  private void useSharedLock(SplittableRandom random) {
    acquire(Fixture.SHARED_LOCK, PACE.multipliedBy(random.nextInt(5)))
        .ifPresent(lock -> {
          pace();
          fencedPut(Fixture.SHARED_LOCK, lock);
          // The bug: some releases are lost, and are not repeated.
          if (!breaks(Guarantee.RELEASE) || random.nextInt(10) != 0) {
            lock.close();
          }
        });
  }

  private Optional<LockHandle> acquire(String name, Duration wait) {
    Operation call = history.invoke(new Request(Action.ACQUIRE, name, 0));
    Optional<LockHandle> lock;
    try {
      lock = trimaran.lock(name).tryAcquire(wait);
    } catch (TrimaranException e) {
      log(call, e);
      lock = Optional.empty();
    }
    history.complete(
        call,
        lock.isPresent() ? Outcome.OK : Outcome.FAILED,
        lock.map(LockHandle::token).orElse(0L));
    return lock;
  }

  /** Each application always holds one lock, so every long pause produces a former holder. */
  private void holdOwnLock(LockHandle lock) {
    try (lock) {
      writeUntilRejected(launch.name(), lock);
    }
  }

  /** Ignores every sign that the lock is lost, as a careless application would. */
  private void writeUntilRejected(String name, LockHandle lock) {
    Operation put;
    do {
      pace();
      put = fencedPut(name, lock);
    } while (!put.succeeded() || put.result() != 0);
  }

  private Operation fencedPut(String name, LockHandle lock) {
    var tokens = trimaran.map(Fixture.TOKENS, String.class, Long.class);
    return call(
        new Request(Action.FENCED_PUT, name, lock.token()),
        () -> {
          try {
            // The bug: a local check replaces the fence, although the process can pause after it.
            boolean skipsFence = breaks(Guarantee.FENCING) && lock.isHeld();
            if (skipsFence) {
              pace();
            }
            (skipsFence ? tokens : tokens.fencedBy(new Unaware(lock.token(), lock.key())))
                .put(name, lock.token());
            return 1;
          } catch (TrimaranException e) {
            if (e.is(TrimaranException.Rejected.Reason.LOCK_LOST)) {
              return 0;
            }
            throw e;
          }
        });
  }

  private void useCache(String prefix, CacheOptions.Reads reads) {
    // The bug: the near cache relies on invalidations alone.
    Duration maxAge = breaks(Guarantee.CACHE) ? Duration.ofHours(1) : Fixture.MAX_AGE;
    var cache =
        trimaran.cache(
            reads.name(),
            String.class,
            Long.class,
            CacheOptions.defaults().withReads(reads).withNearCache(100, maxAge));
    repeat(
        "cache-writer",
        _ -> {
          var put = new Request(Action.CACHE_PUT, prefix + launch.name(), System.nanoTime());
          write(put, () -> cache.put(put.key(), put.value()));
          call(new Request(Action.CACHE_GET, put.key(), 0), () -> cache.get(put.key()).orElse(0L));
          // Most reads should find the value in their near cache.
          LockSupport.parkNanos(Fixture.MAX_AGE.toNanos());
        });
    // Each key has its own reader, because a miss blocks a reader during a partition.
    for (String writer : Fixture.APPLICATIONS) {
      String key = prefix + writer;
      repeat(
          "cache-reader",
          _ -> call(new Request(Action.CACHE_GET, key, 0), () -> cache.get(key).orElse(0L)));
    }
    var reported = new AtomicLong();
    repeat(
        "cache-statistics",
        _ -> {
          long hits = cache.stats().nearHits();
          history.note(new Request(Action.NEAR_HITS, prefix, hits - reported.getAndSet(hits)));
        });
  }

  private void write(Request request, Runnable work) {
    call(
        request,
        () -> {
          work.run();
          return 0;
        });
  }

  /**
   * Records a call. The API guarantees that a failure has no effect unless its outcome is unknown.
   */
  private Operation call(Request request, LongSupplier work) {
    Operation call = history.invoke(request);
    try {
      return history.complete(call, Outcome.OK, work.getAsLong());
    } catch (TrimaranException e) {
      log(call, e);
      hasFailed.set(true);
      return e instanceof TrimaranException.OutcomeUnknown
          ? call
          : history.complete(call, Outcome.FAILED, 0);
    }
  }

  private static void log(Operation call, TrimaranException failure) {
    System.err.println(
        Instant.now()
            + " operation "
            + call.id()
            + " ("
            + call.request()
            + "): "
            + failure.code()
            + ": "
            + failure.message());
  }

  private void repeat(String name, Consumer<SplittableRandom> step) {
    SplittableRandom random = seeds.split();
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          while (true) {
            step.accept(random);
            pace();
          }
        });
  }

  /** Waits, and discards the interrupt that reports a loss of leadership. */
  private static void pace() {
    LockSupport.parkNanos(PACE.toNanos());
    Thread.interrupted();
  }
}
