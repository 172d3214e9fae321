package dev.trimaran.benchmarks.library.child;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Calls locks or a distributed cache on any number of threads, and verifies the results. */
public final class ApiCalls implements Child.Load {

  /** The request for the live heap in bytes. Any other request names the next operation. */
  public static final String IDLE_HEAP = "heap";

  /** Also the maximum number of threads, because each writer needs a key of its own. */
  public static final int KEYS = 1_000;

  static final String NEAR_CACHE = "near";
  private static final String PLAIN_CACHE = "plain";
  private static final int VALUE_LENGTH = 64;

  /** Near-cache hits are counted in batches, because a hit costs less than recording it. */
  private static final int HIT_BATCH = 1_024;

  private static final double MIN_HIT_RATIO = 0.99;

  /** The calls that a measurement repeats. */
  public enum Operation {
    LOCK("lock and unlock"),
    CONTENDED("contended lock and unlock"),
    PUT("cache put"),
    GET("cache get"),
    NEAR("near-cache hit");

    private final String label;

    Operation(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    public boolean isLock() {
      return this == LOCK || this == CONTENDED;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The calls of one thread. */
  private interface Caller {
    void call() throws Exception;

    /** Runs after the measurement, and after at least one call. */
    default void verify() {}
  }

  private final Object adapter;
  private final Map<String, CheckedCache> caches = new HashMap<>();
  private Operation operation = Operation.LOCK;

  ApiCalls(Object adapter) {
    this.adapter = adapter;
  }

  @Override
  public String answer(String request) throws Exception {
    if (request.equals(IDLE_HEAP)) {
      return String.valueOf(idleHeap());
    }
    operation = Operation.valueOf(request);
    // Loads the data and opens the connections, which would otherwise delay the measurement.
    caller(0, 1, new AtomicInteger()).call();
    return "ready";
  }

  private long idleHeap() throws Exception {
    // The libraries create much of their state on first use.
    locker("idle", new AtomicInteger()).call();
    new CheckedCache(PLAIN_CACHE).put(0);
    System.gc();
    Thread.sleep(500); // Cleaners run, and the collector returns memory to the operating system.
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .map(pool -> pool.getCollectionUsage())
        .mapToLong(usage -> usage == null ? 0 : usage.getUsed())
        .sum();
  }

  @Override
  public String run(int concurrency, Duration ramp, Duration window) throws Exception {
    if (operation != Operation.NEAR) {
      Result result = measure(concurrency, ramp, window);
      return result.perSecond() + " " + result.millis(50) + " " + result.millis(99);
    }
    long before = nearHits();
    Result result = measure(concurrency, ramp, window);
    long hits = nearHits() - before;
    long reads = result.allCalls() * HIT_BATCH;
    // Late invalidations from loading the data can make every thread miss every key once.
    if (hits + (long) KEYS * concurrency < MIN_HIT_RATIO * reads) {
      throw new IllegalStateException(
          "only " + hits + " of " + reads + " reads hit the near cache");
    }
    return result.perSecond() * HIT_BATCH + " NaN NaN";
  }

  /** The calls within the window, and the number of calls including those outside it. */
  private record Result(Histogram nanos, double perSecond, long allCalls) {
    double millis(double percentile) {
      return perSecond == 0 ? Double.NaN : nanos.getValueAtPercentile(percentile) / 1e6;
    }
  }

  private Result measure(int threads, Duration ramp, Duration window) throws Exception {
    var recorder = new Recorder(2);
    var holders = new AtomicInteger();
    List<Caller> callers = new ArrayList<>();
    for (int thread = 0; thread < threads; thread++) {
      callers.add(caller(thread, threads, holders));
    }
    long from = System.nanoTime() + ramp.toNanos();
    long until = from + window.toNanos();
    List<Callable<Long>> loops =
        callers.stream()
            .<Callable<Long>>map(each -> () -> repeat(each, from, until, recorder))
            .toList();
    long allCalls = 0;
    try (var pool =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("load-", 0).daemon().factory())) {
      for (Future<Long> loop : pool.invokeAll(loops)) {
        allCalls += loop.get();
      }
    }
    Histogram nanos = recorder.getIntervalHistogram();
    return new Result(nanos, nanos.getTotalCount() * 1e9 / window.toNanos(), allCalls);
  }

  /** Records the calls that complete between two instants, and returns the number of all calls. */
  private static long repeat(Caller caller, long from, long until, Recorder recorder)
      throws Exception {
    long calls = 0;
    long now = System.nanoTime();
    do {
      long start = now;
      caller.call();
      calls++;
      now = System.nanoTime();
      if (now - from >= 0 && now - until < 0) {
        recorder.recordValue(now - start);
      }
    } while (now - until < 0);
    caller.verify();
    return calls;
  }

  private Caller caller(int thread, int threads, AtomicInteger holders) throws Exception {
    return switch (operation) {
      case LOCK -> locker("lock-" + thread, new AtomicInteger());
      case CONTENDED -> locker("shared", holders);
      case PUT -> writer(cache(PLAIN_CACHE), thread, threads);
      case GET -> reader(cache(PLAIN_CACHE), 1);
      case NEAR -> reader(cache(NEAR_CACHE), HIT_BATCH);
    };
  }

  @SuppressWarnings("unchecked")
  private Caller locker(String name, AtomicInteger holders) throws Exception {
    var lock = (Callable<AutoCloseable>) invoke("lock", name);
    boolean isShared = operation == Operation.CONTENDED;
    return () -> {
      try (var _ = lock.call()) {
        if (holders.incrementAndGet() != 1) {
          throw new IllegalStateException("two threads hold the lock " + name);
        }
        if (isShared) {
          Thread.yield(); // Gives a second holder the chance to be noticed.
        }
        holders.decrementAndGet();
      }
    };
  }

  private static Caller reader(CheckedCache cache, int batch) {
    return () -> {
      var random = ThreadLocalRandom.current();
      for (int i = 0; i < batch; i++) {
        cache.get(random.nextInt(KEYS));
      }
    };
  }

  /** Each key has one writer, so that its last value is known. */
  private static Caller writer(CheckedCache cache, int thread, int threads) {
    return new Caller() {
      private int key;

      @Override
      public void call() {
        key = thread + threads * ThreadLocalRandom.current().nextInt(KEYS / threads);
        cache.put(key);
      }

      @Override
      public void verify() {
        cache.get(key);
      }
    };
  }

  private CheckedCache cache(String name) throws Exception {
    CheckedCache cache = caches.get(name);
    if (cache == null) {
      cache = new CheckedCache(name);
      IntStream.range(0, KEYS).parallel().forEach(cache::put);
      if (name.equals(NEAR_CACHE)) {
        IntStream.range(0, KEYS).parallel().forEach(cache::get);
      }
      caches.put(name, cache);
    }
    return cache;
  }

  private long nearHits() throws ReflectiveOperationException {
    return (Long) invoke("nearHits", NEAR_CACHE);
  }

  private Object invoke(String method, String name) throws ReflectiveOperationException {
    return adapter.getClass().getMethod(method, String.class).invoke(adapter, name);
  }

  /** A cache whose reads must return the last value written. No value is written twice. */
  private final class CheckedCache {
    private final Function<String, @Nullable String> reader;
    private final BiConsumer<String, String> writer;
    private final String[] keys = new String[KEYS];
    private final String[] values = new String[KEYS];
    private final AtomicLong writes = new AtomicLong();

    @SuppressWarnings("unchecked")
    CheckedCache(String name) throws ReflectiveOperationException {
      reader = (Function<String, @Nullable String>) invoke("reader", name);
      writer = (BiConsumer<String, String>) invoke("writer", name);
      Arrays.setAll(keys, key -> "key:" + key);
    }

    void put(int key) {
      String number = Long.toString(writes.incrementAndGet());
      values[key] = "0".repeat(VALUE_LENGTH - number.length()) + number;
      writer.accept(keys[key], values[key]);
    }

    void get(int key) {
      String value = reader.apply(keys[key]);
      if (!values[key].equals(value)) {
        throw new IllegalStateException(
            "the cache returned " + value + " for " + keys[key] + " instead of " + values[key]);
      }
    }
  }
}
